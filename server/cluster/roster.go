package cluster

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/wake"
	"pogod/raftfsm/disk"
	"pogod/server/cluster/identity"
)

// workerPrefix marks, in raft's configuration, the address of a member that never votes. The configuration is
// replicated and durable, so the mark needs no other place.
const workerPrefix = "worker:"

// raftAddress is where raft finds a node.
func raftAddress(p identity.Peer) raft.ServerAddress {
	switch {
	case p.Credential != "":
		return raft.ServerAddress(workerPrefix + p.ID + ":" + p.Credential)
	case p.Worker:
		return raft.ServerAddress(workerPrefix + p.ID)
	}
	return raft.ServerAddress(p.ID)
}

// nodeAt returns the id of the node at a raft address.
func nodeAt(a raft.ServerAddress) string {
	id, _, _ := strings.Cut(strings.TrimPrefix(string(a), workerPrefix), ":")
	return id
}

func isWorker(s raft.Server) bool { return strings.HasPrefix(string(s.Address), workerPrefix) }

// Roster knows who the members are, which of them are connected, and which one leads. It does no I/O.
type Roster struct {
	*thisNode
	services  *Services
	table     *peerTable
	connected chan struct{} // holds one signal: the connection to the leader is up

	// Guarded by mu:
	peers     map[string]*peer       // the other nodes, by id
	peerConns map[*peerConn]struct{} // all that are up, dialed or accepted
	leader    string                 // as raft last reported it; "": nobody
}

// peer is another node. thisNode.mu guards the fields from conn on.
type peer struct {
	id   string
	wake chan struct{} // holds one signal: its address may have changed

	tried     chan struct{} // closed when the first dial has succeeded or failed
	markTried func()        // closes it, once

	conn       *peerConn     // the dialed connection; nil while it is down
	up         chan struct{} // closed while it is up
	loggedDown bool          // the log says that it is down
	loggedOld  bool          // and that its pogod is too old
	heard      time.Time
	applied    uint64
	trip       time.Duration // round-trip time
	lowSpace   bool          // its disk has little space
	disk       *disk.Latency // as it last said on conn; nil: it has not
	caughtUp   bool          // at the last check it was up and had applied nearly everything
	wiped      time.Time     // when an empty node of its name last asked to join
	signs      signsOfLife
	missed     uint64 // the log's last entry when a transfer to it failed; 0: none has
}

// Member is a node of the cluster.
type Member struct {
	ID         string
	Name       string // what people call it; "" when it is not known
	Address    string // host:port of its cluster port; "" when it is not known
	Voter      bool
	Worker     bool   // it never votes
	Credential string // the name of that of a disposable node
	Leader     bool
	Self       bool
	Up         bool          // the connection to it is up, or it is this node
	LastHeard  time.Time     // zero: never, or it is this node
	Applied    uint64        // as it last reported
	RoundTrip  time.Duration // of the connection; 0: not measured
}

// Members returns the members of raft's configuration, sorted by id. Until this node has one, it uses the peer table.
func (r *Roster) Members() []Member {
	if !wake.Closed(r.serving) {
		return nil
	}

	servers := r.list().servers
	var all []Member
	r.mu.Lock()
	for _, s := range servers {
		m := Member{
			ID: string(s.ID), Name: r.table.name(string(s.ID)), Address: r.table.address(string(s.ID)),
			Voter: s.Suffrage == raft.Voter, Worker: isWorker(s), Leader: string(s.ID) == r.leader,
			Credential: credentialAt(s.Address),
		}
		if m.ID == r.self {
			m.Self, m.Up, m.Applied = true, true, r.services.Applied()
		} else if p := r.peers[m.ID]; p != nil {
			m.Up, m.LastHeard, m.Applied, m.RoundTrip = p.conn != nil, p.heard, p.applied, p.trip
		}
		all = append(all, m)
	}
	r.mu.Unlock()

	slices.SortFunc(all, func(a, b Member) int { return strings.Compare(a.ID, b.ID) })
	return all
}

// Others returns the names of the other members by their ids. It needs no leader.
func (r *Roster) Others() map[string]string {
	names := map[string]string{}
	members := r.list()
	for _, p := range r.table.present() {
		if members.has(p.ID) {
			names[p.ID] = p.Name
		}
	}
	delete(names, r.self)
	return names
}

