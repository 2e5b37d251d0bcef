package bench

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"math/rand/v2"
	"time"

	"pogod/internal/wake"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/api"
)

// Each run of "pogod bench" gets a declared queue that no file has, so [queue] does not apply to it. The command
// removes it. If the command was killed, the leader does.

const (
	// sweepEvery is how often the leader looks. A queue is abandoned if nothing has happened in it between two looks.
	sweepEvery = 30 * time.Second
	// releasedWithin is the pause in which the jobs of closed connections become ready again.
	releasedWithin = 50 * time.Millisecond
)

// State is the node's copy of the replicated state. *raftfsm.FSM implements it.
type State interface {
	DefinitionsHash() string
	Queues() *queue.Table
}

// QueueKeeper is the node's side of a run: it makes the run's queue, and removes it.
type QueueKeeper struct {
	State   State
	Edit    func(context.Context, func(now queue.Definitions) queue.Definitions) error // see definitions.Editor
	Client  *client.Client
	Leading func() bool
	Socket  string // the node's, through which a run pushes
	Log     *slog.Logger
}

// NewBenchQueue makes a queue for one run.
func (k *QueueKeeper) NewBenchQueue(ctx context.Context) (api.BenchQueue, error) {
	if k.State.DefinitionsHash() == "" {
		return api.BenchQueue{}, errors.New("the cluster is still starting: try again")
	}

	name := queue.BenchName(rand.Uint64())
	err := k.Edit(ctx, func(now queue.Definitions) queue.Definitions {
		all := map[string]queue.Definition{name: {
			MaxMessages: api.MaxBenchJobs, MaxBytes: api.MaxBenchBytes, VisibilityTimeout: sweepEvery,
			Source: queue.FromNeed,
		}}
		maps.Copy(all, now.Queues)
		now.Queues = all
		return now
	})
	return api.BenchQueue{Queue: name, Socket: k.Socket}, err
}

// RemoveBenchQueue removes the queue of a run, with its jobs.
func (k *QueueKeeper) RemoveBenchQueue(ctx context.Context, name string) error {
	err := k.Edit(ctx, func(now queue.Definitions) queue.Definitions {
		now.Queues = maps.Clone(now.Queues)
		delete(now.Queues, name)
		return now
	})
	if err != nil {
		return err
	}

	for {
		if _, err := k.Client.Clear(ctx, name); err != nil {
			return err
		}
		if _, err := k.Client.PurgeFailed(ctx, name); err != nil {
			return err
		}
		err := k.Client.Remove(ctx, name)
		if !errors.Is(err, queue.ErrNotEmpty) || !wake.Wait(ctx, time.After(releasedWithin)) {
			return err
		}
	}
}

// Sweep removes abandoned queues while this node leads. It ends with life.
func (k *QueueKeeper) Sweep(life context.Context) {
	var before map[string]uint64
	for wake.Wait(life, time.After(sweepEvery)) {
		now := k.activity()
		for _, name := range unchanged(before, now) {
			ctx, cancel := context.WithTimeout(life, sweepEvery)
			k.Log.Info(`removing a queue that "pogod bench" has left`, "queue", name)
			if err := k.RemoveBenchQueue(ctx, name); err != nil {
				k.Log.Warn("the queue was not removed; the leader tries again", "error", err)
			}
			cancel()
		}
		before = now
	}
}

// activity returns a number for each queue of "pogod bench" that rises while it runs. A follower gets none.
func (k *QueueKeeper) activity() map[string]uint64 {
	if !k.Leading() {
		return nil
	}

	activity := map[string]uint64{}
	for _, name := range k.State.Queues().Names() {
		if !queue.IsBench(name) {
			continue
		}
		if seen, err := k.Client.Seen(name); err == nil {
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
