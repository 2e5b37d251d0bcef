package cluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/raftfsm/leader"
	"pogod/raftfsm/proposer"
)

const (
	// silence is how long a connection may be silent, and how long writing a part of a frame may
	// take. pingEvery is how often each side sends a ping.
	silence   = 2 * time.Second
	pingEvery = 500 * time.Millisecond

	// maxRequests bounds the unanswered requests on a connection, at each end. At the limit the
	// sender fails further requests, and the receiver stops reading.
	maxRequests = 1024

	// maxQueue bounds the frames that wait to be written. More means a peer that writes
	// but does not read, and ends the connection.
	maxQueue = 8 * maxRequests

	// largeRequest is the size above which a request is dear to send again (setLeader), or to hold (intake).
	largeRequest = 1 << 20
)

var (
	errLost          = errors.New("the connection was lost before the answer came")
	errLeaderChanged = errors.New("the leader changed before the answer came")
)

// Unanswered reports whether a request has failed without an answer, so that it may still be on its way.
func Unanswered(err error) bool {
	return errors.Is(err, errLost) || errors.Is(err, errLeaderChanged) || errors.Is(err, net.ErrClosed)
}

// peerConn is one connection between two nodes, dialed or accepted. Both sides may ask, and
// both answer; nodes ask on the connections that they have dialed, except in Overtake.
//
// Both sides ping, because a side that only answered would go silent while it reads a large batch. Any byte counts
// as a sign of life, so a slow connection is not mistaken for a dead one.
type peerConn struct {
	features func() *command.Features // of the cluster

	k     *conn
	node  string        // the other side
	wake  chan struct{} // holds one signal: frames wait
	quit  chan struct{} // closed when the connection has ended
	slots chan struct{} // the other side's requests that this one works on

	dialed  bool           // by this node
	level   uint64         // the feature level of the other side
	credits leader.Credits // the other side's last credits; only the reader uses it

	mu      sync.Mutex // guards the rest
	queue   []outgoing
	pending map[uint64]*request
	lastID  uint64
	ended   bool
}

// outgoing is a frame that waits to be written.
type outgoing struct {
	parts [][]byte
	r     *request // nil: no answer is awaited
}

// request waits for its answer. begun is guarded by the connection's mu, the rest by done.
type request struct {
	pc    *peerConn
	own   bool // it is for this peer itself, not for the leader
	large bool // its frame has more than largeRequest bytes
	id    uint64
	begun bool          // its frame may be on its way
	done  chan struct{} // closed with body or err set
	body  []byte
	err   error
}

func (r *request) largeAndBegun() bool { return r.large && r.begun }

func newPeerConn(k *conn, features func() *command.Features) *peerConn {
	return &peerConn{
		k: k, node: k.node, features: features,
		wake: make(chan struct{}, 1), quit: make(chan struct{}), slots: make(chan struct{}, maxRequests),
		pending: map[uint64]*request{},
	}
}

// heldBack reports whether a frame is above the cluster's feature level.
func (pc *peerConn) heldBack(frame []byte) bool {
	return !pc.features().PeerFrames.Has(uint64(frame[4]))
}

// post queues a frame without an answer; it is dropped when the connection has ended, or if it is held back.
func (pc *peerConn) post(b []byte, id uint64) {
	if pc.heldBack(b) {
		return
	}

	seal(b, id)
	pc.mu.Lock()
	full := len(pc.queue) >= maxQueue
	if !pc.ended && !full {
		pc.enqueue(outgoing{parts: [][]byte{b}})
	}
	pc.mu.Unlock()
	if full {
		pc.end()
	}
}

// enqueue passes a frame to the writer. mu is held.
func (pc *peerConn) enqueue(o outgoing) {
	pc.queue = append(pc.queue, o)
	wake.Signal(pc.wake)
}

// request queues a frame that expects an answer, and consists of b and rest. Frames are written in the order of the
// calls.
func (pc *peerConn) request(b []byte, rest ...[]byte) *request {
	return pc.await(&request{pc: pc, large: frameSize(b, rest) > largeRequest, done: make(chan struct{})}, b, rest...)
}

// requestOf is request for the peer itself: a change of the leader does not fail it.
func (pc *peerConn) requestOf(b []byte) *request {
	return pc.await(&request{pc: pc, own: true, done: make(chan struct{})}, b)
}

