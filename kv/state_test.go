package kv

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"pogod/internal/command"
)

func set(key, value string, ttl uint64) command.Command {
	return command.Command{Op: command.SetValue, Key: key, Payload: []byte(value), Delay: ttl}
}

func lock(name string, ttl uint64, flags command.Flags) command.Command {
	return command.Command{Op: command.Lock, Key: name, Payload: []byte("me"), Delay: ttl, Flags: flags}
}

func TestAFullSpaceRefusesAndEvictsNothing(t *testing.T) {
	t.Parallel()
	r := newReplica(t)
	r.state.capacity = Size{Keys: 2, Bytes: 12}
	for i, step := range []struct {
		c    command.Command
		want command.Code
	}{
		{set("a", "12345", 0), command.Accepted},
		{set("b", "123456", 0), command.Full},
		{set("b", "12345", 5), command.Accepted},
		{set("a", "123456", 0), command.Full},
		{set("a", "1", 0), command.Accepted},
		{command.Command{Op: command.Increment, Key: "c", Count: 1}, command.Full},
		{command.Command{Op: command.Increment, Key: "a", Count: 1}, command.Accepted},
		{lock("x", 0, 0), command.Accepted},
		{lock("y", 0, 0), command.Accepted},
		{lock("z", 0, 0), command.Full},
	} {
		if got := r.apply(1, step.c); got.Code != step.want {
			t.Errorf("step %d answers %d, not %d", i, got.Code, step.want)
		}
	}

	a, _ := r.view().value("a")
	b, _ := r.view().value("b")
	if totals := r.state.totals; a.Text != "2" || b.Text != "12345" || totals.Full != 4 || r.counter != 2 {
		t.Errorf("%+v, %+v, %+v, the counter is %d", a, b, totals, r.counter)
	}

	r.now += 2000
	r.settle()
	if got := r.apply(1, set("c", "1", 0)); got.Code != command.Accepted {
		t.Errorf("after an expiry: %+v", got)
	}
}

func TestMuchIsDeletedInSteps(t *testing.T) {
	t.Parallel()
	const many = 3*stepKeys + 1
	r := newReplica(t)
	for i := range many {
		r.apply(1, set(fmt.Sprint("short", i), "", 10))
		r.apply(1, set(fmt.Sprint("long", i), "", 0))
		r.apply(1, lock(fmt.Sprint(i), 0, command.Tied))
	}

	r.now += 2000
	if ticks := r.settle(); ticks != 4 || r.state.values.size.Keys != many {
		t.Errorf("%d Ticks have left %+v", ticks, r.state.values.size)
	}

	steps := 1
	for r.apply(1, command.Command{Op: command.ClearValues}).More {
		steps++
	}
	if steps != 4 || r.state.values.size != (Size{}) || r.state.locks.size.Keys != many {
		t.Errorf("%d steps have left %+v", steps, r.view().stats())
	}

	r.sessions = map[uint64]bool{2: true}
	r.must(r.state.EndSession(r.env(0)))
	if _, err := r.view().lock("999"); !errors.Is(err, ErrFree) || r.state.locks.size.Keys != many-stepKeys {
		t.Errorf("after the end of the session: %v, %+v", err, r.state.locks.size)
	}
	r.restart()
	if ticks := r.settle(); ticks != 3 || r.state.totals.Orphaned != many || r.state.locks.size != (Size{}) {
		t.Errorf("%d Ticks have left %+v", ticks, r.view().stats())
	}
}

func TestLargeValuesAreDeletedInSmallerSteps(t *testing.T) {
	t.Parallel()
	r := newReplica(t)
	for i := range 9 {
		r.apply(1, set(fmt.Sprint(i), string(make([]byte, MaxValue)), 10))
	}
	r.now += 2000
	if ticks := r.settle(); ticks != 3 || r.state.values.size != (Size{}) {
		t.Errorf("%d Ticks have left %+v", ticks, r.state.values.size)
	}
}

// A new leader may find that cluster time was behind, without knowing by how much.
func TestALockOutlivesTheEndOfALag(t *testing.T) {
	t.Parallel()
	r := newReplica(t)
	entry := func(lag command.Lag, term uint64, gained time.Duration) time.Duration {
		r.now += gained.Milliseconds()
		r.state.BeginEntry(lag, term, gained.Milliseconds())
		r.restart()
		l, _ := r.view().lock("l")
		return l.ExpiresIn()
	}

	entry(command.MayLag, 1, 0)
	r.apply(1, lock("l", 60_000, 0))
	within := entry(command.MayLag, 1, time.Second)
	after := entry(command.NoLag, 2, time.Hour)
	later := entry(command.NoLag, 3, time.Second)
	if within != 59*time.Second || after != within || later != 58*time.Second {
		t.Errorf("it has %v left in the lag, %v after it, and then %v", within, after, later)
	}
}
