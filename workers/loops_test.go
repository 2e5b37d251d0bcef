package workers

import (
	"testing"
	"time"

	"pogod/internal/link"
)

func newRoster(workers ...Worker) *roster {
	r := &roster{}
	r.set(workers, killGrace)
	return r
}

// connOf returns a connection that can be told apart, but not answered.
func connOf(pid int) *link.Conn { return &link.Conn{Peer: link.Peer{PID: pid}} }

func TestARunnerThatMustLeaveIsDismissedAndNotFree(t *testing.T) {
	t.Parallel()
	mail := Worker{Name: "mail", MaxJobs: 2}
	for name, change := range map[string]func(*loops, *runner){
		"drain":    func(l *loops, _ *runner) { l.roster.draining.Store(true) },
		"host":     func(l *loops, _ *runner) { l.leaving[1] = struct{}{} },
		"removed":  func(l *loops, _ *runner) { l.roster.set(nil, 0) },
		"program":  func(l *loops, _ *runner) { l.roster.set([]Worker{{Name: "mail", Program: &Program{}}}, 0) },
		"max_jobs": func(_ *loops, r *runner) { r.jobs = 2 },
	} {
		l := newLoops(newRoster(mail), newFakeState())
		r := l.beginCall(connOf(1), "mail", nil)
		leave := l.letWait(r)
		if free, _ := l.count(&mail, time.Time{}); leave || free != 1 || len(l.dismiss()) != 0 {
			t.Fatalf("%s: before, it must leave: %v, and %d are free", name, leave, free)
		}

		change(&l, r)
		if free, _ := l.count(&mail, time.Time{}); free != 0 || len(l.dismiss()) != 1 || !l.letWait(r) {
			t.Errorf("%s: it stays, and %d are free", name, free)
		}
	}
}

func TestOnlyAPollWithoutAReadyJobEndsAtOnce(t *testing.T) {
	t.Parallel()
	state := newFakeState()
	l := newLoops(newRoster(Worker{Name: "mail", Queues: []string{"q"}}), state)
	poll := &waitLimit{take: true}
	for pid, limit := range []*waitLimit{nil, poll, {take: true, wait: time.Second}} {
		l.letWait(l.beginCall(connOf(pid), "mail", limit))
	}

	if calls := l.callsWithoutJobs(); len(calls) != 1 || calls[0] != poll {
		t.Errorf("without a job, these end: %+v", calls)
	}
	state.ready["q"] = 1
	if calls := l.callsWithoutJobs(); len(calls) != 0 {
		t.Errorf("with a job, these end: %+v", calls)
	}
}
