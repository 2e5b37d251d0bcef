// Package bench measures a running node over its link, as PHP calls it, and says what limits the result.
//
// The load is closed: each caller waits for an answer before it calls again. The members measure their own disks and
// processors, and the verdict is a function of those figures (verdict.go).
package bench

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"pogod/server/api"
)

const (
	// answerWithin is how long the last calls of a measurement may take.
	answerWithin = 30 * time.Second
	// lastCallWithin is that time after an interrupt. A push that is cut off might create the removed queue again.
	lastCallWithin = 2 * time.Second
)

var errSilent = fmt.Errorf("the node has not answered or delivered for %s", answerWithin)

// Config describes a run. All fields are required.
type Config struct {
	api.BenchQueue
	For     time.Duration // of each measurement
	Callers int           // at most api.MaxBenchJobs
	Size    int           // of a payload, in bytes; Callers of them fit into api.MaxBenchBytes
	// Nodes returns the members, with reports that were made during the call.
	Nodes func(context.Context) ([]api.NodeView, error)
}

// Result is what a run has measured.
type Result struct {
	Callers      int   `json:"callers"`
	PayloadBytes int   `json:"payload_bytes"`
	Pushes       Load  `json:"pushes"`
	Cycles       Load  `json:"cycles"`     // a push, a reserve and an ack each
	ToHandler    Times `json:"to_handler"` // from a push to a caller that waits for it, one job at a time
}

// Load is a measurement in which all callers work as fast as they can.
type Load struct {
	Times
	Seconds   float64  `json:"seconds"`
	PerSecond float64  `json:"per_second"`
	Verdict   Verdict  `json:"verdict"`
	Members   []Member `json:"members"`
}

// Run is one run.
type Run struct {
	cfg     Config
	callers []*caller // at least two
	trips   roundTrips
	current atomic.Pointer[measurement]
}

// measurement is one of the three parts of a run.
type measurement struct {
	title string
	step  func(context.Context, *caller) (time.Duration, error)
	times histogram
	spent atomic.Int64 // nanoseconds under load
}

// New returns a run that has not begun.
func New(cfg Config) *Run { return &Run{cfg: cfg, trips: roundTrips{}} }

// Progress describes how far Measure is, in one line. Any goroutine may call it.
func (r *Run) Progress() string {
	m := r.current.Load()
	if m == nil {
		return "connecting"
	}
	t, done := m.times.summary(), min(ratio(float64(m.spent.Load()), float64(r.cfg.For)), 1)
	return fmt.Sprintf("%s  %3.0f%%  %d jobs, median %.2f ms", m.title, 100*done, t.Count, t.MedianMS)
}

// Measure runs the three measurements, and ends at the first call that fails. It may leave jobs in the queue.
func (r *Run) Measure(ctx context.Context) (_ *Result, err error) {
	defer r.close()
	if err := r.connect(ctx); err != nil {
		return nil, err
	}
	res := &Result{Callers: r.cfg.Callers, PayloadBytes: r.cfg.Size}

	// This comes first, while the node has no work left from the others.
	handler := &measurement{title: "1/3 push to handler", step: r.callers[1].receive}
	if err := r.round(ctx, handler, r.callers[:1], 0); err != nil {
		return nil, err
	}
	res.ToHandler = handler.times.summary()

	room := min(api.MaxBenchJobs, api.MaxBenchBytes/r.cfg.Size)
	if res.Pushes, err = r.load(ctx, &measurement{title: "2/3 pushes", step: push}, room); err != nil {
		return nil, err
	}
	if res.Cycles, err = r.load(ctx, &measurement{title: "3/3 cycles", step: cycle}, 0); err != nil {
		return nil, err
	}

	res.Pushes.Verdict = judge(res.Pushes.MedianMS, res.Pushes.Members)
	res.Cycles.Verdict = judge(res.Cycles.MedianMS/callsInCycle, res.Cycles.Members)
	return res, nil
}

func (r *Run) connect(ctx context.Context) error {
	payload := strings.Repeat("x", r.cfg.Size)
	for range max(r.cfg.Callers, 2) {
		c, err := dial(ctx, r.cfg.BenchQueue, payload)
		if err != nil {
			return err
		}
		r.callers = append(r.callers, c)
	}
	return r.within(ctx, 0, r.callers[0].findQueue)
}

func (r *Run) close() {
	for _, c := range r.callers {
		c.link.Close()
	}
}

// load runs rounds of at most room steps until the time is spent. Between them it empties the queue, off the clock.
func (r *Run) load(ctx context.Context, m *measurement, room int) (Load, error) {
	var used tally
	for time.Duration(m.spent.Load()) < r.cfg.For {
		before, err := r.cfg.Nodes(ctx)
		if err != nil {
			return Load{}, err
		}
		if err := r.round(ctx, m, r.callers[:r.cfg.Callers], room); err != nil {
			return Load{}, err
		}
		after, err := r.cfg.Nodes(ctx)
		if err != nil {
			return Load{}, err
		}

		r.trips.note(before)
		used.add(before, after)
		if err := r.within(ctx, 0, r.callers[0].clear); err != nil {
			return Load{}, err
		}
	}

	l := Load{Times: m.times.summary(), Seconds: time.Duration(m.spent.Load()).Seconds()}
	l.PerSecond, l.Members = float64(l.Count)/l.Seconds, used.members(r.trips)
	return l, nil
}

// round has the callers repeat a step until the time is spent, or room steps are done; 0 means no limit.
func (r *Run) round(ctx context.Context, m *measurement, callers []*caller, room int) error {
	r.current.Store(m)
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	spent := time.Duration(m.spent.Load())
	began := time.Now().Add(-spent)
	var steps atomic.Int64
	repeat := func(c *caller) {
		for ctx.Err() == nil && (room == 0 || steps.Add(1) <= int64(room)) {
			took, err := m.step(ctx, c)
			if err != nil {
				fail(err)
				return
			}

			m.times.add(took)
			spent := time.Since(began)
			if m.spent.Store(int64(spent)); spent >= r.cfg.For {
				return
			}
		}
	}

	return r.within(ctx, r.cfg.For-spent, func() error {
		var all sync.WaitGroup
		for _, c := range callers {
			all.Go(func() { repeat(c) }) // ended by the time, or by within
		}
		all.Wait()
		m.spent.Store(int64(time.Since(began)))
		return nil
	})
}

// within runs calls that should take so long. If they hang or ctx ends, it closes the connections to end them.
func (r *Run) within(ctx context.Context, expected time.Duration, calls func() error) error {
	ctx, cancel := context.WithTimeoutCause(ctx, expected+answerWithin, errSilent)
	defer cancel()
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(lastCallWithin, r.close) })
	defer stop()

	err := calls()
	return cmp.Or(context.Cause(ctx), err)
}
