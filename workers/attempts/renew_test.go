package attempts

import (
	"testing"
	"time"

	"pogod/queue"
)

func TestAStuckAttemptKeepsItsLeaseUntilItHasEnded(t *testing.T) {
	t.Parallel()
	n := newNode()
	a := n.begin(1)
	n.StartTimeout(a)
	n.after(t, timeout, "time out 42 1")

	for range 2 * grace / renewEvery { // a process that waits for a disk outlives its kill
		n.clock.Advance(renewEvery)
		if n.leasedTo <= n.clock.Mono() {
			t.Fatalf("at %s the lease lasts until %s", n.clock.Mono(), n.leasedTo)
		}
	}

	n.end(a)
	last := n.leasedTo
	n.after(t, time.Hour, "kill 42")
	if n.leasedTo != last {
		t.Error("the lease was renewed after the attempt")
	}
}

func TestAStuckAttemptWhoseLeaseIsNotRenewed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		outside, settling bool
		want              []string
	}{
		"is killed before the lease ends": {want: []string{"kill 42"}},
		"has its grace if it has settled": {settling: true},
		"runs outside pogod":              {outside: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := newNode()
			n.outside, n.settling, n.refusal = c.outside, c.settling, queue.ErrNotHeld
			n.StartTimeout(n.begin(1))

			n.after(t, timeout, "time out 42 1")
			n.after(t, renewEvery, c.want...)
		})
	}
}
