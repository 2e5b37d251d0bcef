package proposer

import (
	"testing"
	"time"
)

func TestManyCallersAreAwaitedLongerWhileTheyCome(t *testing.T) {
	t.Parallel()
	const usual, slow = 2 * time.Millisecond, time.Second
	p := patience{usual: usual}
	expect := func(calls int, took, want time.Duration) {
		t.Helper()
		if got := p.next(calls, took); got != want {
			t.Errorf("%d calls, batches of %s: waits %s, want %s", calls, took, got, want)
		}
	}

	expect(20, slow, usual)
	expect(80, time.Millisecond/2, time.Millisecond)
	p.missed(usual)
	expect(80, slow, 8*time.Millisecond)

	p.missed(8 * time.Millisecond)
	for range impatientFor {
		expect(80, slow, usual)
	}
	expect(80, slow, 8*time.Millisecond)
}
