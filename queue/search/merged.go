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

// bound is the position that the failed jobs of the walker's queue follow, newest first.
func (qw *queueWalker) bound() queue.Position { return queue.Position{Place: qw.in.LastFailed + 1} }

// canWait reports whether the walker need not be opened before the walk reaches its bound. Failed jobs lie unread for
// days, so each queue may cost reads from the disk, and a page needs few of them.
func (qw *queueWalker) canWait(after queue.Position) bool {
	return qw.State == queue.IsFailed && qw.Backwards && qw.in.LastFailed > 0 &&
		(after == queue.Position{} || qw.in.LastFailed < after.Place)
}

// merged walks many queues in one order. It is a heap, whose first walker is at the next job.
type merged []*queueWalker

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
	err = all.openFirst()
	return all, err
}

func (all *merged) next() error {
	if err := (*all)[0].Next(); err != nil {
		return err
	}
	all.firstMoved()
	return all.openFirst()
}

// openFirst opens walkers until the first one is at a job.
func (all *merged) openFirst() error {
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

func (all *merged) firstMoved() {
	if (*all)[0].key() == nil {
		heap.Pop(all)
	} else {
		heap.Fix(all, 0)
	}
}

func (all merged) Len() int      { return len(all) }
func (all merged) Swap(i, j int) { all[i], all[j] = all[j], all[i] }
func (all *merged) Push(w any)   { *all = append(*all, w.(*queueWalker)) }

func (all merged) Less(i, j int) bool {
	below := bytes.Compare(all[i].key(), all[j].key()) < 0
	return below != all[i].Backwards
}

func (all *merged) Pop() any {
	last := (*all)[len(*all)-1]
	*all = (*all)[:len(*all)-1]
	return last
}
