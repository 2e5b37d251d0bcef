package workers

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
	"pogod/workers/attempts"
)

// stepped is Runners without its goroutine. A test makes each step itself, and no answer is sent.
type stepped struct {
	*Runners
	state *fakeState
	clock *clock.Fake
}

func newStepped(t *testing.T, workers ...Worker) stepped {
	s, now := newFakeState(), clock.NewFake(time.UnixMilli(clockStart))
	rs := newRunners(Config{
		Workers: workers, Reservations: s, Session: s, Attempts: s, Leader: s, Payloads: s,
		IsSetAside: isParked, Clock: now, Log: slog.New(slog.DiscardHandler),
	})
	t.Cleanup(rs.Close)
	return stepped{rs, s, now}
}

var mailWorker = Worker{Name: "mail", Queues: []string{"q"}, MaxJobs: 3}

// waitingLoop returns a new loop of mailWorker.
func (n stepped) waitingLoop(wait time.Duration) *loop {
	l := n.loopOf(&link.Conn{Peer: link.Peer{PID: 1}}, "mail")
	l.beginRequest(wait, true)
	l.request.waits = true
	return l
}

// round matches jobs with these leases, and returns how many are late.
func (n stepped) round(freshness proposer.Freshness, worker string, leases ...uint64) int {
	var reserved []queue.Delivery
	for _, lease := range leases {
		reserved = append(reserved, queue.Delivery{Queue: "q", Worker: worker, Lease: lease})
	}
	n.matcher.beginRound()
	late, _ := n.matcher.match(reserved, observation{7, n.state.Applied(), freshness}, n.clock.Now())
	n.mu.todo = nil
	return len(late)
}

func (n stepped) credits() []leader.Worker { return n.matcher.credits(n.clock.Now()).Workers }

func TestARunnerIsCountedOnceAtEveryStep(t *testing.T) {
	t.Parallel()
	n := newStepped(t, mailWorker)
	l, now := n.waitingLoop(forever), n.clock.Now()
	wantFree := func(step string, want int) {
		t.Helper()
		if free := n.credits()[0].Free; free != want {
			t.Fatalf("%s: %d are free, want %d", step, free, want)
		}
	}

	wantFree("before the first look at the state", 0)
	n.round(proposer.Fresh, "mail")
	wantFree("it waits", 1)

	l.pace.Settles(now)
	l.pace.Returns(now)
	n.round(proposer.Fresh, "mail", 1)
	wantFree("it runs", 0)
	n.settling(l.running)
	wantFree("it settles", 1)
	n.round(proposer.Fresh, "mail", 1, 2)
	wantFree("its next job is pending", 0)

	n.finish(l.running, command.Unsettled, "")
	l.request.waits = true
	wantFree("it is back", 0)
	if !n.matcher.startPending(l, "mail", now) || !l.runs(2) {
		t.Fatalf("it starts %+v", l.running)
	}
	wantFree("it runs the next", 0)
}

func TestAJobStartsOnlyInAFreshSessionAndOnlyOnce(t *testing.T) {
	t.Parallel()
	n := newStepped(t, mailWorker)
	l := n.waitingLoop(forever)
	if n.round(proposer.Stale, "mail", 1) > 0 || l.runs(1) || n.matcher.startPending(l, "mail", n.clock.Now()) {
		t.Fatal("it does not wait in a stale session")
	}

	n.round(proposer.Fresh, "mail", 1)
	n.finish(l.running, command.Broke, "")
	l.serve()
	if n.round(proposer.Fresh, "mail", 1) > 0 || l.runs(1) {
		t.Error("it is handled again while its release is on its way")
	}
}

