package raftfsm

import (
	"errors"
	"time"

	"github.com/hashicorp/raft"

	"pogod/raftfsm/disk"
	"pogod/raftfsm/election"
	"pogod/raftfsm/transport"
)

// This file connects a member of a cluster to package election.

var errStalled = errors.New("this node's disk takes no writes")

// electing wraps the transport of a member. Call observeElections when raft runs.
func (g *Group) electing(m transport.Member) transport.Member {
	g.tenure = election.NewTenure(m, g.log.Term, g.cfg.Log)
	g.campaign = election.NewCampaign(g.tenure, election.Config{
		Clock: g.cfg.Clock, Term: g.log.Term, Barred: g.barred, Quit: g.quit,
		SetTimeout: func(d time.Duration) {
			if err := g.reconfigure(func(c *raft.ReloadableConfig) { c.ElectionTimeout = d }); err != nil {
				g.cfg.Log.Error("the time-out of elections was not changed", "error", err)
			}
		},
	})
	return g.campaign
}

// observeElections uses an observer's filter, which raft calls before it goes on. A channel would be too late.
func (g *Group) observeElections() {
	observe := func(event any) {
		if g.Err() != nil { // that is why raft steps down
			g.tenure.Resign("it cannot store changes")
		}
		g.campaign.Observe(event)
		g.tenure.Observe(event)
	}
	g.Raft.RegisterObserver(raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		observe(o.Data)
		return false
	}))
	observe(g.Raft.State())
}

// barred is election.Config.Barred.
func (g *Group) barred() error {
	switch {
	case g.Soundness.IsMarked():
		return errDiffers
	case max(g.log.Pending.Age(), g.FSM.disk.Age()) >= disk.StallsAfter:
		return errStalled
	}
	return nil
}

// Latency says how quick this node's disk is now. It does not wait for the disk.
func (g *Group) Latency() disk.Latency {
	l := disk.Latency{
		Sync:        g.log.SyncTime(),
		Pending:     max(g.log.Pending.Age(), g.FSM.disk.Age()),
		InARow:      g.log.Pending.InARow(),
		LastLong:    max(g.log.Pending.LastLong(), g.FSM.disk.LastLong()),
		LargeAppend: g.log.Large.Longest(),
		Allowance:   g.log.Large.Allowance(),
	}
	l.WroteLarge = g.log.Large.RanWithin(l.InARow)
	if syncs := g.log.Syncs(); syncs.Slow {
		l.SlowMedian = syncs.Median
	}
	return l
}

// Transfer hands leadership to a voter. For "", raft takes the one with the longest log. It first waits for the log's
// writes, because raft's time-out allows for a disk that is slow, but not for a single write that stalls.
func (g *Group) Transfer(to string) error {
	if err := g.log.Drain(); err != nil {
		return err
	}
	if to == "" {
		return g.Raft.LeadershipTransfer().Error()
	}
	return g.Raft.LeadershipTransferToServer(raft.ServerID(to), raft.ServerAddress(to)).Error()
}

// ExpectSyncs is election.Campaign.Expect. It is not for a single node.
func (g *Group) ExpectSyncs(own, voter time.Duration) { g.campaign.Expect(own, voter) }

// Resign is election.Tenure.Resign. It is not for a single node.
func (g *Group) Resign(why string) { g.tenure.Resign(why) }
