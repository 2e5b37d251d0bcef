package cluster

import (
	"bufio"
	"cmp"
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
// one copies an entry again for every 256 KiB that arrive, and so allocates 458 MiB for an entry of 15 MiB. It
// also serves one request of a connection at a time.
type raftServer struct {
	rpcs      chan raft.RPC // unbuffered
	heartbeat atomic.Pointer[func(raft.RPC)]
	closed    <-chan struct{}
}

// futureAnswer holds the answer to a request, once raft has given it.
type futureAnswer chan raft.RPCResponse

// serve answers the requests of a connection, in their order. It reads on while an append waits for its sync. It
// returns why it has ended.
func (s *raftServer) serve(k *raftConn) error {
	handle := &msgpack.MsgpackHandle{}
	handle.MaxInitLen = wal.MaxEntry
	answers := make(chan futureAnswer, raftInFlight) // full: reading pauses

	written := make(chan error, 1)
	go func() { // ended with the reading
		written <- s.writeAnswers(k, handle, answers)
		_ = k.Close() // ends the reading
		for range answers {
		}
	}()

	err := s.readRequests(k, handle, answers)
	close(answers)
	return cmp.Or(<-written, err)
}

func (s *raftServer) readRequests(k *raftConn, handle *msgpack.MsgpackHandle, answers chan<- futureAnswer) error {
	r := bufio.NewReaderSize(k, 64<<10)
	decoder := msgpack.NewDecoder(r, handle)
	for {
		rpc, err := readRPC(r, decoder)
		if err != nil {
			return err
		}
		future, err := s.give(rpc)
		if err != nil {
			return err
		}

		if rpc.Reader != nil { // raft reads the data file from r until it answers
			answer, err := s.await(future)
			if err != nil {
				return err
			}
			future <- answer
		}
		k.endRequest()
		answers <- future
	}
}

func (s *raftServer) writeAnswers(k io.Writer, handle *msgpack.MsgpackHandle, answers <-chan futureAnswer) error {
	w := bufio.NewWriter(k)
	encoder := msgpack.NewEncoder(w, handle)
	for future := range answers {
		answer, err := s.await(future)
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
	return nil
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

// give waits until raft takes a request.
func (s *raftServer) give(rpc raft.RPC) (futureAnswer, error) {
	if wake.Closed(s.closed) { // a node whose raft has stopped must not answer heartbeats
		return nil, net.ErrClosed
	}
	future := make(futureAnswer, 1)
	rpc.RespChan = future

	if handle := s.heartbeat.Load(); handle != nil && isHeartbeat(rpc.Command) {
		(*handle)(rpc)
		return future, nil
	}
	select {
	case s.rpcs <- rpc:
		return future, nil
	case <-s.closed:
		return nil, net.ErrClosed
	case <-time.After(raftTimeout): // the sender has given up, and each new try would keep another copy here
		return nil, os.ErrDeadlineExceeded
	}
}

func (s *raftServer) await(future futureAnswer) (raft.RPCResponse, error) {
	select {
	case answer := <-future:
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
