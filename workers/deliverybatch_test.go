package workers

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/workers/attempts"
)

// withoutRoom returns a node whose memory another claim has, and a job that waits so long for some.
func withoutRoom(t *testing.T, wait time.Duration) (b *bench, other *memory.Claim, large queue.Delivery) {
	b = &bench{t: t, state: newFakeState(), clock: newSpyClock()}
	b.budget = memory.NewBudget(64<<20, func() time.Duration { return wait })
	b.start(nil)
	other = new(b.budget.For(memory.Local))
	other.Await(1 << 20)

	large = job("mail", "q", "")
	large.Shelved = 100_000
	return b, other, large
}

func TestASleepGoesOnAfterAJobWithoutRoom(t *testing.T) {
	t.Parallel()
	b, _, large := withoutRoom(t, time.Millisecond)
	b.runner("mail").wait(time.Minute, 1)
	b.clock.await(t, time.Minute)
	b.state.reserve(large)
	b.state.await(t, "a credit again", func() bool { return len(b.state.ends) > 0 && b.state.free("mail") == 1 })
}

func TestAJobWithoutRoomGoesBackWithoutATry(t *testing.T) {
	t.Parallel()
	b, other, large := withoutRoom(t, time.Millisecond)
	call := b.runner("mail").next()
	isFree := func() bool { return b.state.free("mail") > 0 }
	b.state.await(t, "a credit", isFree)
	b.onlyEnd(b.state.reserve(large).Lease, command.Unstarted, "")

	other.Free()
	b.state.await(t, "the credit again", isFree)
	second := b.state.reserve(large)
	if a := get(t, call); a.lease != second.Lease || len(a.msg) < large.Shelved {
		t.Errorf("lease %d with %d bytes: %v", a.lease, len(a.msg), a.err)
	}
	other.Await(1 << 20) // it is free although the job still runs
}

func TestAJobThatLosesItsLeaseWhileItWaitsIsNotDelivered(t *testing.T) {
	t.Parallel()
	b, other, large := withoutRoom(t, time.Hour)
	call := b.runner("mail").next()
	b.state.await(t, "a credit", func() bool { return b.state.free("mail") > 0 })
	b.state.reserve(large)
	b.reconciled()
	b.runners.attempts.MarkAll(attempts.End{Cause: command.Interrupted})
	other.Free()

	b.state.await(t, "its end", func() bool { return len(b.state.ends) > 0 && b.state.free("mail") > 0 })
	if next := b.state.reserve(job("mail", "q", "x")); get(t, call).lease != next.Lease {
		t.Error("the script has got the job that was lost")
	}
}

func TestAListDropsWhatDoesNotFit(t *testing.T) {
	t.Parallel()
	p := &deliveryBatch{encode: encodeList}
	for _, size := range []int{100, 100, 3 << 20} {
		p.attempts = append(p.attempts, &attempts.Attempt{Delivery: queue.Delivery{Payload: make([]byte, size)}})
	}
	if _, dropped, err := p.pack(newFakeState()); len(p.attempts) != 2 || len(dropped) != 1 || err != nil {
		t.Error(len(p.attempts), len(dropped), err)
	}
}
