package workers

import (
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/memory"
)

func TestAJobWithoutRoomGoesBackWithoutATry(t *testing.T) {
	t.Parallel()
	b := &bench{t: t, state: newFakeState(), clock: newSpyClock()}
	b.budget = memory.NewBudget(64<<20, func() time.Duration { return time.Millisecond })
	b.start(nil)
	other := b.budget.ForAnswer()
	other.Await(1 << 20)

	large := job("mail", "q", "")
	large.Shelved = 100_000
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
