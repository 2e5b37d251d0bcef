package cluster

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync/atomic"
	"time"

	msgpack "github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"

	"pogod/internal/wake"
	"pogod/raftfsm/wal"
)

// The first byte of a request, as raft.NetworkTransport sends it. The request follows in MessagePack. Its answer is the
// text of an error, and then the response.
const (
	rpcAppendEntries   = 0
	rpcRequestVote     = 1
	rpcInstallSnapshot = 2 // the data file follows the request
	rpcTimeoutNow      = 3
	rpcRequestPreVote  = 4
)

// raftServer takes the place of the receiving half of raft.NetworkTransport, whose decoder cannot be configured. That
// one copies an entry again for every 256 KiB that arrive, and so allocates 458 MiB for an entry of 15 MiB.
type raftServer struct {
	rpcs      chan raft.RPC // unbuffered
	heartbeat atomic.Pointer[func(raft.RPC)]
	closed    <-chan struct{}
}

// serve answers the requests of a connection, one after the other. It returns why it has ended.
func (s *raftServer) serve(k io.ReadWriter) error {
	handle := &msgpack.MsgpackHandle{}
	handle.MaxInitLen = wal.MaxEntry
	r := bufio.NewReaderSize(k, 64<<10)
	w := bufio.NewWriter(k)
	decoder := msgpack.NewDecoder(r, handle)
	encoder := msgpack.NewEncoder(w, handle)

	for {
		rpc, err := readRPC(r, decoder)
		if err != nil {
			return err
		}
		answer, err := s.call(rpc)
		if err != nil {
			return err
		}

		text := ""
		if answer.Error != nil {
			text = answer.Error.Error()
		}
		if err := errors.Join(encoder.Encode(text), encoder.Encode(answer.Response), w.Flush()); err != nil {
			return err
		}
	}
}

// readRPC reads a request. decoder reads from r.
func readRPC(r *bufio.Reader, decoder *msgpack.Decoder) (rpc raft.RPC, err error) {
	kind, err := r.ReadByte()
	if err != nil {
		return rpc, err
	}
	switch kind {
	case rpcAppendEntries:
		rpc.Command = new(raft.AppendEntriesRequest)
	case rpcRequestVote:
		rpc.Command = new(raft.RequestVoteRequest)
	case rpcInstallSnapshot:
		rpc.Command = new(raft.InstallSnapshotRequest)
	case rpcTimeoutNow:
		rpc.Command = new(raft.TimeoutNowRequest)
	case rpcRequestPreVote:
		rpc.Command = new(raft.RequestPreVoteRequest)
	default:
		return rpc, fmt.Errorf("%w: request %d of raft", errMalformed, kind)
	}

	if err := decoder.Decode(rpc.Command); err != nil {
		return rpc, err
	}
	if install, ok := rpc.Command.(*raft.InstallSnapshotRequest); ok {
		rpc.Reader = io.LimitReader(r, install.Size)
	}
	return rpc, nil
}

// call gives a request to raft, and waits for the answer.
func (s *raftServer) call(rpc raft.RPC) (raft.RPCResponse, error) {
	if wake.Closed(s.closed) { // a node whose raft has stopped must not answer heartbeats
		return raft.RPCResponse{}, net.ErrClosed
	}
	answered := make(chan raft.RPCResponse, 1)
	rpc.RespChan = answered

	if handle := s.heartbeat.Load(); handle != nil && isHeartbeat(rpc.Command) {
		(*handle)(rpc)
	} else {
		select {
		case s.rpcs <- rpc:
		case <-s.closed:
		case <-time.After(raftTimeout): // the sender has given up, and each new try would keep another copy here
			return raft.RPCResponse{}, os.ErrDeadlineExceeded
		}
	}

	select {
	case answer := <-answered:
		return answer, nil
	case <-s.closed:
		return raft.RPCResponse{}, net.ErrClosed
	}
}

// isHeartbeat reports whether a request is an append that names only its term and its leader.
func isHeartbeat(request any) bool {
	a, ok := request.(*raft.AppendEntriesRequest)
	return ok && a.Term != 0 && len(a.Addr) > 0 &&
		a.PrevLogEntry == 0 && a.PrevLogTerm == 0 && len(a.Entries) == 0 && a.LeaderCommitIndex == 0
}
