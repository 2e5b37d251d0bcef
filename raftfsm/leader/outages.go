package leader

import "time"

// A remote worker cannot settle its job while no leader takes entries. So for a while after such an outage, Ticks give
// remote leases more time instead of ending them.

const (
	// spareFor is how long a worker may need to reach a node again, also through a balancer that checks it first.
	spareFor = 30 * time.Second
	// outageFrom is the shortest standstill that counts. The grace of a remote lease covers a shorter one.
	outageFrom = 5 * time.Second
	// watchEvery is the leader's longest sleep while there are remote leases. A longer one would look like an outage.
	watchEvery = time.Second
)

// outages knows when remote workers were last cut off. All times are by Mono.
type outages struct {
	endedAt  time.Duration // the start of this leadership, or the end of its last standstill
	draining bool          // the node shuts down, which is an outage that has not ended
	watching bool          // there were remote leases at the last look
	lastBeat time.Duration // of the leader's pulse, at that look
}

// Drain says that the node shuts down. Balancers no longer send it the workers' calls, and if it still leads, there may
// be no other node. So from now on it ends no remote lease.
func (l *Leader) Drain() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.outages.draining = true
}

// look notes an outage if the leader or its log has stood still since the last look.
func (o *outages) look(now, lastBeat time.Duration, hasRemote bool) {
	if o.draining || (o.watching && now-o.lastBeat > outageFrom) {
		o.endedAt = now
	}
	o.watching, o.lastBeat = hasRemote, lastBeat
}

// spare returns the Delay for a Tick. It is 0 without remote leases, and so below their feature level.
func (o *outages) spare(now time.Duration) (millis uint64) {
	if !o.watching {
		return 0
	}
	return uint64(max(o.endedAt+spareFor-now, 0).Milliseconds())
}
