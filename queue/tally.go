package queue

import (
	"cmp"
	"context"
	"encoding/binary"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"pogod/storage"
)

// Many dashboards ask for the reasons all day, so one tally serves them all. It notes each failed job once, and
// afterwards reads only the new ones, and the keys of a queue that has lost some. Those who ask do all its work.

// The limits of the tally.
const (
	maxTallied = 2_000_000 // failed jobs, of 24 bytes each. With more, the count stays incomplete
	maxKinds   = 50_000    // combinations of queue, name and reason. Jobs of further ones count as Other

	recountEvery = time.Second     // unless failed jobs were retried or deleted
	tallyShare   = 100             // after its first count, it works for one part in so many of the time
	tallySavings = 2 * time.Second // of that share, which it may save up for a large change
	viewCost     = time.Millisecond

	// Each count is followed by a grouping of all kinds. With thousands of them, it comes less often.
	restPerKind = 400 * time.Microsecond
	longestRest = 5 * time.Second
)

// Reasons are failed jobs, grouped by their reasons.
type Reasons struct {
	Groups   []Reason  // the largest first, at most 200; must not be changed
	Other    uint64    // jobs in none of them
	At       time.Time // when they were counted
	Complete bool      // false: the count goes on with the next call
}

// Reason is a group of failed jobs whose reasons differ only in numbers, ids and quoted values.
type Reason struct {
	Key            string // for Query.Group
	Line           string // the first line of the reason that was read last
	Count          uint64
	Oldest, Newest int64 // when they failed, unix milliseconds
}

func (r *Reason) add(count uint64, oldest, newest int64) {
	if r.Count == 0 {
		r.Oldest, r.Newest = oldest, newest
	}
	r.Count += count
	r.Oldest = min(r.Oldest, oldest)
	r.Newest = max(r.Newest, newest)
}

// Reasons groups the failed jobs that match the Queue, Name and Unnamed of a query; it ignores the rest. The count is
// usually at most a second old, or five among thousands of queues, and shows retries and deletions at once.
func (s *Searcher) Reasons(ctx context.Context, of Query) (Reasons, error) {
	if err := s.client.ownWrites(ctx); err != nil {
		return Reasons{}, err
	}
	if _, known := s.client.reader.Queues().Number(of.Queue); of.Queue != "" && !known {
		return Reasons{}, Unknown(of.Queue)
	}

	t, asked := &s.tally, s.clock.Mono()
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.worked <= asked { // else it has just waited for a slice, and another would double its wait
		if err := s.recount(); err != nil {
			return Reasons{}, err
		}
	}

	r := t.groups(&of)
	r.At, r.Complete = t.at, t.complete
	return r, nil
}

// tally holds the reasons of all failed jobs.
type tally struct {
	mu     sync.Mutex // guards the rest; held for one slice
	queues map[uint32]*queueTally
	jobs   int      // noted in all queues
	kinds  int      // likewise
	all    *Reasons // of all queues and names; nil: not grouped since the last slice

	at       time.Time
	seen     failures // when the last slice began
	complete bool     // that slice reached the end
	limited  bool     // the first count is over

	worked time.Duration // when the last slice ended
	credit time.Duration // how much longer it could have worked by then
}

// failures are sums that change whenever the failed jobs do.
type failures struct{ present, ever, removed uint64 }

func (f *failures) add(q *queueState) {
	f.present += q.gauges.Failed
	f.ever += q.counters.FailedTotal
	f.removed += q.counters.Purged + q.counters.Retried // on request, unlike those that are trimmed
}

