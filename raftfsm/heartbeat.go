package raftfsm

import (
	"sync"

	"github.com/hashicorp/raft"
)

// heartbeats is a transport that answers heartbeats while raft's main goroutine waits for
// the disk, and leaves what they change to that goroutine.
//
// raft has them handled on the goroutine of their connection, so that a follower with a
// slow disk keeps its leader. But its handler also sets term and role, beside the main
// goroutine that works with both: a leader can write an entry under the term of its
// successor, and a candidate can fall back into a term in which it has voted. Two nodes
// then have different entries with the same index and term, and nothing finds that out.
//
// Here a heartbeat of the term that the node is in is answered at once, and raft sees it
// when it has time: it counts as contact then. Any other waits for raft like an append.
type heartbeats struct {
	memberTransport
	term     func() uint64 // that this node is in
	rpcs     chan raft.RPC // what raft's main goroutine takes
	answered chan raft.RPC // holds one: another, 50 ms later, would tell raft nothing new
	closed   chan struct{}
	once     sync.Once
}

// newHeartbeats is to be closed, or stopped.
func newHeartbeats(t memberTransport, term func() uint64) *heartbeats {
	h := &heartbeats{
		memberTransport: t, term: term, rpcs: make(chan raft.RPC), answered: make(chan raft.RPC, 1),
		closed: make(chan struct{}),
	}
	go h.forward() // ended by Close
	return h
}

// Consumer implements raft.Transport.
func (h *heartbeats) Consumer() <-chan raft.RPC { return h.rpcs }

// SetHeartbeatHandler implements raft.Transport. raft's own handler is not used.
func (h *heartbeats) SetHeartbeatHandler(plain func(raft.RPC)) {
	if seeded("plain-heartbeat") {
		h.memberTransport.SetHeartbeatHandler(plain)
		return
	}
	h.memberTransport.SetHeartbeatHandler(h.handle)
}

func (h *heartbeats) handle(rpc raft.RPC) {
	beat, ok := rpc.Command.(*raft.AppendEntriesRequest)
	if !ok || beat.Term != h.term() {
		h.give(rpc)
		return
	}

	rpc.Respond(&raft.AppendEntriesResponse{Term: beat.Term, Success: true}, nil)
	rpc.RespChan = make(chan raft.RPCResponse, 1) // nobody waits for raft's answer
	select {
	case h.answered <- rpc:
	default:
	}
}

// forward gives raft what comes.
func (h *heartbeats) forward() {
	for {
		select {
		case rpc := <-h.memberTransport.Consumer():
			h.give(h.installing(rpc))
		case rpc := <-h.answered:
			h.give(rpc)
		case <-h.closed:
			return
		}
	}
}

// give waits until raft takes it.
func (h *heartbeats) give(rpc raft.RPC) {
	select {
	case h.rpcs <- rpc:
	case <-h.closed:
	}
}

// stop ends what newHeartbeats began, and leaves the transport below open.
func (h *heartbeats) stop() { h.once.Do(func() { close(h.closed) }) }

// Close implements raft.WithClose.
func (h *heartbeats) Close() error {
	h.stop()
	return h.memberTransport.Close()
}
