package workers

import (
	"testing"
	"time"

	"pogod/internal/link"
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
