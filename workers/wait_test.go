package workers

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/workers/attempts"
)

// wait calls Wait in the background.
func (k *caller) wait(d time.Duration, take int64) <-chan answer {
	done := make(chan answer, 1)
	go func() { // ended by the answer, or with the connection
		code, body, err := k.c.Call(link.Request(nil, link.Wait).String(k.worker).Int(d.Milliseconds()).Int(take))
		done <- answer{code: code, msg: string(body), err: err}
	}()
	return done
}

func TestWaitIsACreditUntilItsTimeIsOver(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	asleep := b.runner("mail").wait(time.Minute, 0)
	b.clock.await(t, time.Minute)
	waiting := b.runner("mail").wait(3*time.Second, 1)
	b.clock.await(t, 3*time.Second)
	b.state.await(t, "one credit", func() bool { return b.state.free("mail") == 1 })

	b.clock.Advance(3 * time.Second)
	if a := get(t, waiting); a.code != 1 || a.msg != "" {
		t.Errorf("after its time: %+v", a)
	}
	b.state.await(t, "no credit", func() bool { return b.state.free("mail") == 0 })

	b.runners.Drain(t.Context())
	if a := get(t, asleep); a.code != 0 {
		t.Errorf("a sleeper in a drain: %+v", a)
	}
}

func TestWaitOfZeroDoesNotWaitForAPausedQueue(t *testing.T) {
	t.Parallel()
	b := newBench(t, Worker{Name: "mail", Queues: []string{"q", "paused"}})
	b.state.change(func() { b.state.ready["paused"] = 5 })

	if a := get(t, b.runner("mail").wait(0, 1)); a.code != 1 || a.msg != "" {
		t.Errorf("%+v", a)
	}
}

func TestATentativeDeliveryCostsNoAttemptUntilItIsAccepted(t *testing.T) {
	t.Parallel()
	tentative := func() (*bench, *caller, uint64) {
		b := newBench(t)
		k := b.runner("mail")
		waiting := k.wait(time.Minute, 1)
		b.state.await(t, "a credit", func() bool { return b.state.free("mail") == 1 })
		d := b.state.reserve(job("mail", "q", "x"))
		get(t, waiting)
		return b, k, d.Lease
	}
	accept := func(k *caller, lease uint64, want int32) {
		t.Helper()
		if code, _, err := k.c.Call(link.Request(nil, link.Accept).Int(int64(lease))); code != want || err != nil {
			t.Errorf("Accept answered %d %v, want %d", code, err, want)
		}
	}

	b, k, lease := tentative()
	b.clock.Advance(attempts.AcceptWithin)
	b.onlyEnd(lease, command.Unstarted, "")
	accept(k, lease, 0)

	b, k, lease = tentative()
	k.c.Close()
	b.onlyEnd(lease, command.Unstarted, "")

	b, k, lease = tentative()
	accept(k, lease, 1)
	b.clock.Advance(attempts.AcceptWithin)
	k.ended(lease, "a fatal error")
	b.onlyEnd(lease, command.Broke, "a fatal error")
}

func TestASlowLoopIsWokenWithoutAJob(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	s, k := b.state, b.runner("mail")
	sleep := func() <-chan answer { // after a poll in vain
		s.change(func() { s.ready["q"] = 0 })
		get(t, k.wait(0, 1))
		sleeping := k.wait(time.Minute, 1)
		b.clock.await(t, time.Minute)
		b.reconciled()
		return sleeping
	}
	wake := func(sleeping <-chan answer) {
		t.Helper()
		if free := s.seen().credits.Workers[0].Free; free != 0 {
			t.Fatal("its sleep is a credit")
		}
		s.apply(func() { s.ready["q"] = 1 })
		if a := get(t, sleeping); a.code != 1 || a.msg != "" {
			t.Fatalf("%+v", a)
		}
	}

	sleeping := sleep()
	s.reserve(job("mail", "q", "x"))
	get(t, sleeping)
	b.clock.Advance(attempts.AcceptWithin)

	wake(sleep())
	b.clock.Advance(quickLoop)
	wake(sleep()) // and this time it polls at once

	sleep()
	s.await(t, "a credit again", func() bool { return s.free("mail") == 1 })
}

// On a slow disk the job comes after the poll that asked for it has ended.
func TestASlowLoopIsWokenForAJobThatCameLate(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	k := b.runner("mail")
	b.runners.mu.Lock()
	b.runners.slow["mail"] = true
	b.runners.mu.Unlock()

	get(t, k.wait(0, 1))
	sleeping := k.wait(time.Minute, 1)
	b.clock.await(t, time.Minute)
	b.reconciled()
	b.state.reserve(job("mail", "q", "x"))
	if a := get(t, sleeping); a.code != 1 || a.msg != "" {
		t.Fatalf("%+v", a)
	}

	b.state.commit.Lock() // the poll needs no look at the state
	defer b.state.commit.Unlock()
	b.clock.Advance(2 * quickLoop)
	if a := get(t, k.wait(0, 1)); a.msg == "" {
		t.Errorf("its poll got no job: %+v", a)
	}
}
