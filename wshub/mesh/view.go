package mesh

import (
	"encoding/json"
	"maps"
	"slices"

	"pogod/internal/wake"
	"pogod/wshub"
)

// Which node is the home of a channel, and how homes move: see "Who is the home" in DESIGN.md.
//
// A node that was cut off is still the home of its channels when it comes back. Publishers switch back to it, and
// mark their events as rerouted. It holds these as a new home does, because earlier ones may still be on the way to
// the node that replaced it.

// These count rounds of pings: see roundEvery.
const (
	// lackRounds is how long a node may lack a peer that others have, before it gives up its channels.
	lackRounds = 6
	// aloneRounds is how long a node waits after it has lost its last peer. The node may only have been paused.
	aloneRounds = 4
	// settleRounds is how long a node waits for its peers to agree, before it goes on with its own view.
	settleRounds = 16
	// strangerRounds is how long a new peer may be no member. Its hub can be faster than the news of its joining.
	strangerRounds = 4
)

// view is what a node knows of the homes. It is never changed, only replaced.
type view struct {
	peers   []*peer  // all that are connected
	lasting []*peer  // those that are not disposable
	homes   []*peer  // those that take channels
	self    bool     // this node takes channels
	seed    uint64   // the hash of this node's id
	nodes   []string // the ids of all that take channels, sorted

	unreached []uint64 // on a disposable node: the seeds of the homes that only its peers reach

	// This node reaches fewer than half of the lasting nodes and knows no leader. So the others may have hubs that it
	// has never met. With a leader, it assumes that they have none.
	outnumbered bool

	// If the peers take too long, judge forces agreed and settled to true.
	agreed  bool  // all peers have the same nodes, so none publishes to a former home any more
	settled bool  // and all have handed over: a channel that is not at its home is nowhere
	former  *view // the last settled view, while its homes still serve: see formerAfter
}

// status is what a node tells its peers whenever it changes.
type status struct {
	Eligible bool     // it takes channels
	Peers    []string // the lasting nodes that it is connected to
	Homes    []string // those that take channels in its view, sorted; nil: no status yet
	Done     bool     // it has handed over and follows as that view says

	Disposables []string `json:",omitempty"` // the other nodes that it is connected to
}

// homeOf returns the home of the channel with this hash; nil means this node. The node with the highest score wins.
// So when a node joins or leaves, only its own channels move. On a disposable node, nil means out of reach.
func (v *view) homeOf(a *app, hash uint64) (home *peer) {
	var best uint64
	if v.self {
		best = mix(hash ^ v.seed)
	}
	for _, p := range v.homes {
		if score := mix(hash ^ p.seed); score > best && p.apps[a.ID] != nil {
			home, best = p, score
		}
	}
	for _, seed := range v.unreached {
		if mix(hash^seed) > best {
			return nil
		}
	}
	return home
}

// mayLoseChannels reports whether a node may lose channels: a home was added, or the node is no longer one.
func mayLoseChannels(node string, before, after []string) bool {
	isNew := func(home string) bool { return !slices.Contains(before, home) }
	return slices.ContainsFunc(after, isNew) || slices.Contains(before, node) && !slices.Contains(after, node)
}

func (v *view) broadcast(k *packet) {
	for _, p := range v.peers {
		p.send(k)
	}
}

// hashOf is the same on all nodes: FNV-1a from a seed, mixed.
func hashOf[S ~string | ~[]byte](seed uint64, s S) uint64 {
	h := seed ^ 0xcbf29ce484222325
	for i := range len(s) {
		h = (h ^ uint64(s[i])) * 0x100000001b3
	}
	return mix(h)
}

// mix is the last step of SplitMix64.
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// update builds a new view and sends the peers this node's status. The caller holds mu, so nothing is published
// meanwhile. A peer therefore gets the status between the last event of one view and the first of the next.
func (m *Mesh) update() {
	own := m.newStatus()
	old, v := m.view.Load(), m.newView(own)
	if !own.Eligible {
		m.noteIneligible()
	}

	if mayLoseChannels(m.Node, old.nodes, v.nodes) {
		m.turns.Add(1)
	}
	moved := !slices.Equal(v.nodes, old.nodes) || !slices.Equal(v.lasting, old.lasting) ||
		!slices.Equal(v.unreached, old.unreached)
	changed := moved || !slices.Equal(v.peers, old.peers)
	if moved {
		m.done = false
	}

	m.judge(v)
	if v.settled && (m.serving || m.Disposable || m.lastSettled != nil) {
		m.lastSettled = v
	}
	if v.settled {
		m.doubted.Store(false)
	}
	v.former = v.formerAfter(old, m.Node)

	own.Homes, own.Done = v.nodes, m.done
	if changed || own.Eligible != m.status.Eligible || own.Done != m.status.Done {
		m.status = own
		body, _ := json.Marshal(own) // of strings and numbers
		v.broadcast(&packet{verb: sayStatus, body: body})
	}

	// Storing a view makes moveChannels visit every channel, so an equal one is dropped.
	judged := v.agreed != old.agreed || v.settled != old.settled || v.outnumbered != old.outnumbered
	if changed || judged || len(m.doubts) > 0 {
		m.view.Store(v)
		wake.Signal(m.wake)
	}
}

