package node

import (
	"context"
	"errors"
	"maps"
	"math/rand/v2"
	"time"

	"pogod/internal/wake"
	"pogod/queue"
	"pogod/server/admin"
	"pogod/server/bench"
)

// Each run of "pogod bench" gets a declared queue that no file has, so [queue] does not apply to it. The command
// removes it. If the command was killed, the leader does.

const (
	// sweepEvery is how often the leader looks. A queue is abandoned if nothing has happened in it between two looks.
	sweepEvery = 30 * time.Second
	// releasedWithin is the pause in which the jobs of closed connections become ready again.
	releasedWithin = 50 * time.Millisecond
)

// NewBenchQueue implements admin.Bench.
func (n *node) NewBenchQueue(ctx context.Context) (admin.BenchQueue, error) {
	if n.group.FSM.DefinitionsHash() == "" {
		return admin.BenchQueue{}, errors.New("the cluster is still starting: try again")
	}

	name := queue.BenchName(rand.Uint64())
	_, err := n.redefine(ctx, func(now queue.Definitions) queue.Definitions {
		return withBenchQueues(now, map[string]queue.Definition{name: {
			MaxMessages: bench.MaxJobs, MaxBytes: bench.MaxBytes, VisibilityTimeout: sweepEvery, Origin: queue.FromNeed,
		}})
	})
	return admin.BenchQueue{Queue: name, Socket: n.cfg.Node.Socket}, err
}

// Remove implements admin.Queues.
func (s served) Remove(ctx context.Context, name string) error {
	if queue.IsBench(name) {
		return s.removeBenchQueue(ctx, name)
	}
	return s.Client.Remove(ctx, name)
}

func (n *node) removeBenchQueue(ctx context.Context, name string) error {
	_, err := n.redefine(ctx, func(now queue.Definitions) queue.Definitions {
		now.Queues = maps.Clone(now.Queues)
		delete(now.Queues, name)
		return now
	})
	if err != nil {
		return err
	}

	for {
		if _, err := n.queue.Clear(ctx, name); err != nil {
			return err
		}
		if _, err := n.queue.PurgeFailed(ctx, name); err != nil {
			return err
		}
		err := n.queue.Remove(ctx, name)
		if !errors.Is(err, queue.ErrNotEmpty) || !wake.Wait(ctx, time.After(releasedWithin)) {
			return err
		}
	}
}

// withBenchQueues returns d with those of the queues that belong to "pogod bench".
func withBenchQueues(d queue.Definitions, queues map[string]queue.Definition) queue.Definitions {
	all := map[string]queue.Definition{}
	maps.Copy(all, d.Queues)
	for name, q := range queues {
		if queue.IsBench(name) {
			all[name] = q
		}
	}
	d.Queues = all
	return d
}

// sweepBenchQueues removes abandoned queues while this node leads. It ends with life.
func (n *node) sweepBenchQueues(life context.Context) {
	var before map[string]uint64
	for wake.Wait(life, time.After(sweepEvery)) {
		now := n.benchActivity()
		for _, name := range unchanged(before, now) {
			ctx, cancel := context.WithTimeout(life, sweepEvery)
			n.log.Info(`removing a queue that "pogod bench" has left`, "queue", name)
			n.warnIf(n.removeBenchQueue(ctx, name), "the queue was not removed; the leader tries again")
			cancel()
		}
		before = now
	}
}

// benchActivity returns a number for each queue of "pogod bench" that rises while it runs. A follower gets none.
func (n *node) benchActivity() map[string]uint64 {
	if !n.leader.Leading() {
		return nil
	}

	activity := map[string]uint64{}
	for _, name := range n.group.FSM.Queues().Names() {
		if !queue.IsBench(name) {
			continue
		}
		if seen, err := n.queue.Seen(name); err == nil {
			activity[name] = seen[0].Counters.Enqueued + seen[0].Counters.Deleted
		}
	}
	return activity
}

func unchanged(before, now map[string]uint64) (names []string) {
	for name, is := range now {
		if was, known := before[name]; known && was == is {
			names = append(names, name)
		}
	}
	return names
}
