package queue

import (
	"cmp"
	"context"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/storage"
)

// Marker shows this node's state together with its Mark.
type Marker interface {
	// Marked calls f under the state machine's lock. f must be quick, and must keep no references.
	Marked(f func(s *State, now Mark)) error
}

// Searcher finds, counts and changes the jobs of all queues. Each call does one slice of the work, and says where the
// next goes on. So no view stays open for long, and whoever stops asking has stopped the search. Its methods wait for
// this node's own writes. They fail with ErrUnknownQueue, or when the node does not catch up.
type Searcher struct {
	client *Client
	marker Marker
	clock  clock.Clock
	tally  tally
}

// NewSearcher returns a Searcher over the state that c reads.
func NewSearcher(c *Client, m Marker, clk clock.Clock) *Searcher {
	return &Searcher{client: c, marker: m, clock: clk}
}

// sliceTime is how long one call reads jobs, after it has found its place in each queue.
const sliceTime = 35 * time.Millisecond

// Among many queues, finding the place would take half of a long search. So calls after the first read for longer.
const (
	slicePerQueue = 35 * time.Microsecond
	longestSlice  = 100 * time.Millisecond
)

// Progress says how far a call has come.
type Progress struct {
	Scanned uint64  // jobs that this call has read
	Total   uint64  // jobs in the query's queues and states
	Queues  int     // how many queues have some of them
	Until   Mark    // when the search began
	Next    *Cursor // nil: the search is over
}

// Found is a job with what its queue adds. Its payload is cut to 4 KiB, and the rest counts as Omitted.
type Found struct {
	*Job
	Queue       string
	MaxAttempts uint64 // its own, or else its queue's; 0: unlimited
}

const foundPayload = 4 << 10

// Search returns up to limit jobs, in the order of List. from is nil at the beginning. A page may be short, or empty,
// although more follow.
func (s *Searcher) Search(ctx context.Context, q Query, from *Cursor, limit int) (jobs []Found, p Progress, err error) {
	sl, err := s.begin(ctx, q, from)
	if err != nil {
		return nil, p, err
	}

	err = sl.run(func(in *queueInfo, r record) bool {
		if len(jobs) == limit {
			return false
		}
		j := *r.Job
		kept := firstBytes(j.Payload, foundPayload)
		j.Payload, j.Omitted = slices.Clone(kept), j.Omitted+uint64(len(j.Payload)-len(kept))
		j.History, j.Output = nil, ""
		jobs = append(jobs, Found{&j, in.name, j.limit(j.Options().MaxAttempts, in.maxAttempts)})
		return true
	})
	return jobs, sl.Progress, cmp.Or(err, s.client.explainFound(jobs))
}

// Count returns how many jobs of one slice match. It leaves out those that entered their state after the first slice.
// A query for nothing but a queue and states reads no job.
func (s *Searcher) Count(ctx context.Context, q Query, from *Cursor) (n uint64, p Progress, err error) {
	sl, err := s.begin(ctx, q, from)
	if err != nil {
		return 0, p, err
	}
	if from == nil && q.takesAll() {
		sl.Scanned = sl.Total
		return sl.Total, sl.Progress, nil
	}

	err = sl.run(func(_ *queueInfo, r record) bool {
		if sl.Until.covers(r, sl.now) {
			n++
		}
		return true
	})
	return n, sl.Progress, err
}

// queueInfo is what a search needs of a queue once the state's lock is released.
type queueInfo struct {
	id          uint32
	name        string
	gauges      Gauges
	maxAttempts uint64
	lastFailed  uint64
}

func (q *queueState) info() queueInfo {
	return queueInfo{q.id, q.name, q.gauges, q.def.MaxAttempts, q.lastFailed}
}

// visitor is given a job that matches, and must keep no reference to it. If it returns false, the slice ends before
// that job.
type visitor func(in *queueInfo, r record) (taken bool)

// slice is one call's part of a search.
type slice struct {
	Progress
	*Searcher
	query       Query
	matches     func(*Job) bool
	queues      []queueInfo // those with candidates
	oldestFirst bool        // also among failed and completed jobs

	now   int64 // cluster time at its beginning
	at    Cursor
	lasts time.Duration
	end   time.Duration // on the clock; 0 until a job was read
}

func (s *Searcher) begin(ctx context.Context, q Query, from *Cursor) (*slice, error) {
	if err := s.client.ownWrites(ctx); err != nil {
		return nil, err
	}
	if _, known := s.client.reader.Queues().Number(q.Queue); q.Queue != "" && !known {
		return nil, Unknown(q.Queue)
	}

	sl := &slice{Searcher: s, query: q, matches: q.matcher(), lasts: sliceTime}
	err := s.marker.Marked(func(state *State, now Mark) {
		sl.at, sl.now = Cursor{State: q.states()[0], Until: now}, now.Time
		sl.chooseQueues(state)
	})
	if from != nil {
		sl.at = *from
		sl.lasts = min(max(time.Duration(len(sl.queues))*slicePerQueue, sliceTime), longestSlice)
	}
	sl.Until, sl.Queues = sl.at.Until, len(sl.queues)
	return sl, err
}

