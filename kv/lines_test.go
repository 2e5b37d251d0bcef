package kv

import (
	"errors"
	"testing"
	"time"

	"pogod/internal/clock"
)

func TestWaitersAndNodesTakeTurns(t *testing.T) {
	t.Parallel()
	const here, other, third = 1, 2, 3
	fake := clock.NewFake(time.Unix(0, 0))
	l := newLines(fake)
	first, _ := l.join("l")
	second, _ := l.join("l")
	expect := func(when string, w *waiter, woken bool, pause time.Duration) {
		t.Helper()
		if was, got := len(w.woken) > 0, l.pause(w, here); was != woken || got != pause {
			t.Errorf("%s: woken: %t, and pauses for %v", when, was, got)
		}
	}
	expect("the first", first, false, 0)
	expect("the second", second, false, MaxWait)

	l.Awaited("l", other)
	l.Awaited("l", third)
	l.Awaited("l", here)
	l.Freed("l")
	expect("behind two nodes", first, true, 2*turnLasts)
	expect("behind a call", second, false, MaxWait)

	fake.Advance(turnLasts) // the other node does not come
	l.Taken("l", third)
	l.Awaited("l", third)
	l.Freed("l")
	expect("at its turn", first, true, 0)

	l.Taken("l", here)
	l.leave(first)
	l.Freed("l")
	expect("after its node had the lock", second, true, turnLasts)

	l.Taken("l", third)
	l.leave(second)
	if len(l.here)+len(l.turns)+l.count() != 0 {
		t.Errorf("%v and %v are left", l.here, l.turns)
	}
}

func TestWaitersAreBounded(t *testing.T) {
	t.Parallel()
	l := newLines(clock.System())
	for range MaxWaiters {
		if _, err := l.join("l"); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := l.join("another"); !errors.Is(err, ErrTooManyWaiters) {
		t.Error(err)
	}
}
