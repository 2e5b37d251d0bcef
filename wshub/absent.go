package wshub

import (
	"slices"
	"time"
)

// A node that dies cannot say which channels its last events were for, so all channels are in doubt. The caller of
// each method here holds mu.

// absentFor is how long a lost node has to come back and name the channels itself.
const absentFor = 6 * time.Second

// absence is a node that was lost without a bye.
type absence struct {
	run   uint64 // see hello.Run
	since int64  // the hub's time
	told  bool   // all channels were told since
}

// endAbsence is for a node that is back with this run, or with 0 for one that was removed from the cluster.
func (m *mesh) endAbsence(node string, run uint64) {
	if a := m.absent[node]; a != nil && a.run != run {
		m.died = true
	}
	delete(m.absent, node)
}

// tellAbsences tells all channels if a node has died, or is absent for longer than grace. It tells nothing while
// channels move.
func (m *mesh) tellAbsences(grace time.Duration) {
	due := m.died
	for node, a := range m.absent {
		overdue := m.hub.time.Load()-a.since >= int64(grace)
		due = due || overdue && !a.told && !slices.Contains(m.bridged(), node)
	}

	if due && m.view.Load().settled {
		m.spreadDoubt(packet{body: everyChannel})
		m.absencesTold()
	}
}

// absencesTold notes that this node or a peer has told all channels. Once is enough for clients, which then reload.
func (m *mesh) absencesTold() {
	m.died = false
	for _, a := range m.absent {
		a.told = true
	}
}
