package transport

import (
	"errors"
	"slices"

	"github.com/hashicorp/raft"
)

// raft takes entries for stored as soon as it has appended them, which is before their sync. So an answer that counts
// entries for a commit is held twice: until the follower has synced them, and until the leader has. ../DESIGN.md says
// why that is safe.

// errUnsynced is returned in place of an answer whose entries this node will never sync.
var errUnsynced = errors.New("raftfsm: the log has not stored these entries")

// disk is this node's; see Config.Synced and Config.Stopped.
type disk struct {
	synced  func(index uint64) <-chan struct{}
	stopped <-chan struct{}
}

func diskOf(cfg Config) disk { return disk{cfg.Synced, cfg.Stopped} }

// isRefusal reports whether an answer ends a pipeline.
func isRefusal(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	return !resp.Success || resp.Term > args.Term
}

// counts reports whether an answer can commit an entry. All others pass at once, so that the leader keeps its lease
// and hears of a later term.
func counts(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	return len(args.Entries) > 0 && !isRefusal(args, resp)
}

// hold returns when an answer may go on.
func (d disk) hold(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if !counts(args, resp) {
		return nil
	}
	select {
	case <-d.synced(LastOf(args)):
		return nil
	case <-d.stopped:
		return errUnsynced
	}
}

// holding wraps a leader's append, so that this node's answer is held.
func (h *heartbeats) holding(rpc raft.RPC) raft.RPC {
	args, ok := rpc.Command.(*raft.AppendEntriesRequest)
	if !ok || len(args.Entries) == 0 {
		return rpc
	}
	return h.amending(rpc, func(r *raft.RPCResponse) {
		if resp, ok := r.Response.(*raft.AppendEntriesResponse); ok {
			if err := h.disk.hold(args, resp); err != nil {
				resp.Success, r.Error = false, err
			}
		}
	})
}

// take passes answers to raft up to the first refusal, after which raft reads no more. It takes each one at once, also
// those that it must hold or drop: the transport sends nothing while answers wait, and raft would hang in its send.
func (p *pipeline) take() {
	var held []raft.AppendFuture // the log bounds its unsynced entries, and so these
	for {
		var synced <-chan struct{}
		if len(held) > 0 {
			synced = p.a.disk.synced(LastOf(held[0].Request()))
		}

		select {
		case f := <-p.AppendPipeline.Consumer():
			switch {
			case p.refused.Load():
			case counts(f.Request(), f.Response()):
				held = append(held, f)
			case isRefusal(f.Request(), f.Response()):
				held = nil // raft sends their entries again
				p.refused.Store(true)
				p.pass(f)
			default:
				p.pass(f)
			}
		case <-synced:
			p.pass(held[0])
			held = slices.Delete(held, 0, 1)
		case <-p.stop:
			return
		}
	}
}

// pass waits until raft takes an answer.
func (p *pipeline) pass(f raft.AppendFuture) {
	select {
	case p.answers <- f:
	case <-p.stop:
	}
}
