package search

import (
	"cmp"
	"context"
	"slices"
	"time"

	"pogod/internal/clock"
	"pogod/internal/cut"
	"pogod/queue"
)

// Marker shows this node's state together with its Mark.
type Marker interface {
	// Marked calls f under the state machine's lock. f must be quick, and must keep no references.
	Marked(f func(s *queue.Reader, now queue.Mark)) error
}

// Searcher finds, counts and changes the jobs of all queues. Each call does one slice of the work, and says where the
// next goes on. So no read transaction stays open for long, and whoever stops asking has stopped the search. Its
// methods wait for this node's own writes. They fail with ErrUnknownQueue, or when the node does not catch up.
type Searcher struct {
	backend Backend
	marker  Marker
	clock   clock.Clock
	tally   *tally
}

// Backend reads and changes jobs. *client.Client implements it.
type Backend interface {
	Replica
	Changer
}

// NewSearcher returns a Searcher of the state that b shows.
func NewSearcher(b Backend, m Marker, clk clock.Clock) *Searcher {
	return &Searcher{backend: b, marker: m, clock: clk, tally: &tally{replica: b, marker: m, clock: clk}}
}

// Progress says how far a call has come.
type Progress struct {
	Scanned     uint64     // jobs that this call has read
	LeftOut     uint64     // those of them that match, but not as Query.Narrow demands
	DeadLetters uint64     // those of them that would match, if the query were not Without them
	Total       uint64     // jobs in the query's queues and states
	Queues      int        // how many queues have some of them
	Until       queue.Mark // when the search began
	Next        *Cursor    // nil: the search is over
}

// Found is a job with what its queue adds. Its payload is cut to 4 KiB, and the rest counts as Omitted. Its History
// has only the times and the outcome of the last attempt.
type Found struct {
	*queue.Job
	Queue       string
	MaxAttempts uint64 // its own, or else its queue's; 0: unlimited
}

const foundPayload = 4 << 10

// Search returns up to limit jobs, in the order of List unless q.Newest is set. from is nil at the beginning. A page
// may be short, or empty, although more follow.
func (s *Searcher) Search(ctx context.Context, q Query, from *Cursor, limit int) (jobs []Found, p Progress, err error) {
	sl, err := s.begin(ctx, q, from)
	if err != nil {
		return nil, p, err
	}
	if err := sl.followTrail(); err != nil {
		return nil, p, err
	}

	err = sl.run(func(in *queue.Summary, r queue.Record) bool {
		if len(jobs) == limit {
			return false
		}
		j := *r.Job
		kept := cut.First(j.Payload, foundPayload)
		j.Omitted += uint64(len(j.Payload) - len(kept))
		j.Payload = slices.Clone(kept)
		j.History, j.Output = lastAttempt(r.History), ""
		jobs = append(jobs, Found{&j, in.Name, j.AttemptLimit(in.MaxAttempts)})
		return true
	})
	return jobs, sl.Progress, cmp.Or(err, s.explain(jobs))
}

func lastAttempt(history []queue.Attempt) []queue.Attempt {
	if len(history) == 0 {
		return nil
	}
	last := history[len(history)-1]
	return []queue.Attempt{{StartedAt: last.StartedAt, EndedAt: last.EndedAt, Outcome: last.Outcome}}
}

// explain sets WaitsFor in the ready ones, and the relatives of those that have any.
func (s *Searcher) explain(found []Found) (err error) {
	byQueue := map[string][]*queue.Job{}
	for _, f := range found {
		if f.State == queue.IsReady || hasRelatives(f.Job) {
			byQueue[f.Queue] = append(byQueue[f.Queue], f.Job)
		}
	}
	for name, jobs := range byQueue {
		err = cmp.Or(err, explain(s.backend, name, jobs))
	}
	return err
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

	err = sl.runCovered(func(string, queue.Record) { n++ })
	return n, sl.Progress, err
}

// await waits for this node's own writes, and checks that a queue exists. "" stands for all queues.
func (s *Searcher) await(ctx context.Context, name string) error {
	if err := s.backend.AwaitOwnWrites(ctx); err != nil {
		return err
	}
	if _, known := s.backend.Queues().Number(name); name != "" && !known {
		return s.backend.Queues().Unknown(name)
	}
	return nil
}

// begin starts a slice. from is nil at the beginning of a search.
func (s *Searcher) begin(ctx context.Context, q Query, from *Cursor) (*slice, error) {
	if err := s.await(ctx, q.Queue); err != nil {
		return nil, err
	}

	sl := &slice{
		ctx: ctx, replica: s.backend, marker: s.marker, clock: s.clock, query: q, matches: q.matcher(), lasts: sliceTime,
		narrow: q.narrowPhrase(),
	}
	err := s.marker.Marked(func(state *queue.Reader, now queue.Mark) {
		sl.at, sl.now = Cursor{State: q.states()[0], Until: now, Newest: q.Newest}, now.Time
		sl.counter = now.Counter
		sl.chooseQueues(state)
	})
	if from != nil {
		sl.at = *from
		sl.lasts = min(max(time.Duration(len(sl.queues))*slicePerQueue, sliceTime), longestSlice)
	}
	sl.Until, sl.Queues = sl.at.Until, len(sl.queues)
	return sl, err
}
