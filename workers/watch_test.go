package workers

import (
	"testing"
	"time"

	"pogod/internal/link"
)

// watch starts a Watch of these queues, one a line, and returns when it waits. Each needs another wait.
func (k *caller) watch(queues string, wait time.Duration, answers chan<- answer) {
	go func() { // ended by the answer, or by closing the client
		code, body, err := k.c.Call(link.Request(nil, link.Watch).String(queues).Int(wait.Milliseconds()))
		answers <- answer{code: code, msg: string(body), err: err}
	}()
	k.b.clock.await(k.b.t, wait)
}

// sleepers counts the calls that wait after a round.
func (b *bench) sleepers() (n int) {
	b.runners.reconcile(nil)
	b.runners.mu.Lock()
	defer b.runners.mu.Unlock()
	for _, r := range b.runners.reservers {
		if r.request.waits {
			n++
		}
	}
	return n
}

func TestWatchWakesOneScriptForEachJobAndReservesNothing(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s, answers := b.state, make(chan answer, 4)
	for i := range 4 {
		b.runner("").watch("paused\nhigh\nq", time.Duration(i+2)*time.Hour, answers) // the rounds set a timer of one
	}
	expect := func(woken, asleep int) {
		t.Helper()
		for range woken {
			if a := get(t, answers); a.code != 1 || a.msg != "true" {
				t.Fatalf("%+v", a)
			}
		}
		if n := b.sleepers(); n != asleep {
			t.Fatalf("%d sleep, want %d", n, asleep)
		}
	}

	s.apply(func() { s.ready["paused"], s.ready["other"] = 1, 1 })
	expect(0, 4)
	if _, free := s.creditsOf("reserve/paused/high/q"); free > 0 {
		t.Error("a watch is a credit")
	}
	s.apply(func() { s.ready["q"] = 2 })
	expect(2, 2)

	s.apply(func() { s.ready["q"] = 1 }) // neither has come for this one
	expect(0, 2)
	b.clock.await(t, claimLasts)
	b.clock.Advance(claimLasts)
	expect(1, 1)
}

func TestWatchEndsWithoutAJob(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k, answers := b.runner(""), make(chan answer, 1)

	k.watch("q", time.Minute, answers)
	b.clock.Advance(time.Minute)
	if a := get(t, answers); a.code != 1 || a.msg != "null" {
		t.Errorf("at its time: %+v", a)
	}

	k.watch("q", 2*time.Minute, answers)
	k.callOff(t)
	if a := get(t, answers); a.code != 0 || a.err != nil {
		t.Errorf("called off: %+v", a)
	}
	b.holds(k)
}

// Its next call would be refused at once, so its loop would spin.
func TestWatchLetsAScriptSleepThatHoldsTooMuch(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s, k, answers := b.state, b.runner(""), make(chan answer, 1)
	d := b.holdsLarge(k, maxHeldByConnection)

	k.watch("q", 7*time.Minute, answers)
	s.apply(func() { s.ready["q"] = 1 })
	if b.sleepers() != 1 {
		t.Fatal("it is woken for a job that it cannot get")
	}

	s.apply(func() { s.dropLocked(d.Lease) }) // timed out
	if a := get(t, answers); a.msg != "true" {
		t.Errorf("with room for a job: %+v", a)
	}
}
