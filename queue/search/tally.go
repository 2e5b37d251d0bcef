package search

import (
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/storage"
)

// Many dashboards ask for the reasons all day, so one tally serves them all. It counts each failed job once, and
// afterwards reads only the new ones, and the keys of a queue that has lost some. Those who ask do all its work.

// The limits of the tally.
const (
	maxTallied = 2_000_000 // failed jobs, of 24 bytes each. With more, the count stays incomplete
	maxKinds   = 50_000    // combinations of queue, name and reason. Jobs of further ones count as Other

	recountEvery = time.Second      // unless failed jobs were retried or deleted
	tallyShare   = 100              // after its first count, it uses at most 1/tallyShare of the time
	tallySavings = 2 * time.Second  // of that share, which it may save up for a large change
	readCost     = time.Millisecond // what a read transaction is charged for its beginning

	// Each count is followed by a grouping of all kinds. With thousands of them, it comes less often.
	restPerKind = 400 * time.Microsecond
	longestRest = 5 * time.Second
)

// tally holds the reasons of all failed jobs.
type tally struct {
	replica Replica
	marker  Marker
	clock   clock.Clock

	mu     sync.Mutex // guards the rest; held for one slice
	queues map[uint32]*queueTally
	jobs   int // counted in all queues
	kinds  int // likewise

	all [Without + 1]*Reasons // of all queues and names, by Query.DeadLetter; nil: not grouped since the last slice

	at       time.Time
	seen     failures // when the last slice began
	complete bool     // that slice reached the end
	limited  bool     // the first count is over

	worked time.Duration // when the last slice ended
	credit time.Duration // how much longer it could have worked by then
}

// failures are sums that change whenever the failed jobs do.
type failures struct{ present, ever, removed uint64 }

func (f *failures) add(q *queue.Summary) {
	f.present += q.Gauges.Failed
	f.ever += q.FailedTotal
	f.removed += q.FailedRemoved // on request, unlike those that are trimmed
}

func (t *tally) reasons(of *Query) (Reasons, error) {
	asked := t.clock.Mono()
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.worked <= asked { // otherwise the caller has just waited for a slice, and another would double its wait
		if err := t.recount(); err != nil {
			return Reasons{}, err
		}
	}

	r := t.groups(of)
	r.At, r.Complete = t.at, t.complete
	return r, nil
}

// recount does one slice of the count, if something has changed and the tally's share allows it.
func (t *tally) recount() error {
	var now failures
	err := t.marker.Marked(func(state *queue.Reader, _ queue.Mark) {
		for q := range state.Summaries() {
			now.add(&q)
		}
	})
	if err != nil {
		return err
	}

	if t.complete && now == t.seen {
		t.at = t.clock.Now()
		return nil
	}

	rested := t.clock.Mono() - t.worked
	credit := min(t.credit+rested/tallyShare, tallySavings)
	rest := min(max(time.Duration(t.kinds)*restPerKind, recountEvery), longestRest)
	shareSpent := t.limited && credit <= 0
	freshEnough := t.complete && now.removed == t.seen.removed && rested < rest
	if shareSpent || freshEnough {
		return nil
	}

	t.seen = now
	t.at = t.clock.Now()
	clear(t.all[:])
	took, err := t.countSlice()
	t.worked, t.credit = t.clock.Mono(), credit-took
	if !t.limited {
		t.credit = tallySavings
		t.limited = t.complete || t.jobs >= maxTallied
	}
	return err
}

// countSlice brings queues up to date until its time is over. took leaves out the wait for the disk.
func (t *tally) countSlice() (took time.Duration, err error) {
	t.complete = false

	var stale []*queueTally
	if err := t.marker.Marked(func(state *queue.Reader, _ queue.Mark) { stale = t.staleQueues(state) }); err != nil {
		return 0, err
	}
	if len(stale) == 0 {
		t.complete = true
		return 0, nil
	}

	err = t.replica.View(func(tx *storage.Tx) error {
		began := t.clock.Mono()
		over := func() bool { return t.clock.Mono()-began >= sliceTime }
		defer func() { took = readCost + t.clock.Mono() - began }()

		t.complete = true
		for _, q := range stale {
			done, err := t.update(tx, q, over)
			t.complete = t.complete && done
			if err != nil || (!done && over()) {
				return err
			}
		}
		return nil
	})
	t.complete = t.complete && err == nil
	return took, err
}

// staleQueues returns the queues whose failed jobs have changed, and forgets those that have none. It runs under the
// state's lock.
func (t *tally) staleQueues(s *queue.Reader) (stale []*queueTally) {
	before := t.queues
	t.queues = make(map[uint32]*queueTally, len(before))
	t.jobs = 0
	t.kinds = 0

	for q := range s.Summaries() {
		if q.Gauges.Failed == 0 {
			continue
		}
		qt := before[q.Number]
		if qt == nil {
			qt = &queueTally{id: q.Number, name: q.Name}
		}
		t.queues[q.Number] = qt
		t.jobs += len(qt.jobs)
		t.kinds += len(qt.kinds)

		if qt.failedTotal != q.FailedTotal || uint64(len(qt.jobs)) != q.Gauges.Failed {
			stale = append(stale, qt)
		}
	}
	return stale
}

// update brings a queue up to date, and reports whether it got that far.
func (t *tally) update(tx *storage.Tx, q *queueTally, over func() bool) (done bool, err error) {
	stored, err := queue.StoredSummary(tx, q.id)
	if stored == nil {
		return false, err // it was removed just now
	}

	readAll, err := t.readNew(tx, q, over)
	if err != nil || (!readAll && t.jobs < maxTallied) {
		return false, err
	}

	// With all new jobs read, the surplus is how many are gone. At the limit, that is not known.
	gone := len(q.jobs)
	if readAll {
		q.failedTotal = stored.FailedTotal
		gone -= int(stored.Gauges.Failed)
	}
	if gone > 0 {
		jobs, kinds := len(q.jobs), len(q.kinds)
		err = q.sweep(tx, gone, over)
		t.jobs -= jobs - len(q.jobs)
		t.kinds -= kinds - len(q.kinds)
	}
	return readAll && uint64(len(q.jobs)) <= stored.Gauges.Failed, err
}

// readNew counts the jobs that have failed after the last one counted, and reports whether it has read them all.
func (t *tally) readNew(tx *storage.Tx, q *queueTally, over func() bool) (all bool, err error) {
	var after queue.Position
	if n := len(q.jobs); n > 0 {
		after.Place = q.jobs[n-1].place + 1
	}

	w := queue.Walker{State: queue.IsFailed}
	for err = w.Open(tx, q.id, after); err == nil && w.Key() != nil; err = w.Next() {
		if t.jobs >= maxTallied || over() {
			return false, nil
		}
		r, err := w.Record()
		if err != nil {
			return false, err
		}

		one := alikeOf(r)
		k := t.kindOf(q, kindKey{r.Name(), one.Key, r.IsDeadLetter()})
		k.join(&one)
		q.jobs = append(q.jobs, talliedJob{r.Place(), r.EndedAt, k})
		t.jobs++
		r.Recycle()
	}
	return err == nil, err
}

func (t *tally) kindOf(q *queueTally, key kindKey) *kind {
	if q.kinds[key] == nil && t.kinds >= maxKinds {
		key = kindKey{}
	}

	k := q.kinds[key]
	if k == nil {
		if q.kinds == nil {
			q.kinds = map[kindKey]*kind{}
		}
		k = &kind{alike{Reason: Reason{Key: key.reason}}, key.name, key.isDeadLetter}
		q.kinds[key] = k
		t.kinds++
	}
	return k
}
