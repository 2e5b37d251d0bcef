package transport

import (
	"slices"

	"github.com/hashicorp/raft"
)

// raft takes entries for stored as soon as it has appended them, which is before their sync. So an answer that counts
// entries for a commit is held twice: until the follower has synced them, and until the leader has. ../DESIGN.md says
// why that is safe.

// isRefusal reports whether an answer ends a pipeline.
func isRefusal(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	return !resp.Success || resp.Term > args.Term
}

// counts reports whether an answer can commit an entry. No other is held, so that the leader keeps its lease and hears
// of a later term.
func counts(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	return len(args.Entries) > 0 && !isRefusal(args, resp)
}

// holdAnswer returns when an answer may go on. awaitSync is Config.AwaitSync.
func holdAnswer(awaitSync func(uint64) error, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if !counts(args, resp) {
		return nil
	}
	return awaitSync(LastOf(args))
}

// holding wraps a leader's append, so that this node's answer is held.
func (r *receiver) holding(rpc raft.RPC) raft.RPC {
	args, ok := rpc.Command.(*raft.AppendEntriesRequest)
	if !ok || len(args.Entries) == 0 {
		return rpc
	}
	return r.amending(rpc, func(out *raft.RPCResponse) {
		if resp, ok := out.Response.(*raft.AppendEntriesResponse); ok {
			if err := holdAnswer(r.awaitSync, args, resp); err != nil {
				resp.Success, out.Error = false, err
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
			synced = p.sender.synced(LastOf(held[0].Request()))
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
