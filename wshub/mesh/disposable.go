package mesh

import (
	"slices"
	"time"
)

// A disposable node may come and go at any time, so nothing depends on it. It publishes, follows and answers
// questions. The other nodes are "lasting". Only they are homes, count in majorities, keep facts and tell absences.
//
// No channel moves for a disposable node that cannot reach its home. The node then refuses the channel's events, and
// its subscribers catch up when the home is in reach again.

const (
	// findHomesWithin is how long a disposable node waits for the homes when it joins.
	findHomesWithin = 5 * time.Second
	// stepRounds is how long a move waits for a disposable node.
	stepRounds = 4
)

func (m *Mesh) reachesHomes() bool {
	v := m.view.Load()
	return len(v.homes) > 0 && v.settled
}

// ignores reports whether a packet does not count, because its sender or this node is disposable.
func (m *Mesh) ignores(p *peer, said verb) bool {
	if said == sayReported || said == sayHandOver {
		return p.disposable || m.Disposable
	}
	return said == sayPong && p.disposable
}

// findUnreached completes the new view of a disposable node. The caller holds mu.
func (m *Mesh) findUnreached(v *view) {
	unheard := func(p *peer) bool { return p == nil || p.status.Homes == nil }
	v.homes = slices.DeleteFunc(slices.Clone(v.homes), unheard)
	if m.round < m.aloneFrom { // a home that was just lost may be dead, and the others about to notice
		return
	}

	for _, p := range v.lasting {
		for _, node := range p.status.Homes {
			if unheard(m.peers[node]) {
				v.unreached = append(v.unreached, hashOf(0, node))
			}
		}
	}
	slices.Sort(v.unreached)
	v.unreached = slices.Compact(v.unreached)
}

// waitsFor reports whether a disposable peer must agree to a new view. It must while homes move, so that its events
// and members move too. A peer that is new, or has been out of step for long, holds up nobody. The caller holds mu.
func (m *Mesh) waitsFor(p *peer, v *view) bool {
	if m.Disposable || p.inStepAt == 0 || m.round-p.inStepAt >= stepRounds {
		return false
	}
	if moving := !m.done || !m.view.Load().settled; moving {
		return true
	}

	// If it reaches all homes and names others, it has heard of a move before this node.
	lacks := func(node string) bool { return !slices.Contains(p.status.Peers, node) }
	return !slices.Equal(p.status.Homes, v.nodes) && !slices.ContainsFunc(v.nodes, lacks)
}
