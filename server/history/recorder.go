package history

import (
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/server/config"
)

// What waits for Collect is bounded, because a node that catches up may apply days of entries in a moment.
const (
	maxTallies = 8192 // beyond that, events are dated too early
	maxCells   = 4096 // beyond that, events count as "other"
	keptCells  = 512  // for reuse
)

// tally is what happened in one step of the finest range, or in a part of it.
type tally struct {
	at      int64  // a time in the step, unix seconds
	seconds uint64 // that were recorded
	cells   []*cell
}

// source says who has made a job.
type source uint8

const (
	fromApplication source = iota
	fromPogod              // a dead letter, a notice or a webhook: it counts for its queue, but for no name or total
	sources
)

func sourceOf(job queue.Observed) source {
	if job.IsDeadLetter || config.IsOwnQueue(job.Queue) {
		return fromPogod
	}
	return fromApplication
}

// cell is a series' part of a tally, for the jobs of one source.
type cell struct {
	of   *series
	from source
	figures
}

// recorder is the part of History that runs while entries are applied. It implements raftfsm.Observer.
type recorder struct {
	clock   clock.Clock
	crowded chan struct{} // holds one signal: Collect should come early

	// mu guards the rest. It is held from BeginEntry to EndEntry, so an event needs no lock of its own.
	mu       sync.Mutex
	log      string        // the id of the log that index belongs to
	index    uint64        // of the last entry that was counted
	now      int64         // cluster time, unix milliseconds
	nowAt    time.Duration // when an entry set now, by Boot
	second   int64         // the last that was counted as recorded
	timeline timeline
	places   [kinds]places
	tallies  []tally // the last is the current one
	cells    int     // in tallies
	spare    []*cell
	ignored  figures // never read: it takes the events that do not count
}

// Loaded says that the state has been read from a data file, which has a log's entries up to applied. The entries up
// to last may be applied again.
func (r *recorder) Loaded(log string, applied, last uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()

	// Otherwise the state does not continue from what was counted. A log that ends too early is an old copy.
	if continues := log == r.log && applied <= r.index && r.index <= last; !continues {
		r.log, r.index, r.timeline = log, applied, r.timeline[:0]
	}
}

// BeginEntry reports whether an entry is new. If so, the caller reports its events, and then calls EndEntry.
func (r *recorder) BeginEntry(index uint64, now int64, counter uint64) bool {
	r.mu.Lock()
	if index <= r.index {
		r.mu.Unlock()
		return false
	}
	r.index = index
	r.SetTime(now, counter)
	return true
}

// SetTime dates the following events of an entry.
func (r *recorder) SetTime(now int64, counter uint64) {
	r.now = now
	r.nowAt = r.clock.Boot()
	r.timeline.note(counter, now)
	r.cover(now / 1000)
}

// EndEntry follows the events of an entry.
func (r *recorder) EndEntry() { r.mu.Unlock() }

// longestPause is how many seconds may pass without an entry or a Collect, and still count as recorded.
const longestPause = 5

// cover notes that a second is recorded, and makes the tally of its step the current one.
func (r *recorder) cover(second int64) {
	n := len(r.tallies)
	if n == 0 || r.tallies[n-1].at/finestStep != second/finestStep && n < maxTallies {
		r.closeTally()
		r.tallies = append(r.tallies, tally{at: second})
		if n >= maxTallies/8 || r.cells >= maxCells/4 {
			wake.Signal(r.crowded)
		}
	}

	passed := second - r.second
	if passed > longestPause || passed < -longestPause {
		passed = 1
	}
	if passed > 0 {
		r.tallies[len(r.tallies)-1].seconds += uint64(passed)
		r.second = second
	}
}

func (r *recorder) closeTally() {
	if n := len(r.tallies); n > 0 {
		for _, c := range r.tallies[n-1].cells {
			c.of.open[c.from] = nil
		}
	}
}

// Pushed implements queue.Observer.
func (r *recorder) Pushed(job queue.Observed) {
	q, n := r.figuresOf(job)
	q.pushed++
	n.pushed++
}

// Started implements queue.Observer.
func (r *recorder) Started(job queue.Observed, waited int64, place uint64) {
	if place != 0 {
		readyAt, known := r.timeline.when(place)
		if !known {
			return
		}
		waited = min(waited, r.now-readyAt)
	}

	q, n := r.figuresOf(job)
	q.wait.add(waited)
	n.wait.add(waited)
}

// Ended implements queue.Observer.
func (r *recorder) Ended(job queue.Observed, how queue.Outcome, ran int64) {
	q, n := r.figuresOf(job)
	if how == queue.Postponed { // it was no attempt, so its time says nothing about the job
		q.postponed++
		n.postponed++
		return
	}
	if how != queue.Interrupted && ran != queue.UnknownTime { // its time includes how long the node was gone
		q.run.add(ran)
		n.run.add(ran)
		n.ran += uint64(max(ran, 0))
	}

	switch how {
	case queue.Acked:
		q.done++
		n.done++
	case queue.Failed, queue.Stopped: // Failed counts the first
	default:
		q.released++
		n.released++
	}
}

// Failed implements queue.Observer.
func (r *recorder) Failed(job queue.Observed) {
	q, n := r.figuresOf(job)
	q.failed++
	n.failed++
}

// figuresOf returns where an event is counted: for its queue, and for its name.
func (r *recorder) figuresOf(job queue.Observed) (q, n *figures) {
	if queue.IsBench(job.Queue) { // its jobs would dwarf the application's
		return &r.ignored, &r.ignored
	}

	from := sourceOf(job)
	q = r.figuresIn(&r.places[ofQueue], Subject{Queue: job.Queue}, from)
	if from == fromPogod {
		return q, &r.ignored
	}
	return q, r.figuresIn(&r.places[ofName], nameOf(job.Queue, job.Name), from)
}

func (r *recorder) figuresIn(p *places, of Subject, from source) *figures {
	s := p.find(of)
	s.score++
	if s.open[from] == nil && r.cells >= maxCells {
		s = &p.other
	}
	if s.open[from] == nil {
		s.open[from] = r.openCell(s, from)
	}
	return &s.open[from].figures
}

func (r *recorder) openCell(s *series, from source) (c *cell) {
	if n := len(r.spare); n > 0 {
		c, r.spare = r.spare[n-1], r.spare[:n-1]
	} else {
		c = &cell{}
	}

	c.of, c.from = s, from
	t := &r.tallies[len(r.tallies)-1]
	t.cells = append(t.cells, c)
	r.cells++
	return c
}

// take removes the tallies. mu is held.
func (r *recorder) take() (tallies []tally) {
	r.closeTally()
	tallies, r.tallies, r.cells = r.tallies, nil, 0
	return tallies
}

// reuse takes back the cells of tallies that nobody needs any more.
func (r *recorder) reuse(tallies []tally) {
	var empty []*cell
	for _, t := range tallies {
		for _, c := range t.cells[:min(len(t.cells), keptCells-len(empty))] {
			*c = cell{}
			empty = append(empty, c)
		}
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	r.spare = append(r.spare, empty[:min(len(empty), keptCells-len(r.spare))]...)
}
