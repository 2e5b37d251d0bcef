package workers

import (
	"context"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/workers/hosts"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// patience bounds a wait for a signal in a test that fails.
const patience = 20 * time.Second

// spyClock is a clock.Spy that fails the test.
type spyClock struct{ *clock.Spy }

// clockStart is the time of a new spyClock, in unix milliseconds.
const clockStart = 1_763_849_472_123

func newSpyClock() *spyClock {
	return &spyClock{clock.NewSpy(time.UnixMilli(clockStart))}
}

// await waits until a timer of d was set.
func (c *spyClock) await(t testing.TB, d time.Duration) {
	t.Helper()
	if !c.Await(d, patience) {
		t.Fatalf("no timer of %s was set", d)
	}
}

// end is one call of Attempts.End.
type end struct {
	d      queue.Delivery
	cause  command.Cause
	reason string
}

// interrupt is one call of Processes.Interrupt.
type interrupt struct {
	pid   int
	lease uint64
}

// fakeState stands for everything below Runners: the reservations of session 7, the
// attempts' settlement, the leader and the hosts.
type fakeState struct {
	freshness proposer.Freshness
	needs     uint64 // what is seen is fresh from this entry on
	mu        sync.Mutex
	changed   chan struct{} // closed and made anew at every change
	slow      bool          // what is given back is not applied
	reopens   bool          // the next session opens once a reservation was read
	outage    bool          // End and GiveBack fail
	refused   int           // how often they did
	session   uint64
	applied   uint64
	lease     uint64
	held      []queue.Delivery
	watchers  []chan struct{}
	opened    chan struct{}

	commit sync.Mutex // held while the data file is committed: Reserved waits

	paused     atomic.Bool                // all queues are
	pausesName atomic.Bool                // all queues have paused pausedName
	grouped    atomic.Bool                // all queues have groups
	overtaken  atomic.Bool                // all deliveries are
	gate       atomic.Pointer[queue.Gate] // of all queues
	posted     []posted
	onTheirWay []queue.Delivery // CatchUp reserves them

	running    map[uint64]bool   // begun, not ended
	before     map[uint64]func() // by lease: what Begin was given
	settled    map[uint64]bool
	settling   map[uint64]bool
	ends       []end
	gaveBack   []queue.Delivery
	untied     []untied
	credits    leader.Credits
	interrupts []interrupt
	how        map[int]hosts.Exit     // by pid: how that host ended
	ready      map[string]uint64      // by queue
	killed     []int                  // process ids
	left       []uint64               // the leases that End does not release
	foreign    bool                   // the runners are no host's
	onCredits  func(c leader.Credits) // under mu
	onEnd      func(d queue.Delivery) // under mu
	asked      chan struct{}          // a signal when Ended is called; nil: none
	hold       chan struct{}          // Ended waits for it; nil: it does not
}

func newFakeState() *fakeState {
	return &fakeState{
		changed: make(chan struct{}), session: 7, applied: 10, lease: 100, opened: make(chan struct{}, 1),
		running: map[uint64]bool{}, before: map[uint64]func(){},
		settled: map[uint64]bool{}, settling: map[uint64]bool{}, how: map[int]hosts.Exit{},
		ready: map[string]uint64{},
	}
}

// change calls f and tells everybody; mu is not held.
func (s *fakeState) change(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
	s.tell()
}

func (s *fakeState) tell() {
	close(s.changed)
	s.changed = make(chan struct{})
}

// apply is change, as an entry.
func (s *fakeState) apply(f func()) {
	s.change(func() {
		f()
		s.applyLocked()
	})
}

func (s *fakeState) applyLocked() {
	s.applied++
	for _, w := range s.watchers {
		select {
		case w <- struct{}{}:
		default:
		}
	}
}

// await waits until ok, which is called under mu.
func (s *fakeState) await(t testing.TB, what string, ok func() bool) {
	t.Helper()
	late := time.After(patience)
	for {
		s.mu.Lock()
		done, changed := ok(), s.changed
		s.mu.Unlock()
		if done {
			return
		}
		select {
		case <-changed:
		case <-late:
			t.Fatalf("timed out: %s", what)
		}
	}
}

// reserve reserves a job as an entry and returns its delivery.
func (s *fakeState) reserve(d queue.Delivery) queue.Delivery {
	s.apply(func() { d = s.reserveLocked(d) })
	return d
}

func (s *fakeState) reserveLocked(d queue.Delivery) queue.Delivery {
	s.lease++
	d.Lease = s.lease
	if d.Job == (command.JobID{}) {
		d.Job = command.JobID{Millis: 1763849472123, Seq: d.Lease - 50}
	}
	d.Attempts++
	s.held = append(s.held, d)
	return d
}

func (s *fakeState) dropLocked(lease uint64) {
	s.held = slices.DeleteFunc(s.held, func(d queue.Delivery) bool { return d.Lease == lease })
}

// settle is what a handler's ack does.
func (s *fakeState) settle(lease uint64) {
	s.apply(func() {
		s.settled[lease] = true
		s.dropLocked(lease)
	})
}

// PayloadOf makes up a shelved payload.
func (s *fakeState) PayloadOf(_ context.Context, d *queue.Delivery) (string, error) {
	return string(d.Payload) + strings.Repeat("s", d.Shelved), nil
}

func (s *fakeState) Reserved(buf []queue.Delivery, session uint64) ([]queue.Delivery, uint64) {
	s.commit.Lock()
	defer s.commit.Unlock()
	s.mu.Lock()
	defer s.mu.Unlock()
	if session == s.session {
		buf = append(buf, s.held...)
	}
	if s.reopens && len(buf) > 0 {
		s.session, s.held = s.session+1, nil
		s.tell()
	}
	return buf, s.applied
}

func (s *fakeState) Applied() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.applied
}

