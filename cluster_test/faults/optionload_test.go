package faults_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
)

func declareOptionQueues(n *harness.Node) {
	for _, name := range []string{harness.QueueUnique, harness.QueueRanked, harness.QueueTrail} {
		n.PHP += "\n[queue." + name + "]\nmax_attempts = 0\nmax_failed = 10\nvisibility_timeout = \"20s\"\n"
	}
}

// uniquePushers is how many clients push the same unique key.
const uniquePushers = 100

// optionLoad pushes and works jobs with options while faults strike. It trusts no clock: ids and
// leases are steps of one counter, which says what came first.
type optionLoad struct {
	c       *harness.Cluster
	stop    context.CancelFunc
	clients sync.WaitGroup
	trail   *trailLoad

	hasRemoteWorkers atomic.Bool

	mu         sync.Mutex            // guards the rest
	unique     map[uint64]*uniqueJob // by number
	duplicates int
	rounds     int // whose order could be judged
	found      []harness.Violation
}

type uniqueJob struct {
	made      int    // pushes that were told that they made it
	lastLease uint64 // 0: it never ran
	succeeded bool   // a push was allowed to take its key
}

func startOptionLoad(c *harness.Cluster, seed uint64) *optionLoad {
	ctx, stop := context.WithCancel(c.T.Context())
	l := &optionLoad{c: c, stop: stop, unique: map[uint64]*uniqueJob{}}
	l.trail = &trailLoad{options: l, successors: map[command.JobID]command.JobID{}}
	start := func(clients int, rest time.Duration, turn func(*optionClient)) {
		for i := range clients {
			r := rand.New(rand.NewPCG(seed, uint64(rest)+uint64(i)))
			l.clients.Go(func() { // ended by finish
				for harness.Pause(ctx, time.Duration(r.Int64N(int64(rest)))) {
					l.visit(r, turn)
				}
			})
		}
	}

	start(uniquePushers, 2*time.Second, func(k *optionClient) { l.pushUnique(k) })
	start(3, 200*time.Millisecond, l.workUnique)
	start(1, 500*time.Millisecond, l.round)
	start(2, 300*time.Millisecond, l.trail.turn)
	return l
}

// optionClient is a connection to one of the nodes. Its calls say whether they were accepted.
type optionClient struct {
	*link.Client
	*rand.Rand
	lost   bool          // the connection has ended
	remote *remoteCaller // through which it takes and settles jobs; nil: through the link
	polled *harness.Node // that of the link, whose status must include each offer that it has got
}

func (l *optionLoad) visit(r *rand.Rand, turn func(*optionClient)) {
	n := l.c.Nodes[r.IntN(len(l.c.Nodes))]
	conn, err := link.Dial(context.Background(), n.Socket(), link.RolePHP, "")
	if err != nil {
		return
	}
	defer conn.Close()

	k := &optionClient{Client: conn, Rand: r}
	if l.hasRemoteWorkers.Load() && r.IntN(remoteTurns) == 0 {
		defer k.asRemote(l.c, n)()
	}
	turn(k)
}

func (k *optionClient) ask(request link.Builder, answer any) bool {
	code, body, err := k.Call(request)
	k.lost = err != nil
	return err == nil && code == 1 && (answer == nil || json.Unmarshal(body, answer) == nil)
}

func (k *optionClient) push(name, options string) (id command.JobID, duplicate, ok bool) {
	var answer struct {
		ID        string
		Duplicate bool
	}
	k.ask(link.Request(nil, link.PushWith).String(name).String("").String(options), &answer)
	id, ok = command.ParseJobID(answer.ID)
	return id, answer.Duplicate, ok
}

func (k *optionClient) reserve(name string) (d queue.Delivery, ok bool) {
	d.Queue = name
	d.Job, d.Lease, ok = queue.ParseDeliveryID(k.take(name, 0, 0).ID)
	return d, ok
}

func settling(op link.Op, d *queue.Delivery) link.Builder {
	return link.Request(nil, op).String(d.Queue).String(d.ID())
}

func (k *optionClient) status(name string) (queuejson.Status, bool) {
	var answer struct{ Queues []queuejson.Status }
	if !k.ask(link.Request(nil, link.Status).String(name), &answer) || len(answer.Queues) != 1 {
		return queuejson.Status{}, false
	}
	return answer.Queues[0], true
}

