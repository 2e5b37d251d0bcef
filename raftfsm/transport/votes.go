package transport

import (
	"slices"

	"github.com/hashicorp/raft"
)

// raft refuses a candidate that is no voter in this node's configuration. But this node may have missed the entry that
// made it one, and only a leader can send that entry. If the candidate needs this vote, no leader is ever elected.
//
// Raft's safety does not rest on that check: a node answers vote requests without consulting its configuration (Ongaro's
// dissertation, 4.1). The check keeps former members from raising the term. So it is skipped only for a candidate that
// would get this node's pre-vote: no leader is known, and the candidate's log is not behind. Every other rule of a vote
// stays with raft.

// voting lets the request of such a candidate pass raft's check of the configuration. It returns other RPCs unchanged.
func (r *receiver) voting(rpc raft.RPC) raft.RPC {
	switch req := rpc.Command.(type) {
	case *raft.RequestPreVoteRequest:
		if voter, needed := r.standIn(req.ID); needed {
			vouched := *req
			vouched.ID = voter // a pre-vote stores nothing
			rpc.Command = &vouched
		}
	case *raft.RequestVoteRequest:
		if voter, needed := r.standIn(req.ID); needed && r.wouldVote(voter, req) {
			vouched := *req
			vouched.ID = nil // raft checks no request without an id, and stores the vote under the address
			rpc.Command = &vouched
		}
	}
	return rpc
}

// standIn returns the id of any voter, if the candidate is none as far as this node knows.
func (r *receiver) standIn(candidate []byte) (voter []byte, needed bool) {
	servers := r.members()
	i := slices.IndexFunc(servers, func(s raft.Server) bool { return s.Suffrage == raft.Voter })
	if i < 0 || slices.ContainsFunc(servers, func(s raft.Server) bool {
		return s.Suffrage == raft.Voter && string(s.ID) == string(candidate)
	}) {
		return nil, false
	}
	return []byte(servers[i].ID), true
}

// wouldVote asks this node's raft for a pre-vote, in the name of a voter and with the candidate's term and log.
func (r *receiver) wouldVote(voter []byte, req *raft.RequestVoteRequest) bool {
	pre := &raft.RequestPreVoteRequest{
		RPCHeader: req.RPCHeader, Term: req.Term, LastLogIndex: req.LastLogIndex, LastLogTerm: req.LastLogTerm,
	}
	pre.ID = voter
	answer := make(chan raft.RPCResponse, 1)
	r.give(raft.RPC{Command: pre, RespChan: answer})

	select {
	case out := <-answer:
		resp, ok := out.Response.(*raft.RequestPreVoteResponse)
		return ok && resp.Granted
	case <-r.closed:
		return false
	}
}
