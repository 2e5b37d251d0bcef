package faults_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
)

// TestPausesByNameOnThreeNodes plays two scenes on one cluster.
func TestPausesByNameOnThreeNodes(t *testing.T) {
	t.Parallel()
	c := harness.NewLoopbackCluster(t, harness.Build(t, ""), declareAsideQueue)
	for _, n := range c.Nodes {
		hasAtLeast(n, asideLevel)
	}
	stopWildClass(c)
	restartDuringPauses(c)
	requireSameState(c)
}

// pushClass pushes jobs whose name is their payload, and returns their ids.
func pushClass(k *remoteCaller, class string, count int, key string) (ids []command.JobID) {
	for _, text := range k.must(pushingNamed(harness.QueueAside, class, class, count, key)).IDs {
		id, _ := command.ParseJobID(text) // otherwise no delivery has that id
		ids = append(ids, id)
	}
	return ids
}

// breeders are remote workers, one at each node. A job of the class Wild pushes two like itself, and one of Calm one.
type breeders struct {
	c    *harness.Cluster
	stop func()

	mu     sync.Mutex
	leases map[string][]uint64 // the last one with which each worker has finished a job, by class
}

func startBreeders(c *harness.Cluster) *breeders {
	ctx, cancel := context.WithCancel(c.T.Context())
	var workers sync.WaitGroup
	b := &breeders{c: c, leases: map[string][]uint64{"Wild": make([]uint64, voters), "Calm": make([]uint64, voters)}}
	b.stop = func() { cancel(); workers.Wait() }
	c.T.Cleanup(b.stop)

	for i, n := range c.Nodes {
		k := remoteCallerAt(n)
		workers.Go(func() { // ended by stop, once its job is acked
			for harness.Pause(ctx, harness.LookPause) {
				b.work(k, i)
			}
		})
	}
	return b
}

func (b *breeders) work(k *remoteCaller, worker int) {
	name := fmt.Sprint("breeder-", worker)
	offer := k.ask(polling(name, 0, harness.QueueAside)).Offer
	if offer == nil {
		return
	}
	got := k.ask(offer.accepting(name, longTimeout))
	if !got.accepted() {
		return
	}

	class, id := got.Payload, remoteID{harness.QueueAside, got.ID}
	k.ask(pushingNamed(harness.QueueAside, class, class, map[string]int{"Wild": 2, "Calm": 1}[class], id.job()))
	k.ask(id.acking())

	b.mu.Lock()
	defer b.mu.Unlock()
	b.leases[class][worker] = id.parsed().Lease
}

func (b *breeders) lastLeases(class string) []uint64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.leases[class])
}

// goOnWith waits until each worker has finished a job of a class that it has got after a job's push.
func (b *breeders) goOnWith(class string, after command.JobID) {
	b.c.T.Helper()
	harness.Eventually(b.c.T, "each worker runs "+class, func() bool {
		return slices.Min(b.lastLeases(class)) > after.Seq
	})
}

// stopWildClass stops a class that dispatches itself with one pause and one clear, while another goes on.
func stopWildClass(c *harness.Cluster) {
	t, k, b := c.T, ownerAt(c.Nodes[0]), startBreeders(c)
	pushClass(k, "Calm", 2, "calm")
	b.goOnWith("Wild", pushClass(k, "Wild", 1, "wild")[0])

	k.must(pausingName("Wild", 0))
	paused := pushClass(k, "Calm", 1, "paused")[0]
	b.goOnWith("Calm", paused) // so no worker has a wild job any more

	if is := c.Nodes[1].Figures(harness.QueueAside); is.Delayed < 1+voters {
		t.Errorf("the wild jobs are not set aside: %+v", is)
	}
	c.Nodes[1].Run("queue", "clear", harness.QueueAside, "--name", "Wild", "--yes")
	k.must(resumingName("Wild"))
	b.goOnWith("Calm", pushClass(k, "Calm", 1, "resumed")[0])
	b.stop()

	if last := slices.Max(b.lastLeases("Wild")); last > paused.Seq {
		t.Errorf("a wild job got the lease %d, and was paused before %d", last, paused.Seq)
	}
	if is := c.Nodes[2].Figures(harness.QueueAside); is.Waiting() != 4 {
		t.Errorf("only the four calm jobs should be left: %+v", is)
	}
	harness.Eventually(t, "the queue is empty", func() bool { // an offer may be on its way back
		c.Nodes[0].Run("queue", "clear", harness.QueueAside, "--yes")
		is := c.Nodes[0].Figures(harness.QueueAside)
		return is.Waiting() == 0
	})
}

// restartDuringPauses kills all nodes during two timed pauses. The long one outlasts even a slow start.
func restartDuringPauses(c *harness.Cluster) {
	const short = 4 * time.Second
	t, k := c.T, ownerAt(c.Nodes[0])
	later, soon := pushClass(k, "Later", 2, "later"), pushClass(k, "Soon", 2, "soon")
	k.must(pausingName("Later", time.Hour))
	k.must(pausingName("Soon", short))
	later = append(later, pushClass(k, "Later", 2, "later, paused")...)
	soon = append(soon, pushClass(k, "Soon", 2, "soon, paused")...)

	for _, n := range c.Nodes {
		n.Kill()
	}
	for _, n := range c.Nodes {
		n.Start()
	}
	c.Whole()

	runInOrder(k, soon[:1])
	if now := pushClass(k, "Later", 1, "clock"); now[0].Millis < soon[0].Millis+short.Milliseconds() {
		t.Errorf("job %s has run before job %s was pushed, within its pause of %s", soon[0], now[0], short)
	} else {
		later = append(later, now...)
	}
	runInOrder(k, soon[1:])

	status := readAside(k)
	p, _ := pauseOf(status, "Later")
	earliest := time.UnixMilli(later[0].Millis).Add(time.Hour)
	if len(status.PausedNames) != 1 || p.Jobs != 5 || p.Until == nil || p.Until.Before(earliest) {
		t.Errorf("only Later should be paused, with five jobs and for an hour: %s", asJSON(status))
	}
	k.must(resumingName("Later"))
	runInOrder(k, later)
}

// runInOrder requires that these jobs come next, each in its first attempt.
func runInOrder(k *remoteCaller, jobs []command.JobID) {
	t := k.nodes[0].T
	t.Helper()
	for _, want := range jobs {
		id, got := takeRemoteFrom(harness.QueueAside, k, k, longTimeout)
		if id.parsed().Job != want || got.Attempts != 1 {
			t.Fatalf("want attempt 1 of job %s, and got %s", want, got)
		}
		k.await(id.acking())
	}
}
