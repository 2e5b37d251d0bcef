package cluster

import (
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

const (
	checkEvery  = 500 * time.Millisecond // between two checks for nodes that may become voters
	heardWithin = time.Second            // a new voter must have been heard within this time
	lagWithin   = 1000                   // and may be this many entries behind this node
)

// strayChecks is how many checks in a row must find that a node of the peer table is no member. They take far longer
// than a replaced leader can believe that it still leads.
const strayChecks = 20

// upkeep is the periodic work on the members. Every node ends the connections of outsiders. The leader also gives
// votes, raises the feature level, removes dead disposable nodes, and steps down if its disk is nearly full or slow.
type upkeep struct {
	*thisNode
	services   *Services
	table      *peerTable
	roster     *Roster
	port       *port
	membership *Membership
	disposal   func() Disposal
	holdLevel  uint64
	yielder    *yielder

	// By node id. Only the goroutine of run uses them.
	downSince map[string]time.Duration // by Mono
	strays    map[string]int           // at how many checks in a row the node was no member
}

// run checks the members until Close.
func (u *upkeep) run() {
	for u.ctx.Err() == nil {
		u.port.dropOutsiders()
		u.checkMembers()
		u.pause(checkEvery, nil)
	}
}

// upToDate reports whether the node is up and has applied nearly as much as this one.
// thisNode.mu is held.
func (p *peer) upToDate(applied uint64, now time.Time) bool {
	return p.isUp(now) && p.applied+lagWithin >= applied
}

// isUp reports whether the node is connected, and was just heard. thisNode.mu is held.
func (p *peer) isUp(now time.Time) bool { return p.conn != nil && now.Sub(p.heard) <= heardWithin }

// checkMembers does the leader's periodic work on the members.
func (u *upkeep) checkMembers() {
	leads := u.roster.leads()
	f := u.services.Raft.GetConfiguration()
	if f.Error() != nil {
		return
	}

	servers := f.Configuration().Servers
	if leads {
		u.raise(servers)
		u.yielder.check(servers)
		u.dispose(servers)
		u.dropStrays(servers)
	} else {
		u.downSince, u.strays = nil, nil
	}
	u.promote(f, leads)
}

// promote gives a vote to a member that had caught up at two checks in a row, if this node led at both. It promotes
// only one, because each promotion changes the majority.
//
// A member has caught up if it is at most 1,000 entries behind. The leader's log must still have those entries, or
// the member needs the data file first.
func (u *upkeep) promote(f raft.ConfigurationFuture, leads bool) {
	var ready []string
	own, now := u.services.Applied(), u.clock.Now()
	u.mu.Lock()
	for _, s := range f.Configuration().Servers {
		if p := u.roster.peers[string(s.ID)]; p != nil {
			before := p.caughtUp
			wantsVote := s.Suffrage != raft.Voter && !isWorker(s)
			p.caughtUp = leads && wantsVote && p.upToDate(own, now) && u.services.Reaches(p.applied)
			if before && p.caughtUp {
				ready = append(ready, p.id)
			}
		}
	}
	u.mu.Unlock()
	if len(ready) == 0 {
		return
	}

	id := raft.ServerID(ready[0])
	if err := u.services.Raft.AddVoter(id, raft.ServerAddress(id), f.Index(), raftEnqueue).Error(); err != nil {
		u.log.Debug("a member was not promoted", "node", id, "error", err)
		return
	}
	u.log.Info("node promoted: it has a vote now", "node", id)
}

// raise lifts the cluster's feature level to the highest that all members know, voters or not. It does nothing while a
// member is not connected.
func (u *upkeep) raise(servers []raft.Server) {
	all := u.services.ownLevel(u.holdLevel)
	u.mu.Lock()
	for _, s := range servers {
		if id := string(s.ID); id != u.self {
			p := u.roster.peers[id]
			if p == nil || p.conn == nil {
				all = 0
				break
			}
			all = min(all, p.conn.level)
		}
	}
	u.mu.Unlock()

	if all <= u.services.Level() {
		return
	}
	if err := u.services.Raise(all); err != nil {
		u.log.Debug("the feature level was not raised", "to", all, "error", err)
		return
	}
	u.log.Info("feature level raised: all members know it", "level", all)
}

// dispose removes the disposable nodes that are dead or revoked.
func (u *upkeep) dispose(servers []raft.Server) {
	before, now := u.downSince, u.clock.Mono()
	u.downSince = map[string]time.Duration{}

	for _, s := range servers {
		id, credential := string(s.ID), credentialAt(s.Address)
		why := "its credential is revoked"
		if !u.port.isRevoked(credential) {
			if credential == "" || u.roster.connTo(id) != nil {
				continue
			}
			since, known := before[id]
			if !known {
				since = now + u.startGrace(id)
			}
			u.downSince[id] = since
			why = "it is down"
			if now-since < u.disposal().After {
				continue
			}
		}

		u.log.Info("a worker node is removed: "+why, "node", id, "name", u.table.name(id))
		if err := u.membership.removeHere(Removal{Node: id, Force: true}, false); err != nil {
			u.log.Debug("a worker node was not removed", "node", id, "error", err)
		}
	}
}

// startGrace is the further time for a node that has joined, and has not started yet.
func (u *upkeep) startGrace(node string) time.Duration {
	if u.table.version(node) == 0 {
		return min(5*u.disposal().After, 15*time.Second)
	}
	return 0
}

// dropStrays takes nodes out of the peer table that are no members. A node that was down for long brings back those
// whose removal the others have forgotten.
func (u *upkeep) dropStrays(servers []raft.Server) {
	before := u.strays
	u.strays = map[string]int{}
	for _, p := range u.table.present() {
		if slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == p.ID }) {
			continue
		}
		u.strays[p.ID] = before[p.ID] + 1
		if u.strays[p.ID] >= strayChecks {
			u.table.removeForNow(p.ID)
		}
	}
}
