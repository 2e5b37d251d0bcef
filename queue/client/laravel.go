package client

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// Laravel finds, counts and deletes the failed jobs of Laravel, and no others. Each method takes the name of a queue,
// or "" for all. An unknown queue has no jobs. They wait for this node's own writes, and fail if it does not catch up.
type Laravel struct {
	Clock clock.Clock

	replica  *Replica
	operator *Operator
	retrier  *Retrier
}

const (
	laravelPage     = 10_000           // jobs, after which a list ends its page
	laravelDeleting = 10 * time.Second // after which a deletion answers, so that no proxy loses patience
)

// Find returns the job with an id, or else the newest with that UUID, and its queue. It is nil if there is none. Before
// Find says so of an id, it catches up with the leader: queue:retry takes such a job for retried, and then deletes it.
func (l *Laravel) Find(ctx context.Context, name, idOrUUID string) (j *queue.Job, in string, err error) {
	j, in, err = l.Peek(ctx, name, idOrUUID)
	if _, isID := command.ParseJobID(idOrUUID); j != nil || err != nil || !isID || l.replica.Alone {
		return j, in, err
	}
	if err := l.replica.catchUpToRead(ctx); err != nil {
		return nil, "", err
	}
	return l.Peek(ctx, name, idOrUUID)
}

// Peek is Find in this node's copy.
func (l *Laravel) Peek(ctx context.Context, name, idOrUUID string) (j *queue.Job, in string, err error) {
	queues, err := l.queues(ctx, name)
	if err != nil {
		return nil, "", err
	}

	id, isID := command.ParseJobID(idOrUUID)
	if isID {
		in, err = l.queueOf(queues, id)
	} else {
		in, id, err = l.newestWith(ctx, queues, queue.LaravelUUIDOf(idOrUUID))
	}
	if in == "" || err != nil {
		return nil, "", err
	}

	j, _, err = l.retrier.Follow(ctx, in, id.String())
	switch {
	case errors.Is(err, queue.ErrNoJob), errors.Is(err, queue.ErrUnknownQueue):
		return nil, "", nil
	case err != nil || j.ID != id || !j.IsFailedInLaravel():
		return nil, "", err
	}
	return j, in, nil
}

// queueOf returns the only queue that may have a failed job with an id, or "".
func (l *Laravel) queueOf(queues []queue.LaravelQueue, id command.JobID) (in string, err error) {
	if len(queues) == 1 {
		return queues[0].Name, nil
	}
	err = l.inspectEach(queues, func(s *queue.Reader, tx *storage.Tx, name string) error {
		has, err := s.HasFailed(tx, name, id)
		if has {
			in = name
		}
		return err
	})
	return in, err
}

func (l *Laravel) newestWith(
	ctx context.Context, queues []queue.LaravelQueue, uuid queue.LaravelUUID,
) (in string, id command.JobID, err error) {
	var newest queue.LaravelJob
	consider := func(j *queue.LaravelJob) {
		if j.UUID == uuid && j.Place > newest.Place {
			newest = *j
		}
	}

	err = l.inspectEach(queues, func(s *queue.Reader, tx *storage.Tx, name string) error {
		j, err := s.LaravelJobWith(tx, name, uuid)
		consider(&j)
		return err
	})
	if err == nil {
		err = l.eachUnseen(ctx, queues, consider)
	}
	return newest.Queue, newest.ID, err
}