func TestAKeptJobEndsWithoutFreeingItsRunnerAgain(t *testing.T) {
	t.Parallel()
	n := newStepped(t, mailWorker)
	l := n.waitingLoop(forever)
	n.round(proposer.Fresh, "mail", 1)
	l.kept.keeps = 1
	l.kept.collect()
	l.serve()
	n.round(proposer.Fresh, "mail", 1, 2)
	l.kept.collect()
	if n.held.holding.jobs != 1 {
		t.Fatalf("%+v are held", n.held.holding)
	}

	n.finish(n.attempts.Find(1), command.TimedOut, "")
	if !l.runs(2) || len(l.kept.held) != 0 || n.held.holding.jobs != 0 {
		t.Errorf("it runs %+v, and holds %+v", l.running, l.kept.held)
	}
}

func TestARunnerThatMustLeaveIsDismissedAndNotFree(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*loop){
		"drain":    func(l *loop) { l.rs.roster.draining.Store(true) },
		"host":     func(l *loop) { l.rs.leaving[1] = true },
		"removed":  func(l *loop) { l.rs.roster.set(nil, 0) },
		"program":  func(l *loop) { l.rs.roster.set([]Worker{{Name: "mail", Program: &Program{}}}, 0) },
		"max_jobs": func(l *loop) { l.jobs = mailWorker.MaxJobs },
	} {
		l := newStepped(t, mailWorker).waitingLoop(forever)
		l.dismiss()
		if l.credits(time.Time{}).Free != 1 {
			t.Fatalf("%s: it is not free before", name)
		}

		change(l)
		free := l.credits(time.Time{}).Free
		l.dismiss()
		if free != 0 || l.request.waits {
			t.Errorf("%s: it stays, and %d are free", name, free)
		}

		l.serveLocked()
		if l.request.waits {
			t.Errorf("%s: its next call waits", name)
		}
	}
}

func TestOnlyAWaitOfZeroWithoutAReadyJobEndsAtOnce(t *testing.T) {
	t.Parallel()
	n := newStepped(t, mailWorker)
	for ready := range uint64(2) {
		n.state.ready["q"] = ready
		for _, wait := range []time.Duration{forever, 0, time.Second} {
			l := n.waitingLoop(wait)
			n.round(proposer.Fresh, "mail")
			if l.request.waits != (wait > 0 || ready > 0) {
				t.Errorf("with %d ready, a wait of %s goes on: %t", ready, wait, l.request.waits)
			}
		}
	}
}

func TestCallsForTheSameQueuesAreOneWorker(t *testing.T) {
	t.Parallel()
	n := newStepped(t)
	for _, most := range []int{0, 3} {
		_ = n.Reserve(&link.Conn{}, []string{"q"}, time.Hour, most)
	}
	n.round(proposer.Fresh, "")
	mayCome := func() bool {
		return n.matcher.listAskers([]queue.Delivery{{Worker: "reserve/q"}}, n.clock.Now()).mayCome("reserve/q", n.clock.Now())
	}
	if credits := n.credits(); len(credits) != 1 || credits[0].Free != 4 || !credits[0].Batches || !mayCome() {
		t.Errorf("%+v", credits)
	}

	n.roster.draining.Store(true)
	n.matcher.dismiss()
	n.roster.draining.Store(false)
	if len(n.credits()) != 0 || mayCome() {
		t.Error("calls that have ended still count")
	}
}

func TestAHeldJobCountsUntilItsScriptSettlesIt(t *testing.T) {
	t.Parallel()
	n := newStepped(t)
	h := keptJobs{heldJobs: newHeldJobs(n.Runners)}
	a := &attempts.Attempt{Delivery: queue.Delivery{Lease: 1, Payload: make([]byte, maxHeldByConnection.bytes)}}
	h.hold(a)
	if why := h.refusal(); !strings.HasPrefix(why, "this script holds 1 unsettled jobs with 32 MiB") {
		t.Error(why)
	}

	h.settles(a, true, time.Time{})
	h.drop(a)
	if h.refusal() != "" || n.held.holding != (holding{}) || h.onlyJob().Lease != 1 {
		t.Errorf("the node holds %+v, and the script %+v", n.held.holding, h.holding)
	}
}
