package transport

import (
	"errors"
	"slices"

	"github.com/hashicorp/raft"
)

// raft counts the leader's own log as soon as it has appended to it, which is before the sync. So each answer that
// would count a follower is held until the leader's disk has the same entries. ../DESIGN.md says why that is safe.

// errUnsynced is returned in place of an answer whose entries the leader will never sync.
var errUnsynced = errors.New("raftfsm: the leader's log has not stored these entries")

// isRefusal reports whether an answer ends a pipeline.
func isRefusal(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	return !resp.Success || resp.Term > args.Term
}

// counts reports whether an answer can commit an entry. All others pass at once, so that the leader keeps its lease
// and hears of a later term.
func counts(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	return len(args.Entries) > 0 && !isRefusal(args, resp)
}

// hold returns when raft may have an answer.
func (a *announcer) hold(args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if !counts(args, resp) {
		return nil
	}
	select {
	case <-a.synced(LastOf(args)):
		return nil
	case <-a.stopped:
		return errUnsynced
	}
}

// take passes answers to raft up to the first refusal, after which raft reads no more. It takes each one at once, also
// those that it must hold or drop: the transport sends nothing while answers wait, and raft would hang in its send.
func (p *pipeline) take() {
	var held []raft.AppendFuture // the log bounds its unsynced entries, and so these
	for {
		var synced <-chan struct{}
		if len(held) > 0 {
			synced = p.a.synced(LastOf(held[0].Request()))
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
