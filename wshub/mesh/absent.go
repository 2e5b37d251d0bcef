package mesh

import (
	"slices"
	"time"
)

// A node that dies cannot say which channels its last events were for, so all channels are in doubt. The others
// tell that when nobody has reached it for absentFor, and when it turns out to have ended: it is back after a new
// start, or was removed from the cluster. A witness that leaves does not wait.
//
// The caller of each method here holds mu.

// absentFor is how long a lost node has to come back and name the channels itself.
const absentFor = 6 * time.Second

// absence is a node that was lost without a bye.
type absence struct {
	process uint64 // see hello.Process
	since   int64  // the hub's time
	told    bool   // all channels were put in doubt since then

	disposable bool // it accepts no events while it reaches no home, so telling once is enough
}

// endAbsence handles a node that is back, or was removed (process 0). If the process differs, the lost one has died.
func (m *Mesh) endAbsence(node string, process uint64) {
	if a := m.absent[node]; a != nil && a.process != process && (!a.disposable || !a.told) {
		m.died = true
	}
	delete(m.absent, node)
}

// tellAbsences puts all channels in doubt if a node has died, or has been absent for grace and no peer reaches it. It
// does nothing until the view is settled.
func (m *Mesh) tellAbsences(grace time.Duration) {
	due := m.died
	for node, a := range m.absent {
		overdue := m.hub.Time()-a.since >= int64(grace)
		due = due || overdue && !a.told && !m.peerReaches(node)
	}

	if due && m.view.Load().settled {
		m.spreadDoubt(packet{body: everyChannel})
		m.absencesTold()
	}
}

// peerReaches reports whether a lasting peer is connected to a node.
func (m *Mesh) peerReaches(node string) bool {
	for _, p := range m.peers {
		if !p.disposable && (slices.Contains(p.status.Peers, node) || slices.Contains(p.status.Disposables, node)) {
			return true
		}
	}
	return false
}

// absencesTold notes that this node or a peer has told all channels. Once is enough for clients, which then reload.
func (m *Mesh) absencesTold() {
	m.died = false
	for _, a := range m.absent {
		a.told = true
	}
}
