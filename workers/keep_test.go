package workers

import (
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
)

func (k *caller) keep(lease uint64) bool {
	code, _, err := k.c.Call(link.Request(nil, link.Keep).Int(int64(lease)))
	return code == 1 && err == nil
}

// keeping returns a runner that has kept d, and has been told that no other job is ready.
func keeping(t *testing.T, d queue.Delivery) (b *bench, k *caller, lease uint64) {
	t.Helper()
	b = newBench(t)
	k = b.runner("mail")
	lease = b.deliver(k, d).Lease
	if k.keep(lease+1) || !k.keep(lease) {
		t.Fatal("only the running job can be kept")
	}
	get(t, k.wait(0, 1))
	if ends := b.state.seen().ends; len(ends) != 0 {
		t.Fatalf("it was released: %+v", ends)
	}
	return b, k, lease
}

func TestKeptJobEndsWithItsScript(t *testing.T) {
	t.Parallel()
	b, k, lease := keeping(t, job("mail", "q", "x"))
	k.ended(0, "a fatal error")
	b.onlyEnd(lease, command.Broke, "a fatal error")

	b, k, lease = keeping(t, job("mail", "q", "x"))
	k.c.Close()
	b.onlyEnd(lease, command.Interrupted, queue.ReasonWorkerLost)
}

func TestKeptJobThatTimesOutKillsOnlyAScriptThatHangs(t *testing.T) {
	t.Parallel()
	for _, hangs := range []bool{true, false} {
		d := job("mail", "q", "x")
		d.Timeout = 7 * time.Second
		b, k, lease := keeping(t, d)
		b.clock.Advance(d.Timeout)
		if ends := b.state.seen().ends; len(ends) != 0 {
			t.Fatalf("released while its script may be handling it: %+v", ends)
		}

		if !hangs {
			get(t, k.wait(0, 1))
		}
		b.clock.Advance(killGrace)
		b.reconciled()
		b.state.await(t, "the verdict", func() bool { return len(b.state.killed) == 1 == hangs })
		k.c.Close()
		b.onlyEnd(lease, command.TimedOut, "timed out after 7s")
	}
}

func TestScriptThatHangsAfterItsKeptJobHasGoneIsKilled(t *testing.T) {
	t.Parallel()
	d := job("mail", "q", "x")
	d.Timeout = 7 * time.Second
	b, k, lease := keeping(t, d)
	b.state.settle(b.deliver(k, job("mail", "q", "another")).Lease)
	b.clock.Advance(d.Timeout)

	get(t, k.wait(0, 1))
	b.onlyEnd(lease, command.TimedOut, "timed out after 7s")
	b.clock.Advance(killGrace)
	b.clock.Advance(max(d.Timeout, killGrace))
	b.state.await(t, "it is killed", func() bool { return len(b.state.killed) == 1 })
}

func TestKeptJobOfAScriptThatWaitsGoesBackAtItsTimeOut(t *testing.T) {
	t.Parallel()
	d := job("mail", "q", "x")
	b, k, lease := keeping(t, d)
	k.next()
	b.state.await(t, "it waits", func() bool { return b.state.free("mail") == 1 })

	b.clock.Advance(d.Timeout)
	b.onlyEnd(lease, command.TimedOut, "timed out after 1m30s")
}

func TestKeptJobsHaveALimit(t *testing.T) {
	t.Parallel()
	large := job("mail", "q", strings.Repeat("x", maxHeldByConnection.bytes/3+1))
	b, k, _ := keeping(t, large)
	for i, want := range []bool{true, true, false} {
		if got := k.keep(b.deliver(k, large).Lease); got != want {
			t.Errorf("job %d: kept is %v", i+2, got)
		}
	}
}
