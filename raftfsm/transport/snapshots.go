package transport

import (
	"errors"

	"github.com/hashicorp/raft"
)

// ErrHere is returned by a snapshot's sink for a data file that has nothing new for this node. The sender hears that
// the file was installed, and continues with entries.
var ErrHere = errors.New("raftfsm: this node already has everything in the data file")

// installing wraps a request to install a data file, so that ErrHere is answered as a success.
func (h *heartbeats) installing(rpc raft.RPC) raft.RPC {
	if _, ok := rpc.Command.(*raft.InstallSnapshotRequest); !ok {
		return rpc
	}
	return h.amending(rpc, func(r *raft.RPCResponse) {
		if resp, ok := r.Response.(*raft.InstallSnapshotResponse); ok && errors.Is(r.Error, ErrHere) {
			resp.Success, r.Error = true, nil
		}
	})
}

// appending has an append begin after the snapshot, if that is necessary.
func (h *heartbeats) appending(rpc raft.RPC) raft.RPC {
	if a, ok := rpc.Command.(*raft.AppendEntriesRequest); ok {
		rpc.Command = h.afterSnapshot(a)
	}
	return rpc
}
