package search

import (
	"bytes"
	"container/heap"

	"pogod/queue"
	"pogod/storage"
)

// queueWalker is a Walker with its queue.
type queueWalker struct {
	queue.Walker
	in *queue.Summary

	later    *storage.Tx // in which it is still to be opened; nil: it is open
	boundKey []byte      // stands for its key until then
}

func (qw *queueWalker) key() []byte {
	if qw.later != nil {
		return qw.boundKey
	}
	return qw.Key()
}

func (qw *queueWalker) hasEnded() bool { return qw.key() == nil }

func (qw *queueWalker) isBefore(other *queueWalker) bool {
	return (bytes.Compare(qw.key(), other.key()) < 0) != qw.Backwards
}

// bound is the position that the failed jobs of the walker's queue follow, newest first.
func (qw *queueWalker) bound() queue.Position { return queue.Position{Place: qw.in.LastFailed + 1} }

// canWait reports whether the walker need not be opened before the walk reaches its bound. Failed jobs lie unread for
// days, so each queue may cost reads from the disk, and a page needs few of them.
func (qw *queueWalker) canWait(after queue.Position) bool {
	return qw.State == queue.IsFailed && qw.Backwards && qw.in.LastFailed > 0 &&
		(after == queue.Position{} || qw.in.LastFailed < after.Place)
}

// merged walks many queues in one order.
type merged = walks[*queueWalker]

// openMerged starts a Walker like w in each queue that has jobs in its state.
func openMerged(tx *storage.Tx, queues []queue.Summary, w queue.Walker, after queue.Position) (all merged, err error) {
	for i := range queues {
		if queues[i].Gauges.In(w.State) == 0 {
			continue
		}
		qw := &queueWalker{Walker: w, in: &queues[i]}
		if qw.canWait(after) {
			qw.later = tx
			qw.boundKey = qw.bound().Key(qw.State)
		} else if err := qw.Open(tx, qw.in.Number, after); err != nil {
			return nil, err
		}
		if qw.key() != nil {
			all = append(all, qw)
		}
	}
	heap.Init(&all)
	err = openFirst(&all)
	return all, err
}

func nextMerged(all *merged) error {
	if err := (*all)[0].Next(); err != nil {
		return err
	}
	all.firstMoved()
	return openFirst(all)
}

// openFirst opens walkers until the first one is at a job.
func openFirst(all *merged) error {
	for len(*all) > 0 && (*all)[0].later != nil {
		qw := (*all)[0]
		if err := qw.Open(qw.later, qw.in.Number, qw.bound()); err != nil {
			return err
		}
		qw.later = nil
		all.firstMoved()
	}
	return nil
}