// Lasting returns the names of the other members that are not disposable, by their ids.
func (r *Roster) Lasting() map[string]string {
	names := r.Others()
	for _, s := range r.list().servers {
		if credentialAt(s.Address) != "" {
			delete(names, string(s.ID))
		}
	}
	return names
}

// Address returns where a node was last known to be, or "".
func (r *Roster) Address(node string) string { return r.table.address(node) }

// memberList is raft's latest configuration. It is at least as new as this node's data, so a node that lags has nothing
// that those on its list may not see.
type memberList struct {
	servers     []raft.Server
	provisional bool // this node has no configuration yet, so the list is that of the peer table
}

// list returns the present list of members.
func (r *Roster) list() memberList {
	if wake.Closed(r.serving) {
		if f := r.services.Raft.GetConfiguration(); f.Error() == nil && len(f.Configuration().Servers) > 0 {
			return memberList{servers: f.Configuration().Servers}
		}
	}

	l := memberList{provisional: true}
	for _, p := range r.table.present() {
		l.servers = append(l.servers, raft.Server{ID: raft.ServerID(p.ID), Suffrage: raft.Nonvoter})
	}
	return l
}

// has reports whether a node is on the list.
func (l memberList) has(node string) bool {
	return slices.ContainsFunc(l.servers, func(s raft.Server) bool { return string(s.ID) == node })
}

// admits reports whether a node is on the list with the credential that its certificate names.
func (l memberList) admits(node, credential string) bool {
	return slices.ContainsFunc(l.servers, func(s raft.Server) bool {
		return string(s.ID) == node && (l.provisional || credentialAt(s.Address) == credential)
	})
}

// leaderNow is the leader as raft last reported it; "" for nobody.
func (r *Roster) leaderNow() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.leader
}

// leads reports whether this node leads, as raft last reported it.
func (r *Roster) leads() bool { return r.leaderNow() == r.self }

func (r *Roster) missesMember() bool {
	return r.leaderNow() == "" || slices.ContainsFunc(r.Members(), func(m Member) bool { return m.Voter && !m.Up })
}

// connections returns all peer connections that are up, dialed or accepted.
func (r *Roster) connections() []*peerConn {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Collect(maps.Keys(r.peerConns))
}

// connTo returns the connection to a node that this one has dialed, nil while it is down.
func (r *Roster) connTo(node string) *peerConn {
	r.mu.Lock()
	defer r.mu.Unlock()
	if p := r.peers[node]; p != nil {
		return p.conn
	}
	return nil
}

// connFrom returns a connection that a node has dialed to this one, or nil.
func (r *Roster) connFrom(node string) *peerConn {
	for _, pc := range r.connections() {
		if pc.node == node && !pc.dialed {
			return pc
		}
	}
	return nil
}

// awaitConn waits until there is a connection to a node, for d at most.
func (r *Roster) awaitConn(node string, d time.Duration) bool {
	r.mu.Lock()
	p := r.peers[node]
	var up chan struct{}
	if p != nil {
		up = p.up
	}
	r.mu.Unlock()
	return r.pause(d, up)
}

// heard notes a sign of life.
func (r *Roster) heard(node string, applied uint64) {
	now := r.clock.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	if p := r.peers[node]; p != nil {
		p.heard, p.applied = now, applied
	}
}

// forget drops a node that is gone from the peer table, or was removed. It reports whether it did.
func (r *Roster) forget(p *peer) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	entry := r.table.get(p.id)
	gone := p.conn == nil && (entry.Version == removed || entry.ID == "")
	if gone {
		delete(r.peers, p.id)
	}
	return gone
}

// replaced reports whether another node now has this node's address. Dialing it would only make
// both sides log errors.
func (r *Roster) replaced(node string) bool {
	address := r.table.address(node)
	return slices.ContainsFunc(r.table.present(), func(p identity.Peer) bool {
		if p.ID == node || p.Address != address {
			return false
		}
		pc := r.connTo(p.ID)
		return p.ID == r.self || pc != nil && pc.k.credential == ""
	})
}