func (s *fakeState) Watch() <-chan struct{} {
	c := make(chan struct{}, 1)
	s.change(func() { s.watchers = append(s.watchers, c) })
	return c
}

func (s *fakeState) Session() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.session
}

func (s *fakeState) Confirmed() <-chan struct{} { return s.opened }

func (s *fakeState) Freshness(session, applied uint64) proposer.Freshness {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case session == 0 || session != s.session:
		return proposer.Overdue
	case applied < s.needs:
		return proposer.Stale
	}
	return s.freshness
}

func (s *fakeState) Begin(d *queue.Delivery, settling func()) {
	s.change(func() { s.running[d.Lease], s.before[d.Lease] = true, settling })
}

func (s *fakeState) Settling(lease uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.settling[lease] || s.settled[lease]
}

func (s *fakeState) End(
	_ context.Context, d *queue.Delivery, cause command.Cause, reason string,
) (released bool, err error) {
	if err := s.owe(func(ctx context.Context) (bool, error) { return s.End(ctx, d, cause, reason) }); err != nil {
		return false, err
	}
	s.apply(func() {
		delete(s.running, d.Lease)
		if released = !s.settled[d.Lease] && !slices.Contains(s.left, d.Lease); released {
			s.ends = append(s.ends, end{*d, cause, reason})
			s.dropLocked(d.Lease)
			if s.onEnd != nil {
				s.onEnd(*d)
			}
		}
	})
	return released, nil
}

func (s *fakeState) Leave(lease uint64) { s.change(func() { s.left = append(s.left, lease) }) }

// owe fails during an outage.
func (s *fakeState) owe(again func(context.Context) (bool, error)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.outage {
		return nil
	}
	s.refused++
	s.tell()
	return &client.OwedError{Err: command.ErrNotTaken, Again: again}
}

func (s *fakeState) GiveBack(_ context.Context, d *queue.Delivery) error {
	if err := s.owe(func(ctx context.Context) (bool, error) { return true, s.GiveBack(ctx, d) }); err != nil {
		return err
	}
	s.apply(func() {
		s.gaveBack = append(s.gaveBack, *d)
		if !s.slow {
			s.dropLocked(d.Lease)
		}
	})
	return nil
}

