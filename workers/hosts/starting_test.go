package hosts

import (
	"testing"

	"pogod/internal/link"
)

// The hosts of a reload hang at their start, waiting for a database perhaps. A host of the release
// that serves is replaced all the same.
func TestHostsThatHangAtTheirStartHoldNoOthersUp(t *testing.T) {
	t.Parallel()
	var hanging Set
	b := newHostBench(t, "", func(c *Config) { hanging = c.Sets[0] })
	pid := b.ready(0)

	g := newGate(t)
	hanging.Size = maxStarting
	hanging.Spec.Job = &link.WorkerSpec{Env: map[string]string{"gate": g.ln.Addr().String()}}
	go func() { _ = b.hosts.Configure(t.Context(), []Set{hanging}, false) }() // ended with the test
	for range maxStarting {
		g.arrived()
	}

	b.hosts.Interrupt(pid, dieOfKill)
	b.await("another in its place", func(s HostStatus) bool { return s.Restarts == 1 && s.Ready == 1 })
}