// chooseQueues notes the queues that have candidates. It runs under the state's lock.
func (sl *slice) chooseQueues(s *State) {
	for _, q := range s.queues.all {
		if named := sl.query.Queue; q.name != named && (named != "" || (holdsRuns(q.name) && !sl.query.hasID())) {
			continue
		}

		before := sl.Total
		for _, state := range sl.query.states() {
			sl.Total += *q.gauges.of(state)
		}
		if sl.Total > before {
			sl.queues = append(sl.queues, q.info())
		}
	}
}

// run visits the jobs that match, until the slice is over. It sets Next if there may be more.
func (sl *slice) run(visit visitor) error {
	if len(sl.queues) == 0 {
		return nil
	}
	if sl.query.hasID() {
		return sl.lookUp(visit)
	}

	states := sl.query.states()
	began := sl.clock.Mono()
	walked := false
	for _, state := range states[max(slices.Index(states, sl.at.State), 0):] {
		if !slices.ContainsFunc(sl.queues, func(q queueInfo) bool { return *q.gauges.of(state) > 0 }) {
			continue
		}
		if state != sl.at.State {
			sl.at.State, sl.at.After = state, Position{}
		}

		// Finding its place in thousands of queues takes time, even if it leads to no job.
		if walked && sl.clock.Mono()-began >= sliceTime {
			sl.Next = &sl.at
			return nil
		}
		walked = true

		walk := sl.walkStored
		if state == IsReserved {
			walk = sl.walkReserved
		}
		if err := walk(visit); err != nil || sl.Next != nil {
			return err
		}
	}
	return nil
}

// step tests one job, and reports whether the slice goes on. Each slice takes at least one step.
func (sl *slice) step(in *queueInfo, r record, visit visitor) bool {
	now := sl.clock.Mono()
	if sl.end == 0 {
		sl.end = now + sl.lasts
	}
	if now >= sl.end || (sl.matches(r.Job) && !visit(in, r)) {
		sl.Next = &sl.at
		return false
	}

	sl.Scanned++
	sl.at.After = r.position()
	return true
}

func (sl *slice) walkStored(visit visitor) error {
	state := sl.at.State
	return sl.client.reader.View(func(tx *storage.Tx) error {
		w := walker{state: state, tag: sl.query.Tag, backwards: state.ended() && !sl.oldestFirst}
		all, err := openLanes(tx, sl.queues, w, sl.at.After)
		for ; err == nil && len(all) > 0; err = all.next() {
			r, err := all[0].record()
			if err != nil || !sl.step(all[0].queue, r, visit) {
				return err
			}
			r.recycle()
		}
		return err
	})
}

func (sl *slice) walkReserved(visit visitor) error {
	var jobs []*Job
	err := sl.marker.Marked(func(s *State, _ Mark) {
		for _, j := range s.reserved {
			if j.Lease > sl.at.After.Place && sl.queueOf(j) != nil {
				jobs = append(jobs, j.detached())
			}
		}
	})

	slices.SortFunc(jobs, byLease)
	for _, j := range jobs {
		if !sl.step(sl.queueOf(j), record{Job: j}, visit) {
			break
		}
	}
	return err
}

// queueOf returns the queue of a reserved job, or nil if it is not searched.
func (sl *slice) queueOf(j *Job) *queueInfo {
	byNumber := func(q queueInfo, id uint32) int { return int(q.id) - int(id) }
	if i, found := slices.BinarySearchFunc(sl.queues, j.queue.id, byNumber); found {
		return &sl.queues[i]
	}
	return nil
}

// lookUp visits the job with the query's id. Reserved jobs are in memory and the others in the file, so it tries the
// reserved ones twice: the job may be on its way in either direction.
func (sl *slice) lookUp(visit visitor) error {
	found := func(in *queueInfo, r record) {
		sl.Scanned = 1
		if slices.Contains(sl.query.states(), r.State) && sl.matches(r.Job) {
			visit(in, r)
		}
	}

	for _, look := range []func(command.JobID, func(*queueInfo, record)) error{
		sl.findReserved, sl.findStored, sl.findReserved,
	} {
		if err := look(sl.query.ID, found); err != nil || sl.Scanned > 0 {
			return err
		}
	}
	return nil
}

func (sl *slice) findReserved(id command.JobID, found func(*queueInfo, record)) error {
	var job *Job
	err := sl.marker.Marked(func(s *State, _ Mark) {
		if j := s.reserved[id.Seq]; j != nil && j.ID == id && sl.queueOf(j) != nil {
			job = j.detached()
		}
	})
	if job != nil {
		found(sl.queueOf(job), record{Job: job})
	}
	return err
}

func (sl *slice) findStored(id command.JobID, found func(*queueInfo, record)) error {
	return sl.client.reader.View(func(tx *storage.Tx) error {
		for i := range sl.queues {
			in := &sl.queues[i]
			q := queueState{id: in.id, gauges: in.gauges} // the state's own may be used only under its lock
			r, err := q.find(tx, id, recordStates...)
			if r.Job != nil {
				found(in, r)
			}
			if r.Job != nil || err != nil {
				return err
			}
		}
		return nil
	})
}
