package faults_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

const (
	idleWorkers = 200
	longestPoll = 20 * time.Second
	costPayload = 256 // bytes
)

// TestCostOfRemoteWorkers measures three nodes, which share this machine's cores and disk with their workers. The
// workers use TCP, and are spread evenly over the nodes. It prints figures and judges none.
func TestCostOfRemoteWorkers(t *testing.T) {
	measurement(t)
	c := nodesForRemote(t, voters, "")
	m := &remoteCost{c: c, leader: c.Leader(), rounds: 5, shortBy: 1, figures: map[string][]float64{}}
	term := c.Term()

	m.measureIdle()
	m.measureBusy()
	if c.Term() != term {
		t.Fatal("there was an election, so the figures are not those of one leader")
	}

	for _, name := range slices.Sorted(maps.Keys(m.figures)) {
		all := slices.Sorted(slices.Values(m.figures[name]))
		t.Logf("%s: %.2f (%.2f to %.2f, n=%d)", name, all[len(all)/2], all[0], all[len(all)-1], len(all))
	}
}

// It runs for a moment beside other tests, so its figures mean nothing.
func TestTheCostOfRemoteWorkersCanBeMeasured(t *testing.T) {
	t.Parallel()
	c := nodesForRemote(t, voters, "")
	m := &remoteCost{c: c, leader: c.Leader(), rounds: 1, shortBy: 30, figures: map[string][]float64{}}

	m.measureIdle()
	m.measureBusy()
	if len(m.figures["busy, workers=12: jobs/s"]) == 0 {
		t.Error("it has measured no work:", m.figures)
	}
}

type remoteCost struct {
	c       *harness.Cluster
	leader  int
	rounds  int
	shortBy int                  // divides the times of measuring, and the numbers of jobs
	figures map[string][]float64 // of each round
}

func (m *remoteCost) add(name string, v float64) { m.figures[name] = append(m.figures[name], v) }

// caller returns one that stays with a node. Number 0 has the leader.
func (m *remoteCost) caller(ctx context.Context, number int) *remoteCaller {
	return &remoteCaller{ctx: ctx, nodes: []*harness.Node{m.c.Nodes[(m.leader+number)%voters]}, via: atPort}
}

// startWorkers starts so many, the first of them with caller number first. Each calls handle for every delivery.
func (m *remoteCost) startWorkers(count, first int, handle func()) (stop func()) {
	ctx, cancel := context.WithCancel(m.c.T.Context())
	var workers sync.WaitGroup
	for i := range count {
		workers.Go(func() { ackAll(m.caller(ctx, first+i), fmt.Sprint("pod-", i), handle) }) // ended by stop
	}
	return func() { cancel(); workers.Wait() }
}

// ackAll is the loop of a worker whose jobs never fail. Each ack asks to accept the next job.
func ackAll(k *remoteCaller, name string, handle func()) {
	defer k.close()
	withNext := jsonObject{"next": jsonObject{
		"worker": name, "queues": []string{harness.QueueRemote}, "accept": true, "timeout": longTimeout.Seconds(),
	}}
	work := func(delivery string) remoteAnswer {
		handle()
		return k.ask(remoteID{harness.QueueRemote, delivery}.calling("ack", withNext))
	}

	var last remoteAnswer
	for k.ctx.Err() == nil {
		switch {
		case last.Delivery != nil:
			last = work(last.Delivery.ID)
		case last.Offer != nil:
			last = k.ask(last.Offer.accepting(name, longTimeout))
			if last.accepted() {
				last = work(last.ID)
			}
		default:
			last = k.ask(polling(name, longestPoll, harness.QueueRemote))
		}
	}
}

// spend waits, and returns the processor time of the leader and of the workers meanwhile.
func (m *remoteCost) spend(d time.Duration) (leader, workers time.Duration) {
	t, pid := m.c.T, m.c.Nodes[m.leader].Cmd.Process.Pid
	leader, workers = harness.ProcessorTime(t, pid), harness.ProcessorTime(t, os.Getpid())
	harness.Pause(t.Context(), d/time.Duration(m.shortBy))
	return harness.ProcessorTime(t, pid) - leader, harness.ProcessorTime(t, os.Getpid()) - workers
}

func (m *remoteCost) measureIdle() {
	share := func(d time.Duration) float64 {
		harness.Pause(m.c.T.Context(), time.Second) // what has just started comes to rest
		leader, _ := m.spend(d)
		return 100 * leader.Seconds() / d.Seconds()
	}
	m.add("idle, no workers: leader's % of a core", share(3*time.Second))

	delivered := make(chan time.Time, 1) // there is one job at a time
	stop := m.startWorkers(idleWorkers, 0, func() { delivered <- time.Now() })
	defer stop()
	m.add("idle, 200 workers: leader's % of a core", share(longestPoll)) // each polls again once

	for range m.rounds {
		m.add("idle: disk's ms for a sync", m.probeDisk())
		var took []time.Duration
		for node := range voters {
			took = append(took, m.timePushes(node, delivered)...)
		}
		m.add("idle, 200 workers: ms from push to delivery, p50", float64(quantile(took, .5))/1e3)
		m.add("idle, 200 workers: ms from push to delivery, p99", float64(quantile(took, .99))/1e3)
	}
}