func (l *Laravel) inspectEach(queues []queue.LaravelQueue, f func(*queue.Reader, *storage.Tx, string) error) error {
	for some := range slices.Chunk(queues, queuesAtOnce) {
		err := l.replica.Inspect(func(s *queue.Reader, tx *storage.Tx) (err error) {
			for _, q := range some {
				err = cmp.Or(err, f(s, tx, q.Name))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Count returns how many jobs there are.
func (l *Laravel) Count(ctx context.Context, name string) (n uint64, err error) {
	queues, err := l.queues(ctx, name)
	if err != nil {
		return 0, err
	}
	for _, q := range queues {
		n += q.Count
	}
	err = l.eachUnseen(ctx, queues, func(*queue.LaravelJob) { n++ })
	return n, err
}

// LaravelCursor is where a page of a list has ended. Zero is both the beginning and the end.
type LaravelCursor struct{ Queue, Place uint64 }

// List returns a page of the jobs: queue by queue, and in each the oldest first.
func (l *Laravel) List(
	ctx context.Context, name string, after LaravelCursor,
) (page []queue.LaravelJob, next LaravelCursor, err error) {
	queues, err := l.queues(ctx, name)
	for _, q := range queues {
		number, from := uint64(q.Number), uint64(0)
		if number < after.Queue {
			continue
		}
		if number == after.Queue {
			from = after.Place
		}

		err = l.walk(ctx, q.Name, from, func(some []queue.LaravelJob) (more bool, _ error) {
			page = append(page, some...)
			return len(page) < laravelPage, nil
		})
		if err != nil {
			return nil, next, err
		}
		if len(page) >= laravelPage {
			return page, LaravelCursor{number, page[len(page)-1].Place}, nil
		}
	}
	return page, next, err
}

// Flush deletes the jobs, and returns how many, also with an error. If more is set, call it again. It also fails as
// Proposer does.
func (l *Laravel) Flush(ctx context.Context, name string) (n uint64, more bool, err error) {
	return l.delete(ctx, name, l.Clock.Mono()+laravelDeleting, func(*queue.LaravelJob) bool { return true })
}

// Prune is Flush for the jobs that have failed before a time, in unix milliseconds. It takes no child before its parent,
// whose retry needs its steps. That parent may go in the same call, so it then looks at the children again.
func (l *Laravel) Prune(ctx context.Context, name string, before int64) (n uint64, more bool, err error) {
	for until := l.Clock.Mono() + laravelDeleting; ; {
		hasSpared := false
		deleted, more, err := l.delete(ctx, name, until, func(j *queue.LaravelJob) bool {
			hasSpared = hasSpared || (j.FailedAt < before && j.IsNeeded)
			return j.FailedAt < before && !j.IsNeeded
		})
		n += deleted
		if err != nil || more || !hasSpared || deleted == 0 {
			return n, more, err
		}
	}
}

// delete goes through the jobs once. It stops at the first deletion that ends after until, so each call gets further.
func (l *Laravel) delete(
	ctx context.Context, name string, until time.Duration, goes func(*queue.LaravelJob) bool,
) (n uint64, isLate bool, err error) {
	queues, err := l.queues(ctx, name)
	for _, q := range queues {
		err := l.walk(ctx, q.Name, 0, func(some []queue.LaravelJob) (more bool, _ error) {
			var ids []command.JobID
			for i := range some {
				if goes(&some[i]) {
					ids = append(ids, some[i].ID)
				}
			}
			for listed := range slices.Chunk(ids, listedAtOnce) {
				deleted, err := l.operator.DeleteThese(ctx, q.Name, queue.StateBits(queue.IsFailed), queue.Mark{}, listed)
				n += deleted
				if isLate = l.Clock.Mono() >= until; isLate || err != nil {
					return false, err
				}
			}
			return true, nil
		})
		if errors.Is(err, queue.ErrUnknownQueue) { // it was emptied and removed meanwhile
			err = nil
		}
		if err != nil || isLate {
			return n, isLate, err
		}
	}
	return n, false, err
}

func (l *Laravel) queues(ctx context.Context, name string) (all []queue.LaravelQueue, err error) {
	if err := l.replica.AwaitOwnWrites(ctx); err != nil {
		return nil, err
	}
	err = l.replica.Marked(func(s *queue.Reader, _ queue.Mark) { all = s.LaravelQueues(name) })
	return all, err
}

// eachUnseen calls f for the jobs that the indexes did not have when the queues were listed.
func (l *Laravel) eachUnseen(ctx context.Context, queues []queue.LaravelQueue, f func(*queue.LaravelJob)) error {
	for _, q := range queues {
		if !q.Lags {
			continue
		}
		err := l.walk(ctx, q.Name, q.UpTo, func(some []queue.LaravelJob) (more bool, _ error) {
			for i := range some {
				f(&some[i])
			}
			return true, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// walk gives f the jobs of a queue after a place, some at a time. f runs without the state's lock, and must not keep
// its argument.
func (l *Laravel) walk(
	ctx context.Context, name string, after uint64, f func([]queue.LaravelJob) (more bool, err error),
) error {
	var some []queue.LaravelJob
	for ctx.Err() == nil {
		err := l.replica.Inspect(func(s *queue.Reader, tx *storage.Tx) (err error) {
			some, after, err = s.LaravelJobs(tx, some[:0], name, after)
			return err
		})
		if err != nil {
			return err
		}
		if more, err := f(some); err != nil || !more || after == 0 {
			return err
		}
	}
	return ctx.Err()
}