// recount does one slice of the count, if something has changed and the tally's share allows it.
func (s *Searcher) recount() error {
	var now failures
	err := s.marker.Marked(func(state *State, _ Mark) {
		for _, q := range state.queues.all {
			now.add(q)
		}
	})
	if err != nil {
		return err
	}

	t := &s.tally
	if t.complete && now == t.seen {
		t.at = s.clock.Now()
		return nil
	}

	rested := s.clock.Mono() - t.worked
	credit := min(t.credit+rested/tallyShare, tallySavings)
	rest := min(max(time.Duration(t.kinds)*restPerKind, recountEvery), longestRest)
	if (t.limited && credit <= 0) || (t.complete && now.removed == t.seen.removed && rested < rest) {
		return nil
	}

	t.seen = now
	t.at = s.clock.Now()
	t.all = nil
	took, err := s.countSlice()
	t.worked, t.credit = s.clock.Mono(), credit-took
	if !t.limited {
		t.credit, t.limited = tallySavings, t.complete || t.jobs >= maxTallied
	}
	return err
}

// countSlice brings queues up to date until its time is over. took leaves out the wait for the disk.
func (s *Searcher) countSlice() (took time.Duration, err error) {
	t := &s.tally
	t.complete = false

	var stale []*queueTally
	if err := s.marker.Marked(func(state *State, _ Mark) { stale = t.staleQueues(state) }); err != nil {
		return 0, err
	}
	if len(stale) == 0 {
		t.complete = true
		return 0, nil
	}

	err = s.client.reader.View(func(tx *storage.Tx) error {
		began := s.clock.Mono()
		over := func() bool { return s.clock.Mono()-began >= sliceTime }
		defer func() { took = viewCost + s.clock.Mono() - began }()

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
func (t *tally) staleQueues(s *State) (stale []*queueTally) {
	before := t.queues
	t.queues = make(map[uint32]*queueTally, len(before))
	t.jobs = 0
	t.kinds = 0

	for _, q := range s.queues.all {
		if q.gauges.Failed == 0 {
			continue
		}
		qt := before[q.id]
		if qt == nil {
			qt = &queueTally{id: q.id, name: q.name}
		}
		t.queues[q.id] = qt
		t.jobs += len(qt.jobs)
		t.kinds += len(qt.kinds)

		if qt.failedTotal != q.counters.FailedTotal || uint64(len(qt.jobs)) != q.gauges.Failed {
			stale = append(stale, qt)
		}
	}
	return stale
}

// queueTally is the tally of one queue.
type queueTally struct {
	id    uint32
	name  string
	jobs  []talliedJob // by place
	kinds map[kindKey]*kind

	failedTotal uint64 // the queue's counter when all new jobs were last read
	swept       uint64 // the place from which the search for removed jobs goes on
}

type talliedJob struct {
	place   uint64
	endedAt int64
	kind    *kind
}

type kindKey struct{ name, reason string } // zero: beyond maxKinds

// kind is the jobs of a queue that have one name and one key.
type kind struct {
	Reason
	name string
}

// update brings a queue up to date, and reports whether it got that far.
func (t *tally) update(tx *storage.Tx, q *queueTally, over func() bool) (done bool, err error) {
	stored, err := storedQueue(tx, q.id)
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
		q.failedTotal = stored.counters.FailedTotal
		gone -= int(stored.gauges.Failed)
	}
	if gone > 0 {
		t.jobs, t.kinds = t.jobs-len(q.jobs), t.kinds-len(q.kinds)
		err = q.sweep(tx, gone, over)
		t.jobs, t.kinds = t.jobs+len(q.jobs), t.kinds+len(q.kinds)
	}
	return readAll && uint64(len(q.jobs)) <= stored.gauges.Failed, err
}

// storedQueue reads a queue's statistics as a view has them. It returns nil if the view has no such queue.
func storedQueue(tx *storage.Tx, id uint32) (*queueState, error) {
	b, err := tx.Bucket(queuesBucket)
	if err != nil {
		return nil, err
	}
	v, err := b.Get(binary.BigEndian.AppendUint32(nil, id))
	if v == nil {
		return nil, err
	}
	return decodeQueueState(v)
}

// readNew notes the jobs that have failed after the last one noted, and reports whether it has read them all.
func (t *tally) readNew(tx *storage.Tx, q *queueTally, over func() bool) (all bool, err error) {
	var after Position
	if n := len(q.jobs); n > 0 {
		after.Place = q.jobs[n-1].place + 1
	}

	w := walker{state: IsFailed}
	for err = w.open(tx, q.id, after); err == nil && w.key != nil; err = w.next() {
		if t.jobs >= maxTallied || over() {
			return false, nil
		}
		r, err := w.record()
		if err != nil {
			return false, err
		}

		k := t.kindOf(q, r.Job)
		k.add(1, r.EndedAt, r.EndedAt)
		q.jobs = append(q.jobs, talliedJob{r.place(), r.EndedAt, k})
		t.jobs++
		r.recycle()
	}
	return err == nil, err
}

func (t *tally) kindOf(q *queueTally, j *Job) *kind {
	key := kindKey{j.Name(), reasonKey(j.Reason)}
	if q.kinds[key] == nil && t.kinds >= maxKinds {
		key = kindKey{}
	}

	k := q.kinds[key]
	if k == nil {
		if q.kinds == nil {
			q.kinds = map[kindKey]*kind{}
		}
		k = &kind{Reason{Key: key.reason}, key.name}
		q.kinds[key] = k
		t.kinds++
	}
	k.Line = strings.Clone(ReasonLine(j.Reason)) // not the stack trace behind it
	return k
}

// sweep forgets up to gone jobs that the queue no longer has. It reads only keys, and stops at the last of them. Most
// often they are the oldest.
func (q *queueTally) sweep(tx *storage.Tx, gone int, over func() bool) error {
	byPlace := func(j talliedJob, place uint64) int { return cmp.Compare(j.place, place) }
	kept, _ := slices.BinarySearchFunc(q.jobs, q.swept, byPlace)
	next := kept

	w := walker{state: IsFailed}
	err := w.open(tx, q.id, Position{Place: q.swept})
	for err == nil && next < len(q.jobs) && next-kept < gone && !over() {
		j := q.jobs[next]
		next++
		if w.key != nil && (record{key: w.key}).place() == j.place {
			q.jobs[kept] = j
			kept++
			err = w.next()
		}
	}

	q.swept = 0
	if next < len(q.jobs) && next-kept < gone {
		q.swept = q.jobs[next].place
	}
	if next > kept {
		q.jobs = slices.Delete(q.jobs, kept, next)
		q.addUp()
	}
	return err
}

// addUp computes the kinds anew from the jobs.
func (q *queueTally) addUp() {
	for _, k := range q.kinds {
		k.Count = 0
	}
	for _, j := range q.jobs {
		j.kind.add(1, j.endedAt, j.endedAt)
	}
	maps.DeleteFunc(q.kinds, func(_ kindKey, k *kind) bool { return k.Count == 0 })
}

// groups adds up the kinds of a queue and a name.
func (t *tally) groups(of *Query) (r Reasons) {
	anyName := of.Name == "" && !of.Unnamed
	everything := of.Queue == "" && anyName
	if everything && t.all != nil {
		return *t.all
	}

	byKey := map[string]*Reason{}
	for _, q := range t.queues {
		if q.name != of.Queue && (of.Queue != "" || holdsRuns(q.name)) {
			continue
		}
		for _, k := range q.kinds {
			if anyName || k.name == of.Name {
				k.addTo(byKey)
			}
		}
	}

	largestFirst := func(a, b *Reason) int { return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Key, b.Key)) }
	for _, g := range slices.SortedFunc(maps.Values(byKey), largestFirst) {
		if g.Key == "" || len(r.Groups) == maxGroups {
			r.Other += g.Count
		} else {
			r.Groups = append(r.Groups, *g)
		}
	}

	if everything {
		t.all = new(r)
	}
	return r
}

func (k *kind) addTo(byKey map[string]*Reason) {
	g := byKey[k.Key]
	if g == nil {
		byKey[k.Key] = new(k.Reason)
		return
	}

	// A tie goes by the text, so that the line does not depend on the order of a map.
	if cmp.Or(cmp.Compare(k.Newest, g.Newest), cmp.Compare(k.Line, g.Line)) > 0 {
		g.Line = k.Line
	}
	g.add(k.Count, k.Oldest, k.Newest)
}