func (l *optionLoad) violate(k harness.Kind, format string, args ...any) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.found = append(l.found, harness.Violation{Kind: k, Text: fmt.Sprintf(format, args...)})
}

func (l *optionLoad) note(id command.JobID, f func(*uniqueJob)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.unique[id.Seq] == nil {
		l.unique[id.Seq] = &uniqueJob{}
	}
	f(l.unique[id.Seq])
}

func (l *optionLoad) pushUnique(k *optionClient) (id command.JobID, ok bool) { return l.pushKey(k, "") }

func (l *optionLoad) pushKey(k *optionClient, moreOptions string) (id command.JobID, ok bool) {
	id, duplicate, ok := k.push(harness.QueueUnique, `{"unique_key":"the one","tags":["t"]`+moreOptions+"}")
	if ok {
		l.note(id, func(j *uniqueJob) {
			if duplicate {
				l.duplicates++
			} else {
				j.made++
			}
		})
	}
	return id, ok
}

// workUnique pushes the key in the middle of an attempt. If the attempt can be settled afterwards,
// its job had the key all the time, unless it has got a successor or was cancelled.
func (l *optionLoad) workUnique(k *optionClient) {
	d, ok := l.reserveUnique(k)
	if !ok {
		return
	}
	if k.IntN(8) == 0 {
		l.pushSuccessor(k, d.Job)
	}
	if k.remote != nil && k.IntN(4) == 0 {
		l.cancelUnique(k, d.Job)
	}

	holder, pushed := l.pushUnique(k)
	l.note(d.Job, func(j *uniqueJob) { pushed = pushed && !j.succeeded })
	ends := []harness.Ending{harness.EndAck, harness.EndFail, harness.EndRelease}
	if k.settle(&d, settlement{end: ends[k.IntN(len(ends))]}) && pushed && holder != d.Job {
		l.violate(harness.UniqueTwice, "job %s had the key while %s ran", holder, d.ID())
	}
}

// pushSuccessor pushes twice, as after a lost answer. The check of all jobs then finds a successor that has lost its
// key to the second push.
func (l *optionLoad) pushSuccessor(k *optionClient, job command.JobID) {
	l.note(job, func(j *uniqueJob) { j.succeeded = true })
	for range 2 {
		if id, ok := l.pushKey(k, fmt.Sprintf(`,"takes_key_from":"%s"`, job)); ok && id == job {
			l.violate(harness.UniqueStuck, "job %s has kept its key from its successor", job)
		}
	}
}

// cancelUnique deletes a job that runs, which must free its key at once.
func (l *optionLoad) cancelUnique(k *optionClient, job command.JobID) {
	l.note(job, func(j *uniqueJob) { j.succeeded = true })
	if !k.ask(link.Request(nil, link.Delete).String(harness.QueueUnique).String(job.String()), nil) {
		return
	}
	if id, ok := l.pushUnique(k); ok && id == job {
		l.violate(harness.UniqueStuck, "job %s has kept its key after it was cancelled", job)
	}
}

func (l *optionLoad) reserveUnique(k *optionClient) (queue.Delivery, bool) {
	d, ok := k.reserve(harness.QueueUnique)
	if ok {
		l.note(d.Job, func(j *uniqueJob) { j.lastLease = max(j.lastLease, d.Lease) })
	}
	return d, ok
}

// round pushes a job that expires at once and some with priorities, and takes all that there is.
func (l *optionLoad) round(k *optionClient) {
	brief, _, _ := k.push(harness.QueueRanked, `{"expires":0.001}`)
	priorities, last := map[command.JobID]int{}, brief
	for _, priority := range k.Perm(10)[:4] {
		id, _, ok := k.push(harness.QueueRanked, fmt.Sprintf(`{"priority":%d}`, priority))
		if !ok {
			return
		}
		priorities[id], last = priority, id
	}

	before, known := k.status(harness.QueueRanked)
	var order []int
	deliveries := uint64(0)
	for d, ok := k.reserve(harness.QueueRanked); ok; d, ok = k.reserve(harness.QueueRanked) {
		if d.Job == brief && last.Millis > brief.Millis && d.Lease > last.Seq {
			l.violate(harness.ExpiredRan, "%s was handed out after the push of %s", d.ID(), last)
		}
		if priority, ours := priorities[d.Job]; ours {
			order = append(order, priority)
		}
		deliveries++
		known = k.settle(&d, settlement{end: harness.EndAck}) && known
	}

	// A reservation that was given back on its way lets another job go first.
	if after, ok := k.status(harness.QueueRanked); !known || !ok || before.Reserved > 0 ||
		after.ReservedTotal != before.ReservedTotal+deliveries {
		return
	}
	if !slices.IsSortedFunc(order, func(a, b int) int { return b - a }) {
		l.violate(harness.Overtaken, "priorities came as %v, up to job %s", order, last)
	}
	l.mu.Lock()
	l.rounds++
	l.mu.Unlock()
}