// timePushes measures from before a push is sent until a worker has the answer to its accept.
func (m *remoteCost) timePushes(node int, delivered <-chan time.Time) (took []time.Duration) {
	k := m.caller(m.c.T.Context(), node)
	defer k.close()

	for range 34 / m.shortBy {
		// Without a key, a push that is repeated could make a second job.
		job := jsonObject{"payload": fmt.Sprintf("%*d", costPayload, 0), "idempotency_key": rand.Text()}
		begin := time.Now()
		k.must(posting(job, "queues", harness.QueueRemote, "jobs"))
		select {
		case at := <-delivered:
			took = append(took, at.Sub(begin))
		case <-time.After(harness.ReadyWithin):
			m.c.T.Fatal("a job was not delivered")
		}
		harness.Pause(k.ctx, 15*time.Millisecond) // so that the ack does not fetch the next job
	}
	return took
}

// measureBusy leaves out the rounds in which the disk was over a quarter faster or slower than usual.
func (m *remoteCost) measureBusy() {
	m.fillBacklog()
	var disks []float64
	var rounds [][2]backlogCost
	for range m.rounds {
		disks = append(disks, m.probeDisk())
		rounds = append(rounds, [2]backlogCost{m.workBacklog(1), m.workBacklog(12)})
	}
	if m.c.Nodes[m.leader].Figures(harness.QueueRemote).Pending == 0 {
		m.c.T.Fatal("the backlog was too short for this machine")
	}

	usual := slices.Sorted(slices.Values(disks))[m.rounds/2]
	for i, round := range rounds {
		if disks[i] < usual*.75 || disks[i] > usual*1.25 {
			m.c.T.Logf("round %d is left out: a sync took %.2f ms, and usually %.2f ms", i+1, disks[i], usual)
			continue
		}
		for _, cost := range round {
			name := fmt.Sprintf("busy, workers=%d: ", cost.workers)
			m.add(name+"jobs/s", cost.perSecond)
			m.add(name+"leader's us/job", cost.ofLeader)
			m.add(name+"workers' us/job", cost.ofWorkers)
		}
		m.add("busy: disk's ms for a sync", disks[i])
		m.add("busy: leader's time for a job, 12 workers / 1", round[1].ofLeader/round[0].ofLeader)
	}
}

type backlogCost struct {
	workers             int
	perSecond           float64
	ofLeader, ofWorkers float64 // microseconds of a processor for a job
}

// workBacklog measures workers that always find a job. They move on twice, so also a single one meets each node.
func (m *remoteCost) workBacklog(workers int) backlogCost {
	const onEachNode = 700 * time.Millisecond
	var jobs, ofLeader, ofWorkers float64
	for first := range voters {
		var handled atomic.Int64
		stop := m.startWorkers(workers, first, func() { handled.Add(1) })
		leader, own := m.spend(onEachNode)
		harness.Eventually(m.c.T, "a job is delivered", func() bool { return handled.Load() > 0 })
		jobs += float64(handled.Load())
		stop()

		ofLeader += float64(leader.Microseconds())
		ofWorkers += float64(own.Microseconds())
	}

	return backlogCost{workers, jobs / (voters * onEachNode).Seconds(), ofLeader / jobs, ofWorkers / jobs}
}

// fillBacklog pushes the jobs of all rounds, so that no round pays for storing them.
func (m *remoteCost) fillBacklog() {
	const backlog, batch = 200_000, 1000
	k := m.caller(m.c.T.Context(), 0)
	defer k.close()

	payloads := slices.Repeat([]string{fmt.Sprintf("%*d", costPayload, 0)}, batch)
	for range backlog / batch / m.shortBy {
		k.must(posting(jsonObject{"payloads": payloads}, "queues", harness.QueueRemote, "jobs/batch"))
	}
	harness.Pause(k.ctx, 2*time.Second)
}

// probeDisk returns the median milliseconds of appending 4 KiB and syncing them.
func (m *remoteCost) probeDisk() float64 {
	file, err := os.Create(filepath.Join(m.c.Nodes[m.leader].Home, "probe"))
	harness.Check(m.c.T, err)
	defer file.Close()

	var took []time.Duration
	for range 100 {
		begin := time.Now()
		_, err := file.Write(make([]byte, 4<<10))
		harness.Check(m.c.T, err)
		harness.Check(m.c.T, syscall.Fdatasync(int(file.Fd())))
		took = append(took, time.Since(begin))
	}
	return float64(quantile(took, .5)) / 1e3
}
