package queue

import (
	"bytes"
	"cmp"
	"container/heap"
	"fmt"
	"math"
	"slices"

	"pogod/storage"
)

// walker moves over the jobs of one queue and state, in a view. With a tag, it walks that tag's part of the index.
type walker struct {
	state     JobState
	tag       string
	backwards bool

	key    []byte // of the job that it is at; nil at the end
	value  []byte
	prefix []byte
	jobs   *storage.Bucket
	cursor *storage.Cursor
}

// open moves to the first job that follows a position.
func (w *walker) open(tx *storage.Tx, queue uint32, after Position) (err error) {
	if w.jobs, err = bucketsOf[w.state].jobs.open(tx, queue); err != nil {
		return err
	}
	walked := w.jobs
	if w.tag != "" {
		w.prefix = tagPrefix(w.tag, w.state)
		if walked, err = tagIndex.open(tx, queue); err != nil {
			return err
		}
	}

	w.cursor = walked.Cursor()
	if w.backwards {
		after = cmp.Or(after, Position{Place: math.MaxUint64})
		return w.arrive(seekBelow(w.cursor, slices.Concat(w.prefix, after.key(w.state))))
	}
	return w.arrive(w.cursor.Seek(slices.Concat(w.prefix, after.key(w.state), []byte{0})))
}

func (w *walker) next() error {
	if w.backwards {
		return w.arrive(w.cursor.Prev())
	}
	return w.arrive(w.cursor.Next())
}

func (w *walker) arrive(key, value []byte, err error) error {
	w.key, w.value = nil, value
	if key != nil && bytes.HasPrefix(key, w.prefix) {
		w.key = key[len(w.prefix):]
	}
	return err
}

// record reads the job that the walker is at.
func (w *walker) record() (record, error) {
	if w.tag == "" {
		return readRecord(w.state, w.key, w.value)
	}
	v, err := w.jobs.Get(w.key)
	if v == nil {
		return record{}, cmp.Or(err, fmt.Errorf("%w: the tag index names a missing job", ErrInconsistent))
	}
	return readRecord(w.state, w.key, v)
}

func seekBelow(c *storage.Cursor, key []byte) (k, v []byte, err error) {
	switch k, _, err := c.Seek(key); {
	case err != nil:
		return nil, nil, err
	case k == nil:
		return c.Last()
	}
	return c.Prev()
}

// lane is a walker with its queue.
type lane struct {
	walker
	queue *queueInfo
	later *storage.Tx // in which it is still to be opened; until then its key is only a bound
}

// bound is the position that the failed jobs of the lane's queue follow, newest first.
func (l *lane) bound() Position { return Position{Place: l.queue.lastFailed + 1} }

// canWait reports whether the lane need not be opened before the walk reaches its bound. Failed jobs lie unread for
// days, so each queue may cost reads from the disk, and a page needs few of them.
func (l *lane) canWait(after Position) bool {
	return l.state == IsFailed && l.backwards && l.queue.lastFailed > 0 &&
		(after == Position{} || l.queue.lastFailed < after.Place)
}

// lanes walks many queues in one order. It is a heap, whose first lane is at the next job.
type lanes []*lane

// openLanes starts a walker like w in each queue that has jobs in its state.
func openLanes(tx *storage.Tx, queues []queueInfo, w walker, after Position) (all lanes, err error) {
	for i := range queues {
		if *queues[i].gauges.of(w.state) == 0 {
			continue
		}
		l := &lane{walker: w, queue: &queues[i]}
		if l.canWait(after) {
			l.later, l.key = tx, l.bound().key(l.state)
		} else if err := l.open(tx, l.queue.id, after); err != nil {
			return nil, err
		}
		if l.key != nil {
			all = append(all, l)
		}
	}
	heap.Init(&all)
	err = all.openFirst()
	return all, err
}

func (all *lanes) next() error {
	if err := (*all)[0].next(); err != nil {
		return err
	}
	all.firstMoved()
	return all.openFirst()
}

// openFirst opens lanes until the first one is at a job.
func (all *lanes) openFirst() error {
	for len(*all) > 0 && (*all)[0].later != nil {
		l := (*all)[0]
		if err := l.open(l.later, l.queue.id, l.bound()); err != nil {
			return err
		}
		l.later = nil
		all.firstMoved()
	}
	return nil
}

func (all *lanes) firstMoved() {
	if (*all)[0].key == nil {
		heap.Pop(all)
	} else {
		heap.Fix(all, 0)
	}
}

func (all lanes) Len() int      { return len(all) }
func (all lanes) Swap(i, j int) { all[i], all[j] = all[j], all[i] }
func (all *lanes) Push(l any)   { *all = append(*all, l.(*lane)) }

func (all lanes) Less(i, j int) bool {
	below := bytes.Compare(all[i].key, all[j].key) < 0
	return below != all[i].backwards
}

func (all *lanes) Pop() any {
	last := (*all)[len(*all)-1]
	*all = (*all)[:len(*all)-1]
	return last
}
