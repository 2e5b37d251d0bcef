package election

import (
	"log/slog"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"pogod/raftfsm/transport"
)

// Tenure follows the terms in which this node leads, and logs why each ends. It wraps the transport, to see transfers.
type Tenure struct {
	transport.Member
	term func() uint64
	log  *slog.Logger

	// Each is a term, or 0.
	leads, resigned, transferred atomic.Uint64
}

// NewTenure wraps the transport of a follower. term returns its current term. Pass it all that raft observes.
func NewTenure(inner transport.Member, term func() uint64, log *slog.Logger) *Tenure {
	return &Tenure{Member: inner, term: term, log: log}
}

// Observe takes the data of a raft.Observation. raft changes its state before its term.
func (t *Tenure) Observe(event any) {
	state, ok := event.(raft.RaftState)
	if !ok {
		return
	}
	if state == raft.Leader {
		t.leads.Store(t.term())
		return
	}

	switch term := t.leads.Swap(0); {
	case term == 0 || state == raft.Shutdown || t.HasResigned(term):
	case term == t.transferred.Load():
		t.log.Info("this node has stepped down: it has asked another node to take over", "term", term)
	default:
		t.log.Warn("this node has stepped down: it has lost contact with the other voters for too long, or one of them "+
			"has begun an election; check the network, and whether a node lacks processor time or memory", "term", term)
	}
}

// Resign ends this node's leadership, if it leads, without waiting for raft. The node sends nothing more in this term,
// so the others elect a leader.
func (t *Tenure) Resign(why string) {
	if term := t.leads.Load(); term != 0 && t.resigned.Swap(term) != term {
		t.log.Warn("this node steps down: "+why, "term", term)
	}
}

// HasResigned reports whether the node must hold back the appends and heartbeats of a term.
func (t *Tenure) HasResigned(term uint64) bool { return t.resigned.Load() == term }

// TimeoutNow implements raft.Transport.
func (t *Tenure) TimeoutNow(
	id raft.ServerID, to raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse,
) error {
	t.transferred.Store(t.leads.Load()) // the election may be over before the answer comes
	err := t.Member.TimeoutNow(id, to, req, resp)
	if err != nil {
		t.transferred.Store(0)
	}
	return err
}
