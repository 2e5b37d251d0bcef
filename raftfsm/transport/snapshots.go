package transport

import (
	"errors"

	"github.com/hashicorp/raft"
)

// ErrHere is returned by a snapshot's sink for a data file that has nothing new for this node. The sender hears that
// the file was installed, and continues with entries.
var ErrHere = errors.New("raftfsm: this node already has everything in the data file")

// installing wraps a request to install a data file, so that ErrHere is answered as a success.
func (r *receiver) installing(rpc raft.RPC) raft.RPC {
	if _, ok := rpc.Command.(*raft.InstallSnapshotRequest); !ok {
		return rpc
	}
	return r.amending(rpc, func(out *raft.RPCResponse) {
		if resp, ok := out.Response.(*raft.InstallSnapshotResponse); ok && errors.Is(out.Error, ErrHere) {
			resp.Success, out.Error = true, nil
		}
	})
}

// appending has an append begin after the snapshot, if that is necessary.
func (r *receiver) appending(rpc raft.RPC) raft.RPC {
	if a, ok := rpc.Command.(*raft.AppendEntriesRequest); ok {
		rpc.Command = r.afterSnapshot(a)
	}
	return rpc
}
