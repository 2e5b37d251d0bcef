package transport

import "github.com/hashicorp/raft"

// passes reports whether raft may get a request. If not, it has answered the request. See Config.Screen.
func (r *receiver) passes(rpc raft.RPC) bool {
	if r.screen == nil {
		return true
	}
	again, err := r.screen(rpc.Command)
	if again == 0 && err == nil {
		return true
	}
	a, isAppend := rpc.Command.(*raft.AppendEntriesRequest)
	if !isAppend {
		rpc.Respond(nil, err)
		return false
	}

	// The leader goes back to the entry after LastLog. What it has counted for a commit stays counted.
	refusal := &raft.AppendEntriesResponse{Term: a.Term, LastLog: max(again, 1) - 1, NoRetryBackoff: true}
	rpc.Respond(refusal, err)
	return false
}