// finish works off what is left when the faults are over, and judges.
func (l *optionLoad) finish() []harness.Violation {
	l.stop()
	l.clients.Wait()
	l.hasRemoteWorkers.Store(false)

	r, empty := rand.New(rand.NewPCG(0, 0)), false
	harness.Until(l.c.T, func() bool {
		l.visit(r, func(k *optionClient) { empty = l.drain(k) })
		return empty
	}, func() string {
		n := l.c.Nodes[0]
		return fmt.Sprintf("%s: no new job gets it, or jobs with options are left:\n%+v\n%+v",
			harness.UniqueStuck, n.Figures(harness.QueueUnique), n.Figures(harness.QueueRanked))
	})

	harness.Until(l.c.T, func() (settled bool) {
		l.visit(r, func(k *optionClient) { settled = l.trail.settled(k) })
		return settled
	}, func() string {
		return fmt.Sprint(harness.TrailWrong, ": the queue does not hold one job, or an id does not lead to it")
	})

	numbers := slices.Sorted(maps.Keys(l.unique))
	for i, n := range numbers {
		switch j := l.unique[n]; {
		case j.lastLease == 0:
			l.violate(harness.UniqueStuck, "job %d never ran", n)
		case j.made > 1:
			l.violate(harness.UniqueTwice, "%d pushes made job %d", j.made, n)
		case i+1 < len(numbers) && j.lastLease > numbers[i+1] && !j.succeeded:
			l.violate(harness.UniqueTwice, "job %d ran after job %d was pushed", n, numbers[i+1])
		}
	}
	l.c.T.Logf("%d clients with one unique key: %d jobs, %d duplicates; %d rounds of priorities and expiry judged",
		uniquePushers, len(numbers), l.duplicates, l.rounds)
	return l.found
}

// drain reports whether the key has given one more job that ran, and both queues are empty.
func (l *optionLoad) drain(k *optionClient) (empty bool) {
	last, _ := l.pushUnique(k)
	for d, ok := l.reserveUnique(k); ok; d, ok = l.reserveUnique(k) {
		empty = k.ask(settling(link.Ack, &d), nil) && d.Job == last
	}
	for d, ok := k.reserve(harness.QueueRanked); ok; d, ok = k.reserve(harness.QueueRanked) {
		k.ask(settling(link.Ack, &d), nil)
	}

	for _, name := range []string{harness.QueueUnique, harness.QueueRanked} {
		q, ok := k.status(name)
		empty = empty && ok && q.Pending+q.Delayed+q.Reserved == 0
	}
	return empty
}

// TestControlOptions takes nodes that get an option wrong: the load must find each.
func TestControlOptions(t *testing.T) {
	t.Parallel()
	bugs := map[string]harness.Kind{
		"unique-freed-early": harness.UniqueTwice, "starving-priority": harness.Overtaken,
		"expired-delivered": harness.ExpiredRan, "retry-follows-trail": harness.TrailWrong,
	}
	for bug, want := range bugs {
		t.Run(bug, func(t *testing.T) {
			l := startOptionLoad(harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
				declareOptionQueues(n)
				n.Env = []string{bugEnv + "=" + bug}
			}), 1)

			harness.Eventually(t, "the bug is found", func() bool {
				l.mu.Lock()
				defer l.mu.Unlock()
				return len(l.found) > 0
			})
			found := l.finish()
			if t.Log(found[0]); found[0].Kind != want {
				t.Errorf("want %q", want)
			}
		})
	}
}
