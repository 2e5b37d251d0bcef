package transport

import (
	"sync"

	"github.com/hashicorp/raft"
)

// receiver passes the members' requests to raft, and its answers back. It answers heartbeats itself, while raft's main
// goroutine waits for the disk, and leaves all changes of state to that goroutine.
//
// raft normally handles a heartbeat on the goroutine of its connection, so that a follower with a
// slow disk keeps its leader. But that handler also sets term and role, while the main goroutine
// uses both. A leader can then write an entry under its successor's term, and a candidate can fall
// back to a term in which it has voted. Two nodes then have different entries with the same index
// and term, and nothing detects it.
//
// Here a heartbeat of the node's current term is answered at once. raft sees it later, and counts
// it as contact then. A heartbeat of any other term waits for raft, like an append.
type receiver struct {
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

// newReceiver wraps t. The caller must call Close or stop.
func newReceiver(t Member, cfg Config) *receiver {
	r := &receiver{
		Member: t, term: cfg.Term, members: cfg.Members, afterSnapshot: cfg.AfterSnapshot, rpcs: make(chan raft.RPC),
		answered: make(chan raft.RPC, 1), closed: make(chan struct{}), screen: cfg.Screen,
		awaitSync: cfg.AwaitSync,
	}
	go r.forward() // ended by Close
	return r
}

// Consumer implements raft.Transport.
func (r *receiver) Consumer() <-chan raft.RPC { return r.rpcs }

// SetHeartbeatHandler implements raft.Transport. raft's own handler is not used.
func (r *receiver) SetHeartbeatHandler(func(raft.RPC)) {
	r.Member.SetHeartbeatHandler(r.handle)
}

func (r *receiver) handle(rpc raft.RPC) {
	beat, ok := rpc.Command.(*raft.AppendEntriesRequest)
	if !ok || beat.Term != r.term() {
		r.give(rpc)
		return
	}

	rpc.Respond(&raft.AppendEntriesResponse{Term: beat.Term, Success: true}, nil)
	rpc.RespChan = make(chan raft.RPCResponse, 1) // nobody waits for raft's answer
	select {
	case r.answered <- rpc:
	default:
	}
}

// forward passes incoming RPCs to raft.
func (r *receiver) forward() {
	for {
		select {
		case rpc := <-r.Member.Consumer():
			if r.passes(rpc) {
				r.give(r.holding(r.appending(r.installing(r.voting(rpc)))))
			}
		case rpc := <-r.answered:
			r.give(rpc)
		case <-r.closed:
			return
		}
	}
}

// amending wraps a request, so that amend can change or delay raft's answer.
func (r *receiver) amending(rpc raft.RPC, amend func(*raft.RPCResponse)) raft.RPC {
	to, from := rpc.RespChan, make(chan raft.RPCResponse, 1)
	rpc.RespChan = from
	go func() { // ended by raft's answer, or by Close
		select {
		case out := <-from:
			amend(&out)
			to <- out // it is buffered
		case <-r.closed:
		}
	}()
	return rpc
}

// give waits until raft takes the RPC.
func (r *receiver) give(rpc raft.RPC) {
	select {
	case r.rpcs <- rpc:
	case <-r.closed:
	}
}

// stop ends the goroutine of newReceiver, and leaves the wrapped transport open.
func (r *receiver) stop() { r.once.Do(func() { close(r.closed) }) }

// Close implements raft.WithClose.
func (r *receiver) Close() error {
	r.stop()
	return r.Member.Close()
}
