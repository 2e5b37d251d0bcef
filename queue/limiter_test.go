package queue

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/groups"
)

func newLimiter(b *bench) (l *limiter, relimited *[]*groups.Set) {
	l, relimited = new(limiter), new([]*groups.Set)
	all := new(groups.Set)
	l.attach(&b.def.Limits, &b.gauges, all, &b.timeline, relimited)
	all.Attach(&b.buckets, &b.timeline, &b.gauges.Reserved, l.inForce().ofGroups())
	return l, relimited
}

func TestALimiterNamesWhatHoldsItsQueueBack(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{Limits: Limits{Concurrency: 2, Rate: Rate{Count: 1, Per: time.Second}}})
	l, _ := newLimiter(b)
	b.gauges.Ready = 5
	expect := func(want Wait, ready uint64) {
		t.Helper()
		_, gate := l.published()
		if got := l.waitsFor(b.env.Now); got != want || gate.Ready(b.env.Now, 0) != ready {
			t.Errorf("it waits for %q, want %q: %+v", got, want, gate)
		}
	}

	expect("", 1)
	l.chargeReserved(1, b.env.Now)
	expect(ForRate, 0)
	b.gauges.Reserved = 2
	expect(ForConcurrency, 0)

	l.hold(b.env, &Job{}, &command.Command{Holds: command.HoldsQueue, Delay: 9000})
	_, err := l.pause(b.env, &command.Command{Op: command.Pause, Delay: 5000})
	b.ok(err)
	b.gauges.Reserved = 0
	for _, want := range []Wait{ForPause, ForHold} {
		expect(want, 0)
		b.env.Now = l.due()
		l.expire(b.env.Now)
	}
	expect("", 1)
}

func TestAnOverrideLastsItsTimeWhateverTheClockSays(t *testing.T) {
	t.Parallel()
	b := newBench(t, Definition{Limits: Limits{Concurrency: 2}})
	l, relimited := newLimiter(b)
	_, err := l.pause(b.env, &command.Command{Op: command.Pause, Key: "group", Delay: 60_000})
	b.ok(err)

	override := Override{Concurrency: new(uint64(5)), GroupConcurrency: new(uint64(1))}
	l.setOverride(b.env, &command.Command{Payload: override.Encode(), Delay: 1000})
	if l.mayReserve(9) != 5 || len(*relimited) != 1 {
		t.Errorf("%+v, %d sets of groups need a sweep", l.inForce(), len(*relimited))
	}

	b.timeline.Move(-3000)
	if later := l.due() - b.env.Now; later != -2000 {
		t.Error(later)
	}
	if l.expire(l.due()); *l.inForce() != b.def.Limits {
		t.Errorf("%+v", l.inForce())
	}
}
