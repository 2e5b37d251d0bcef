package leader

import (
	"testing"
	"time"

	"pogod/internal/command"
)

// remoteLease begins one that ends after d, when the next Tick is due.
func (b *bench) remoteLease(d time.Duration) {
	b.state.set(func() {
		b.state.features = command.At(command.MaxLevel())
		b.state.hasRemote = true
		b.state.due = b.clock.Now().Add(d).UnixMilli()
	})
	b.settle()
}

func (b *bench) wantTickThatSpares(d time.Duration) {
	b.t.Helper()
	if c := b.entry().commands[0]; c.Op != command.Tick || c.Lasts() != d.Milliseconds() {
		b.t.Errorf("want a Tick that spares for %s, got %+v", d, c)
	}
}

func TestANewLeaderSparesRemoteLeases(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.remoteLease(time.Second)
	b.pass(time.Second)
	b.wantTickThatSpares(spareFor - time.Second)
}

func TestALeaderThatStoodStillSparesRemoteLeases(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.remoteLease(time.Minute)
	b.clock.Stall(time.Hour)
	b.wantTickThatSpares(spareFor)
}

func TestTheSleepOfAnIdleLeaderIsNoOutage(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.clock.Stall(time.Minute)
	b.remoteLease(16 * watchEvery)
	b.signal()
	for range 16 {
		b.clock.await(t, watchEvery)
		b.clock.Stall(watchEvery)
	}
	b.wantTickThatSpares(0)
}

func TestALeaderThatDrainsSparesRemoteLeases(t *testing.T) {
	t.Parallel()
	b := leading(t)
	b.Drain()
	b.clock.Stall(time.Minute)
	b.remoteLease(watchEvery)
	b.signal()
	b.clock.await(t, watchEvery)
	b.clock.Stall(watchEvery)
	b.wantTickThatSpares(spareFor)
}