func (s *fakeState) SetCredits(c leader.Credits) {
	s.change(func() {
		s.credits = c
		if s.onCredits != nil {
			s.onCredits(c)
		}
	})
}

func (s *fakeState) Interrupt(pid int, lease uint64) {
	s.change(func() { s.interrupts = append(s.interrupts, interrupt{pid, lease}) })
}

func (s *fakeState) TimeOut(pid int, lease uint64) { s.Interrupt(pid, lease) }

func (s *fakeState) Ready(queue string) uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.ready[queue]
}

// Waiting has the order of the names.
func (s *fakeState) Waiting(prefix string) iter.Seq[string] {
	s.mu.Lock()
	defer s.mu.Unlock()
	isOther := func(name string) bool { return !strings.HasPrefix(name, prefix) || s.ready[name] == 0 }
	return slices.Values(slices.DeleteFunc(slices.Sorted(maps.Keys(s.ready)), isOther))
}

func isParked(queue string) bool { return strings.HasSuffix(queue, "parked") }

const pausedName = "Wild"

func (s *fakeState) PausedNames(string) []string {
	if s.pausesName.Load() {
		return []string{pausedName}
	}
	return nil
}

func (s *fakeState) Paused(queue string) bool { return queue == "paused" || s.paused.Load() }

func (s *fakeState) Gate(string) *queue.Gate { return s.gate.Load() }

func (s *fakeState) HasGroups(string) bool { return s.grouped.Load() }

func (s *fakeState) IsOvertaken(*queue.Delivery) bool { return s.overtaken.Load() }

func (s *fakeState) Now() int64 { return 0 }

// posted is one call of AckAsync.
type posted struct {
	when   command.Urgency
	commit func()
}

func (s *fakeState) AckAsync(d *queue.Delivery, when command.Urgency, done func(error)) {
	s.change(func() {
		s.settled[d.Lease] = true
		s.posted = append(s.posted, posted{when, func() { s.settle(d.Lease); done(nil) }})
	})
}

func (s *fakeState) CatchUp(context.Context) error {
	s.apply(func() {
		for _, d := range s.onTheirWay {
			s.reserveLocked(d)
		}
	})
	return nil
}

func (s *fakeState) Kill(pid int, _ string) bool {
	s.change(func() { s.killed = append(s.killed, pid) })
	return !s.foreign
}

func (s *fakeState) Ended(pid int) (hosts.Exit, bool) {
	if s.asked != nil {
		s.asked <- struct{}{}
	}
	if s.hold != nil {
		<-s.hold
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	e, ok := s.how[pid]
	return e, ok
}

// seen is what the fake was told so far.
type seen struct {
	ends       []end
	gaveBack   []queue.Delivery
	interrupts []interrupt
	credits    leader.Credits
	running    int
	applied    uint64
	killed     []int
}

func (s *fakeState) seen() seen {
	s.mu.Lock()
	defer s.mu.Unlock()
	return seen{
		slices.Clone(s.ends), slices.Clone(s.gaveBack), slices.Clone(s.interrupts),
		s.credits, len(s.running), s.applied, slices.Clone(s.killed),
	}
}

// free returns what was counted for a worker last, -1 for nothing; mu is held.
func (s *fakeState) free(worker string) int {
	for _, p := range s.credits.Workers {
		if p.Name == worker {
			return p.Free
		}
	}
	return -1
}

func (s *fakeState) Starting(int) bool { return false }

func (s *fakeState) Surplus(int) bool { return false }

func (s *fakeState) GenerationOf(pid int) uint64 { return uint64(pid / hostsInAGeneration) }

func (s *fakeState) IsHost(int) bool { return !s.foreign }

func (s *fakeState) Touch(context.Context, string, string, time.Duration) error { return nil }
