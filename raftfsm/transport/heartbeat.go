package transport

import (
	"sync"

	"github.com/hashicorp/raft"
)

// heartbeats is a transport that answers heartbeats while raft's main goroutine waits for the disk.
// It leaves all changes of state to that goroutine.
//
// raft normally handles a heartbeat on the goroutine of its connection, so that a follower with a
// slow disk keeps its leader. But that handler also sets term and role, while the main goroutine
// uses both. A leader can then write an entry under its successor's term, and a candidate can fall
// back to a term in which it has voted. Two nodes then have different entries with the same index
// and term, and nothing detects it.
//
// Here a heartbeat of the node's current term is answered at once. raft sees it later, and counts
// it as contact then. A heartbeat of any other term waits for raft, like an append.
type heartbeats struct {
	Member
	term    func() uint64        // this node's current term
	members func() []raft.Server // this node's latest configuration

	afterSnapshot func(*raft.AppendEntriesRequest) *raft.AppendEntriesRequest
	screen        func(request any) (again uint64, err error)
	awaitSync     func(index uint64) error

	rpcs     chan raft.RPC // read by raft's main goroutine
	answered chan raft.RPC // holds one: another, 50 ms later, would tell raft nothing new
	closed   chan struct{}
	once     sync.Once
}

// newHeartbeats wraps t. The caller must call Close or stop.
func newHeartbeats(t Member, cfg Config) *heartbeats {
	h := &heartbeats{
		Member: t, term: cfg.Term, members: cfg.Members, afterSnapshot: cfg.AfterSnapshot, rpcs: make(chan raft.RPC),
		answered: make(chan raft.RPC, 1), closed: make(chan struct{}), screen: cfg.Screen,
		awaitSync: cfg.AwaitSync,
	}
	go h.forward() // ended by Close
	return h
}

// Consumer implements raft.Transport.
func (h *heartbeats) Consumer() <-chan raft.RPC { return h.rpcs }

// SetHeartbeatHandler implements raft.Transport. raft's own handler is not used.
func (h *heartbeats) SetHeartbeatHandler(func(raft.RPC)) {
	h.Member.SetHeartbeatHandler(h.handle)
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

// forward passes incoming RPCs to raft.
func (h *heartbeats) forward() {
	for {
		select {
		case rpc := <-h.Member.Consumer():
			if h.passes(rpc) {
				h.give(h.holding(h.appending(h.installing(h.voting(rpc)))))
			}
		case rpc := <-h.answered:
			h.give(rpc)
		case <-h.closed:
			return
		}
	}
}

// amending wraps a request, so that amend can change or delay raft's answer.
func (h *heartbeats) amending(rpc raft.RPC, amend func(*raft.RPCResponse)) raft.RPC {
	to, from := rpc.RespChan, make(chan raft.RPCResponse, 1)
	rpc.RespChan = from
	go func() { // ended by raft's answer, or by Close
		select {
		case r := <-from:
			amend(&r)
			to <- r // it is buffered
		case <-h.closed:
		}
	}()
	return rpc
}

// give waits until raft takes the RPC.
func (h *heartbeats) give(rpc raft.RPC) {
	select {
	case h.rpcs <- rpc:
	case <-h.closed:
	}
}

// stop ends the goroutine of newHeartbeats, and leaves the wrapped transport open.
func (h *heartbeats) stop() { h.once.Do(func() { close(h.closed) }) }

// Close implements raft.WithClose.
func (h *heartbeats) Close() error {
	h.stop()
	return h.Member.Close()
}
