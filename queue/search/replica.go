package search

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"pogod/queue"
	"pogod/storage"
)

// Replica shows this node's copy of the state. *client.Client implements it.
type Replica interface {
	Marker
	// AwaitOwnWrites waits until this node has applied every write that it has confirmed to a caller.
	AwaitOwnWrites(ctx context.Context) error
	// Queues lists the queues without waiting for anything.
	Queues() *queue.Table
	// Inspect calls f under the state machine's lock.
	Inspect(f func(s *queue.Reader, tx *storage.Tx) error) error
	// View calls f with a read transaction that includes everything applied so far.
	View(f func(tx *storage.Tx) error) error
	// ClusterTime estimates cluster time, in unix milliseconds.
	ClusterTime() int64
}

// explain sets WaitsFor, Parent and Children in jobs that were read from a queue. It takes the state machine's lock only
// if one of them may have any.
func explain(r Replica, name string, jobs []*queue.Job) error {
	if !slices.ContainsFunc(jobs, hasRelatives) && !mayBeHeldBack(r, name, jobs) {
		return nil
	}
	return r.Inspect(func(s *queue.Reader, tx *storage.Tx) error { return s.Explain(tx, name, jobs, r.ClusterTime()) })
}

func hasRelatives(j *queue.Job) bool { return j.IsChild() || j.Awaits.Kind == queue.ChildrenStep }

func mayBeHeldBack(r Replica, name string, jobs []*queue.Job) bool {
	if !slices.ContainsFunc(jobs, func(j *queue.Job) bool { return j.State == queue.IsReady }) {
		return false
	}
	table := r.Queues()
	return table.Gate(name) != nil || table.Paused(name) || len(table.PausedNames(name)) > 0
}

// whole returns a reserved job with its payload, or nil if its lease has ended meanwhile.
func whole(ctx context.Context, r Replica, j *queue.Job) (all *queue.Job, err error) {
	if !j.IsShelved() {
		return j, nil
	}
	if err := awaitRoom(ctx, j.Size()); err != nil {
		return nil, err
	}

	err = r.Inspect(func(s *queue.Reader, tx *storage.Tx) error {
		all, err = s.WithPayload(tx, j)
		if errors.Is(err, queue.ErrNotHeld) {
			return nil
		}
		return err
	})
	return all, err
}

// eachWhole calls f for reserved jobs, oldest lease first, until f returns false. It reads one large payload at a time.
func eachWhole(ctx context.Context, r Replica, jobs []*queue.Job, f func(queue.Record) bool) error {
	slices.SortFunc(jobs, byLease)
	for _, j := range jobs {
		all, err := whole(ctx, r, j)
		if err != nil || (all != nil && !f(queue.Record{Job: all})) {
			return err
		}
	}
	return nil
}

func byLease(a, b *queue.Job) int { return cmp.Compare(a.Lease, b.Lease) }
