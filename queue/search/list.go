package search

import (
	"cmp"
	"context"
	"time"

	"pogod/internal/command"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/storage"
)

// Selection is the jobs of a state that match a Filter at a time.
type Selection struct {
	State queue.JobState
	queue.Filter
	Now time.Time // from which Age counts back
}

// Lister lists and counts the jobs and groups of one queue.
type Lister struct{ replica Replica }

// NewLister returns a Lister of the state that r shows.
func NewLister(r Replica) *Lister { return &Lister{r} }

// The sizes of a page, in bytes.
const (
	maxListed = 8 << 20
	usualPage = 256 << 10 // a larger one waits for the node's budget of memory
)

// awaitRoom waits for the memory of a page that has reached so many bytes, and may grow.
func awaitRoom(ctx context.Context, size int) error {
	switch {
	case size <= usualPage:
		return nil
	case size <= memory.Medium:
		return memory.TakeForAnswer(ctx, memory.Medium)
	}
	return memory.TakeForAnswer(ctx, size+maxListed)
}

// List returns the selected jobs of a queue that follow the position after. It returns at most limit, and fewer if they
// exceed 8 MiB. next is zero when there are no more. Jobs that are added or removed between two pages do not shift the
// list. List waits for this node's own writes. It fails with ErrUnknownQueue, or when the node does not catch up.
func (l *Lister) List(
	ctx context.Context, name string, which Selection, after queue.Position, limit int,
) (jobs []*queue.Job, next queue.Position, err error) {
	var size, quoted int
	var last queue.Position
	var busy error
	err = l.each(ctx, name, which, after, func(r queue.Record) bool {
		quoted += queuejson.JobSize(r.Job)
		if len(jobs) == limit || size >= maxListed || (len(jobs) > 0 && quoted > queuejson.MaxQuoted) {
			next = last
			return false
		}
		busy = awaitRoom(ctx, size+r.Size())
		if busy != nil {
			return false
		}

		jobs = append(jobs, r.Detached())
		last = r.Position()
		size += r.Size()
		return true
	})
	return jobs, next, cmp.Or(err, busy, explain(l.replica, name, jobs))
}

// Failed is the first page of List of all failed jobs.
func (l *Lister) Failed(ctx context.Context, name string, limit int) ([]*queue.Job, error) {
	jobs, _, err := l.List(ctx, name, Selection{State: queue.IsFailed}, queue.Position{}, limit)
	return jobs, err
}

// Job returns one job, in whichever state, without a large payload. It fails with ErrNoJob, or as List does.
func (l *Lister) Job(ctx context.Context, name, id string) (j *queue.Job, err error) {
	if err := l.replica.AwaitOwnWrites(ctx); err != nil {
		return nil, err
	}
	wanted, _ := command.ParseJobID(id) // an invalid id matches no job

	err = l.replica.Inspect(func(s *queue.Reader, tx *storage.Tx) error {
		j, err = s.Job(tx, name, wanted, l.replica.ClusterTime())
		return err
	})
	return j, err
}

// each calls f for the selected jobs that follow the position after, until f returns false. It sees
// the jobs as they are at one moment, and blocks no push.
func (l *Lister) each(
	ctx context.Context, name string, which Selection, after queue.Position, f func(queue.Record) bool,
) error {
	now := which.Now.UnixMilli()
	w := queue.Walker{State: which.State, Tag: which.Tag, Backwards: which.State.Ended()}
	return l.walk(ctx, name, w, after, func(r queue.Record) bool { return !which.Matches(r.Job, now) || f(r) })
}

// walk is each for all jobs that a Walker passes. Among reserved jobs, it ignores the Walker's tag.
func (l *Lister) walk(
	ctx context.Context, name string, w queue.Walker, after queue.Position, f func(queue.Record) bool,
) error {
	if err := l.replica.AwaitOwnWrites(ctx); err != nil {
		return err
	}
	number, known := l.replica.Queues().Number(name)
	if !known {
		return l.replica.Queues().Unknown(name)
	}

	var late error
	visit := func(r queue.Record) bool {
		late = ctx.Err()
		return late == nil && f(r)
	}

	var err error
	if w.State == queue.IsReserved {
		err = l.eachReserved(ctx, number, after, visit)
	} else {
		err = l.replica.View(func(tx *storage.Tx) error { return eachRecord(tx, number, w, after, visit) })
	}
	return cmp.Or(err, late)
}

func (l *Lister) eachReserved(ctx context.Context, number uint32, after queue.Position, f func(queue.Record) bool) error {
	var jobs []*queue.Job
	err := l.replica.Inspect(func(s *queue.Reader, _ *storage.Tx) error {
		jobs = s.ReservedJobs(func(j *queue.Job) bool { return j.QueueNumber() == number && j.Lease > after.Place })
		return nil
	})
	return cmp.Or(err, eachWhole(ctx, l.replica, jobs, f))
}

// eachRecord walks the jobs of a state in a read transaction.
func eachRecord(tx *storage.Tx, number uint32, w queue.Walker, after queue.Position, f func(queue.Record) bool) error {
	err := w.Open(tx, number, after)
	for ; err == nil && w.Key() != nil; err = w.Next() {
		if r, err := w.Record(); err != nil || !f(r) {
			return err
		}
	}
	return err
}