func (pc *peerConn) await(r *request, b []byte, rest ...[]byte) *request {
	pc.mu.Lock()
	defer pc.mu.Unlock()

	switch {
	case pc.ended:
		r.err = fmt.Errorf("%w: the connection to node %s is down", proposer.ErrNotSent, pc.node)
	case pc.heldBack(b):
		r.err = fmt.Errorf("%w: %w", ErrDeclined, command.ErrHeldBack)
	case len(pc.pending) >= maxRequests:
		r.err = fmt.Errorf("%w: %d requests to node %s wait already", proposer.ErrNotSent, maxRequests, pc.node)
	case frameSize(b, rest)-4 > maxFrame:
		r.err = fmt.Errorf("%w: a frame of %d bytes", proposer.ErrNotSent, frameSize(b, rest))
	default:
		pc.lastID++
		r.id = pc.lastID
		seal(b, r.id, rest...)
		pc.pending[r.id] = r
		pc.enqueue(outgoing{append([][]byte{b}, rest...), r})
		return r
	}
	close(r.done)
	return r
}

// wait returns the answer. If ctx ends first, the request is abandoned.
func (r *request) wait(ctx context.Context) (answer, error) {
	select {
	case <-r.done:
	case <-ctx.Done():
		r.pc.mu.Lock()
		delete(r.pc.pending, r.id)
		r.pc.mu.Unlock()
		return answer{}, ctx.Err()
	}
	if r.err != nil {
		return answer{}, r.err
	}

	f := fields{b: r.body}
	a := f.answer()
	if err := f.done(); err != nil {
		return answer{}, err
	}
	return a, a.err(r.pc.node)
}

// answered delivers an answer to its request. It drops an answer that nobody waits for.
func (pc *peerConn) answered(f frame) {
	pc.mu.Lock()
	defer pc.mu.Unlock()
	if r := pc.pending[f.id]; r != nil {
		delete(pc.pending, f.id)
		r.body = f.body
		close(r.done)
	}
}

// failPending fails the requests that wait for the leader, or all requests if the connection has ended. A request whose
// writing has not begun fails with proposer.ErrNotSent, and will never be written.
func (pc *peerConn) failPending(reason error) {
	pc.failPendingExcept(reason, func(*request) bool { return false })
}

// failPendingExcept is failPending for the requests that are not spared. spared is called with mu held.
func (pc *peerConn) failPendingExcept(reason error, spared func(*request) bool) {
	pc.mu.Lock()
	defer pc.mu.Unlock()
	for id, r := range pc.pending {
		if spared(r) || r.own && !pc.ended {
			continue
		}
		r.err = fmt.Errorf("node %s: %w", pc.node, reason)
		if !r.begun {
			r.err = fmt.Errorf("%w: %w", proposer.ErrNotSent, r.err)
		}
		delete(pc.pending, id)
		close(r.done)
	}
}

// end closes the connection and fails the pending requests. It is idempotent.
func (pc *peerConn) end() {
	pc.mu.Lock()
	if !pc.ended {
		pc.ended = true
		pc.queue = nil
		close(pc.quit)
	}
	pc.mu.Unlock()
	_ = pc.k.Close()
	pc.failPending(errLost)
}

// next takes the next frame to be written, nil when there is none. A request that nobody
// waits for any more is skipped.
func (pc *peerConn) next() (parts [][]byte) {
	pc.mu.Lock()
	defer pc.mu.Unlock()
	for len(pc.queue) > 0 {
		o := pc.queue[0]
		pc.queue[0] = outgoing{}
		pc.queue = pc.queue[1:]
		if o.r == nil {
			return o.parts
		}
		if pc.pending[o.r.id] == o.r {
			o.r.begun = true
			return o.parts
		}
	}
	return nil
}

// write writes frames until the connection ends.
func (pc *peerConn) write() {
	defer pc.end()
	w := bufio.NewWriterSize(paced{pc.k}, 64<<10)
	for {
		if parts := pc.next(); parts != nil {
			for _, b := range parts {
				if _, err := w.Write(b); err != nil {
					return
				}
			}
			continue
		}

		if err := w.Flush(); err != nil {
			return
		}
		select {
		case <-pc.wake:
		case <-pc.quit:
			return
		}
	}
}

// paced bounds how long a connection may make no progress, whatever the size of its frames.
type paced struct{ *conn }

func (p paced) Read(b []byte) (int, error) {
	if err := p.SetReadDeadline(time.Now().Add(silence)); err != nil {
		return 0, err
	}
	n, err := p.conn.Read(b)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		err = fmt.Errorf("nothing heard for %s: %w", silence, err)
	}
	return n, err
}

func (p paced) Write(b []byte) (n int, err error) {
	const part = 128 << 10
	for n < len(b) && err == nil {
		if err = p.SetWriteDeadline(time.Now().Add(silence)); err != nil {
			return n, err
		}
		var m int
		m, err = p.conn.Write(b[n:min(n+part, len(b))])
		n += m
	}
	return n, err
}
