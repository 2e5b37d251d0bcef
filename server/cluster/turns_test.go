package cluster

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/bubble"
)

func TestATurnEndsWithItsBatchOrItsTime(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		ts := newTurns(bubble.Clock{})
		waits := func(node string, size int, want time.Duration) {
			t.Helper()
			began := time.Now()
			if err := ts.ask(t.Context(), node, size)(); err != nil || time.Since(began) != want {
				t.Errorf("%s has waited for %s, want %s: %v", node, time.Since(began), want, err)
			}
		}

		waits("a", intakeBytes/2, 0)
		waits("b", intakeBytes/2, 0)
		time.AfterFunc(time.Second, func() { waits("a", 0, 0) })
		waits("c", intakeBytes/2, time.Second)
		waits("a", 2*intakeBytes, turnLasts)
		waits("a", intakeBytes, 0)

		time.Sleep(2 * turnLasts)
		ts.mu.Lock()
		defer ts.mu.Unlock()
		if len(ts.byNode) > 0 || !ts.bytes.TryAcquire(intakeBytes) {
			t.Error("something is left")
		}
	})
}

func TestAFollowerTakesItsTurnAtTheLeader(t *testing.T) {
	t.Parallel()
	a, b, _ := newestVoters(t)
	isTaken := func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		a.Forwarder.AwaitTurn(ctx, intakeBytes)()
		return ctx.Err() != nil
	}

	end := b.Forwarder.AwaitTurn(t.Context(), intakeBytes)
	if !isTaken() {
		t.Error("the leader has not waited")
	}
	end()
	eventually(t, "it is the leader's turn", func() bool { return !isTaken() })
}
