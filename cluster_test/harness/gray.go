package harness

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"syscall"
	"time"
)

// IsGray reports whether a kind of fault makes a node too slow to count as healthy, although it still runs.
func IsGray(kind string) bool {
	return slices.Contains([]string{FaultThrottle, FaultStall, FaultHang, FaultStarve, FaultLink}, kind)
}

// Stall is the fault of a disk that finishes no sync for that long, from now.
func Stall(lasts time.Duration) DiskFault { return DiskFault{Until: time.Now().Add(lasts)} }

// starvedPeriod is that of a container's quota of processor time.
const starvedPeriod = 100 * time.Millisecond

// Starve lets the node run only for quota in each period, until end is called. It uses signals, because a test may have
// no right to the cgroups of the processor.
func (n *Node) Starve(ctx context.Context, quota time.Duration) (end func()) {
	ctx, cancel := context.WithCancel(ctx)
	process := n.Cmd.Process
	var starving sync.WaitGroup
	starving.Go(func() { // ended by ctx, or with the process
		for Pause(ctx, quota) && process.Signal(syscall.SIGSTOP) == nil {
			Pause(ctx, starvedPeriod-quota)
			_ = process.Signal(syscall.SIGCONT) // the next signal fails too
		}
	})
	return func() {
		cancel()
		starving.Wait()
	}
}

// Throttle limits a host's link in both directions, until end is called. A packet waits for up to 300 ms, and is
// dropped if more are waiting.
func (l *LAN) Throttle(host, megabits int) (end func()) {
	l.t.Helper()
	shape := func(verb, how string) {
		Check(l.t, l.Hosts[host].run("tc", fmt.Sprintf("qdisc %s dev eth0 root %s", verb, how)))
		Check(l.t, l.hub.run("tc", fmt.Sprintf("qdisc %s dev v%d root %s", verb, host, how)))
	}
	shape("add", fmt.Sprintf("tbf rate %dmbit burst 32kb latency 300ms", megabits))
	return func() { shape("del", "") }
}