// newStatus returns the part of this node's status that does not depend on the view.
func (m *Mesh) newStatus() status {
	own := status{Eligible: m.eligible()}
	for _, node := range slices.Sorted(maps.Keys(m.peers)) {
		if !m.peers[node].disposable {
			own.Peers = append(own.Peers, node)
		} else {
			own.Disposables = append(own.Disposables, node)
		}
	}
	return own
}

// noteIneligible notes that this node takes no channels in this round. If it has just given them up because it
// lacks peers, their clients may lack its events.
func (m *Mesh) noteIneligible() {
	m.ineligibleAt = m.round
	if m.serving && m.status.Eligible {
		for _, node := range m.indirectPeers() {
			m.noteApart(node)
		}
	}
}

// formerAfter returns v.former for a view v that replaces old. That is the last settled view, whose homes serve
// during a move. It is nil when v is settled, or when the nodes have agreed that this node hands channels over.
func (v *view) formerAfter(old *view, node string) *view {
	former := old.former
	if old.settled {
		former = old
	}
	if v.settled || v.agreed && former != nil && mayLoseChannels(node, former.nodes, v.nodes) {
		return nil
	}
	return former
}

// rerouted reports whether an event's home differs from its home in the last settled view. The caller holds mu.
func (m *Mesh) rerouted(a *app, t *wshub.Target) bool {
	if m.lastSettled == nil || m.view.Load().settled {
		return false
	}
	former, home := m.lastSettled.homeOf(a, t.Hash), homeOf(t)
	if former == nil || home == nil {
		return former != home
	}
	return former.node != home.node
}

// eligible reports whether this node takes channels. It must reach every node that its peers reach. So if two nodes
// cannot reach each other, the third is the home of all channels.
func (m *Mesh) eligible() bool {
	if len(m.indirectPeers()) == 0 {
		m.completeAt = m.round
	}
	return m.serving && m.round-m.completeAt < lackRounds
}

// indirectPeers returns the lasting nodes that a lasting peer is connected to, but this node is not.
func (m *Mesh) indirectPeers() (nodes []string) {
	for _, p := range m.peers {
		for _, node := range p.status.Peers {
			if !p.disposable && node != m.Node && m.peers[node] == nil {
				nodes = append(nodes, node)
			}
		}
	}
	return nodes
}

func (m *Mesh) newView(own status) *view {
	v := &view{self: own.Eligible, seed: hashOf(0, m.Node)}
	v.outnumbered = !m.hasLeader && 2*(len(own.Peers)+1) < int(m.lasting.Load())+1
	for _, node := range own.Peers {
		p := m.peers[node]
		v.lasting = append(v.lasting, p)
		if p.status.Eligible {
			v.homes = append(v.homes, p)
		}
	}
	v.peers = slices.Clone(v.lasting)
	for _, node := range own.Disposables {
		v.peers = append(v.peers, m.peers[node])
	}

	if !v.self && len(v.homes) == 0 { // no node is eligible, but channels need homes: use all lasting nodes
		v.self, v.homes = !m.Disposable, v.lasting
	}
	if m.Disposable {
		m.findUnreached(v)
	}

	if v.self {
		v.nodes = append(v.nodes, m.Node)
	}
	for _, p := range v.homes {
		v.nodes = append(v.nodes, p.node)
	}
	slices.Sort(v.nodes)
	return v
}

// judge sets agreed and settled in a new view, and forces both after settleRounds. When the nodes really settle
// after that, it puts all channels in doubt.
func (m *Mesh) judge(v *view) {
	v.agreed = len(v.lasting) > 0 || m.round >= m.aloneFrom
	done := m.done
	for _, p := range v.peers {
		same := slices.Equal(p.status.Homes, v.nodes)
		if same && p.status.Done {
			p.inStepAt = m.round
		}
		if !p.disposable || m.waitsFor(p, v) {
			v.agreed, done = v.agreed && same, done && p.status.Done
		}
	}
	v.settled = v.agreed && done

	overdue := m.round-m.settledAt > settleRounds
	switch {
	case v.settled:
		m.settledAt = m.round
		if overdue && !m.Disposable { // any channel may have had two homes
			m.spreadDoubt(packet{body: everyChannel})
		}
	case overdue:
		v.agreed, v.settled = true, true
	}
}

// moveChannels applies each new view to all channels, until the mesh is closed.
func (m *Mesh) moveChannels() {
	var logged []string
	for wake.Wait(m.life, m.wake) {
		m.mu.Lock()
		v, doubts := m.view.Load(), m.doubts
		m.doubts = nil
		m.mu.Unlock()
		for _, k := range doubts {
			m.doubt(&k, 0)
		}

		for c := range m.allChannels() {
			if home := v.homeOf(c.app, c.hash); home != nil {
				home.awaitSpace()
			}
			if c.move(v) {
				m.hub.AwaitShards()
			}
		}
		m.ledger.adopt(v)
		if v.settled && v.self && !slices.Equal(v.nodes, logged) {
			logged = v.nodes
			m.cfg.Log.Info("websocket: the channels have their homes", "nodes", len(v.nodes))
		}

		m.change(func() { m.done = m.done || v.agreed && v == m.view.Load() })
	}
}
