package workers

import (
	"log/slog"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
	"pogod/workers/ahead"
	"pogod/workers/attempts"
	"pogod/workers/owed"
	"pogod/workers/polls"
)

// newMatcher returns a matcher whose worker "mail" has one runner, which waits.
func newMatcher(t *testing.T) (*matcher, *runner) {
	state, log := newFakeState(), slog.New(slog.DiscardHandler)
	now := clock.NewFake(time.UnixMilli(1_000_000))
	roster := newRoster(Worker{Name: "mail", Queues: []string{"q"}})
	m := &matcher{
		polls: polls.New(),
		state: state, session: state, clock: now, roster: roster,
		loops: new(newLoops(roster, state)), reservers: new(newReservers()), programs: &programs{roster: roster},
		pending: ahead.New(ahead.Config{
			Queues: state, WorksAhead: roster.worksAhead, KeepsPriorities: comebacks{}.worksAhead,
		}),
		attempts: attempts.New(attempts.Config{Queue: state, Clock: now, Log: log}),
		owed:     owed.New(owed.Config{Queue: state, Clock: now, Log: log}),
	}
	t.Cleanup(m.owed.Close)

	r := m.loops.beginCall(connOf(1), "mail", nil)
	m.loops.letWait(r)
	return m, r
}

// matchLeases matches jobs of "mail" with these leases.
func matchLeases(m *matcher, freshness proposer.Freshness, leases ...uint64) plan {
	var reserved []queue.Delivery
	for _, lease := range leases {
		reserved = append(reserved, queue.Delivery{Queue: "q", Worker: "mail", Lease: lease})
	}
	return m.match(reserved, observation{session: 7, freshness: freshness}, m.clock.Now())
}

func TestARunnerIsCountedOnceAtEveryStep(t *testing.T) {
	t.Parallel()
	m, r := newMatcher(t)
	wantFree := func(step string, want int) {
		t.Helper()
		if free := m.credits(m.clock.Now()).Workers[0].Free; free != want {
			t.Fatalf("%s: %d are free, want %d", step, free, want)
		}
	}

	wantFree("before the first look at the state", 0)
	matchLeases(m, proposer.Fresh)
	wantFree("it waits", 1)

	r.quick = true
	first := matchLeases(m, proposer.Fresh, 1).start[0]
	wantFree("it runs", 0)
	m.beginSettling(first, m.clock.Now())
	wantFree("it settles", 1)
	matchLeases(m, proposer.Fresh, 1, 2)
	wantFree("its next job is pending", 0)

	m.end(first, attempts.End{Cause: command.Unsettled})
	m.loops.letWait(r)
	wantFree("it is back", 0)
	if second := m.startPending(r); second == nil || second.Delivery.Lease != 2 {
		t.Fatalf("it starts %+v", second)
	}
	wantFree("it runs the next", 0)
}

func TestAJobStartsOnlyInAFreshSessionAndOnlyOnce(t *testing.T) {
	t.Parallel()
	m, r := newMatcher(t)
	if todo := matchLeases(m, proposer.Stale, 1); len(todo.start)+len(todo.late) != 0 || m.startPending(r) != nil {
		t.Fatalf("in a stale session: %+v", todo)
	}

	a := matchLeases(m, proposer.Fresh, 1).start[0]
	m.end(a, attempts.End{Cause: command.Broke})
	m.loops.letWait(r)
	if todo := matchLeases(m, proposer.Fresh, 1); len(todo.start)+len(todo.late) != 0 {
		t.Errorf("while its release is on its way: %+v", todo)
	}
}

func TestAKeptJobEndsWithoutFreeingItsRunnerAgain(t *testing.T) {
	t.Parallel()
	m, r := newMatcher(t)
	kept := matchLeases(m, proposer.Fresh, 1).start[0]
	r.kept, r.keeps = newReserver(), true
	m.setAside(r)
	m.loops.letWait(r)
	next := matchLeases(m, proposer.Fresh, 1, 2).start[0]
	if m.reservers.holding.jobs != 1 || r.keeps {
		t.Fatalf("%+v are held, and it keeps the next too: %v", m.reservers.holding, r.keeps)
	}

	m.end(kept, attempts.End{Cause: command.TimedOut})
	if r.running != next || len(r.kept.held) != 0 || m.reservers.holding.jobs != 0 {
		t.Errorf("it runs %+v, and holds %+v", r.running, r.kept.held)
	}
}
