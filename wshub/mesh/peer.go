package mesh

import (
	"bufio"
	"container/list"
	"encoding/binary"
	"io"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/wshub"
)

const (
	// silenceLimit is how long a peer may send nothing, or read nothing, before it counts as lost.
	silenceLimit = wshub.PauseLimit
	// writePart is how many bytes are written under one deadline. It is also about how many bytes of snapshots the
	// writer makes for one write.
	writePart = 64 << 10
	// maxKeptBuffer is the largest buffer that a connection keeps after a burst, in bytes.
	maxKeptBuffer = 16 * writePart
)

// peer is one connection to the hub of another node. A node that reconnects becomes a new peer.
//
// When the connection is full, a channel does not queue its updates. It notes in owed that it owes the peer its whole
// state, and the writer fetches that later (channel.catchUp). This works in both directions: a home owes a snapshot
// to a follower that is behind, and a follower owes a sayFollow to its home.
//
// An event that was given up must not arrive behind newer ones of its publisher. So a closed connection drops what
// the kernel has not sent. A node that was paused reads nothing that has waited for it, and numbers nothing that it
// had read or held before.
type peer struct {
	mesh    *Mesh
	node    string
	seed    uint64 // the hash of node
	process uint64 // see hello.Process
	heard   uint32 // earlier connections delivered everything sent before this round; 0: there were none
	apps    map[string]*appMark
	conn    net.Conn
	sent    traffic       // what was published to it
	turns   atomic.Uint32 // rises when the peer may start publishing to another home instead, or is lost
	lostAt  atomic.Int64  // the hub's time; 0: it is connected

	disposable bool // see Cluster.ToDisposable

	// Only the reader uses this group.
	gotPayload *wshub.Payload // of the last sayPayload

	// mesh.mu guards this group.
	status   status // the last one that it sent
	saidBye  bool
	isNew    bool   // it was not a known hub: this node had not met it, or it had said bye
	metAt    uint32 // the round in which it was attached
	inStepAt uint32 // the last round in which it was done with this node's view; 0: none

	mu      sync.Mutex // guards the rest
	changed sync.Cond
	out     []byte                     // packets that wait; the writer may have as much again in its hands
	paid    int                        // bytes of those that the writer has made itself, and is about to take
	owed    list.List                  // of *channel: those that have something to say when the writer has time
	places  map[*channel]*list.Element // in owed, which has each channel once
	closed  bool

	sentPayload *wshub.Payload // of the last sayPayload
}

func newPeer(m *Mesh, node string, conn net.Conn) *peer {
	p := &peer{mesh: m, node: node, seed: hashOf(0, node), conn: conn, places: map[*channel]*list.Element{}}
	p.changed.L = &p.mu
	return p
}

// gone reports whether the peer may have gone on without this node, so that later packets may have overtaken its own.
// The order of the checks matters: mesh.ping detaches the peers before it ends the silence.
func (p *peer) gone() bool { return p.mesh.wasSilent() || p.lostAt.Load() != 0 }

// limit is how many bytes may wait before events are dropped and publishing is refused.
func (p *peer) limit() int { return int(p.mesh.cfg.MaxPendingBytes / 8) }

// overdraft is how many bytes may wait beyond the limit, for packets that cannot be dropped.
func (p *peer) overdraft() int { return int(2 * p.mesh.cfg.MaxOutgoingBytes) }

func (p *peer) full() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.out)-p.paid >= p.limit()
}

// offer sends a packet unless the connection is full, and reports whether it did. It never blocks.
func (p *peer) offer(k *packet) bool {
	if p.full() {
		return false
	}
	p.send(k)
	return true
}

// send sends a packet that cannot be dropped. If even the overdraft is used up, it closes the connection. It never
// blocks.
func (p *peer) send(k *packet) {
	p.mu.Lock()
	hopeless := p.hopeless()
	if !hopeless && !p.closed {
		p.put(k)
	}
	p.mu.Unlock()

	p.changed.Broadcast()
	if hopeless {
		p.close()
	}
}

// hopeless reports whether even the overdraft is used up. The caller holds mu.
func (p *peer) hopeless() bool { return len(p.out) > p.limit()+p.overdraft() }

// put adds a packet to those that wait. The caller holds mu.
func (p *peer) put(k *packet) {
	if f := p.mesh.Features(); k.payload == nil {
		p.out = k.appendTo(p.out, f)
	} else {
		p.putShared(*k, f)
	}
}

// awaitSpace makes a bulk sender wait, so that half of the limit stays free for events.
func (p *peer) awaitSpace() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.out) > p.limit()/2 && !p.closed {
		p.changed.Wait()
	}
}

// clogged reports whether so many channels wait for the writer that no new one should.
func (p *peer) clogged() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return int64(p.owed.Len()) >= p.mesh.cfg.MaxPendingBytes/wshub.ChannelCost
}

// owe makes the writer call c.catchUp when it has time.
func (p *peer) owe(c *channel) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed && p.places[c] == nil {
		p.places[c] = p.owed.PushBack(c)
		p.changed.Broadcast()
	}
}

// pay is send for the writer. The packet does not make the connection full, for any client can ask for a snapshot.
func (p *peer) pay(k *packet) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		before := len(p.out)
		p.out = k.appendTo(p.out, p.mesh.Features())
		p.paid += len(p.out) - before
	}
}

// oweNothing takes owe back.
func (p *peer) oweNothing(c *channel) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if place := p.places[c]; place != nil {
		p.owed.Remove(place)
		delete(p.places, c)
	}
}

func (p *peer) close() {
	p.mu.Lock()
	p.closed, p.out, p.places, p.sentPayload = true, nil, nil, nil
	p.owed.Init()
	p.mu.Unlock()

	p.changed.Broadcast()
	_ = p.conn.Close() // which ends reader and writer
}

// write writes until the connection ends. During one write, the next packets gather in p.out.
func (p *peer) write() {
	var b []byte
	for {
		if cap(b) > maxKeptBuffer {
			b = nil // do not keep the large buffer of a burst
		}
		var more bool
		if b, more = p.take(b[:0]); !more {
			return
		}

		for part := range slices.Chunk(b, writePart) {
			_ = p.conn.SetWriteDeadline(time.Now().Add(silenceLimit)) // or the write fails
			if _, err := p.conn.Write(part); err != nil {
				p.close()
				return
			}
		}
	}
}

// take waits for bytes to write and returns them, with the packets of some owed channels. spare becomes p.out.
func (p *peer) take(spare []byte) (b []byte, more bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.out) == 0 && p.owed.Len() == 0 {
		if p.closed {
			return nil, false
		}
		p.changed.Wait()
	}

	for enough := len(p.out) + writePart; p.owed.Len() > 0 && len(p.out) < enough; {
		c := p.owed.Remove(p.owed.Front()).(*channel)
		delete(p.places, c)
		p.mu.Unlock() // a channel's lock comes first
		c.catchUp(p)
		p.mu.Lock()
	}

	b, p.out, p.paid = p.out, spare, 0
	p.changed.Broadcast()
	return b, true
}

// Read implements io.Reader. Bytes count as a sign of life, so a slow line is not a dead one.
func (p *peer) Read(b []byte) (int, error) {
	_ = p.conn.SetReadDeadline(time.Now().Add(silenceLimit)) // or the read fails
	return p.conn.Read(b)
}

func readPacket(r *bufio.Reader, k *packet) error {
	b, err := readBytes(r, lengthBytes)
	if err != nil {
		return err
	}
	if b, err = readBytes(r, int(binary.BigEndian.Uint32(b))); err != nil {
		return err
	}
	if k.decode(b) != nil || !k.valid() {
		return errPacket
	}
	return nil
}

// readBytes returns n bytes, which are valid until the next read. It allocates as bytes arrive, so a wrong n cannot
// exhaust the memory.
func readBytes(r *bufio.Reader, n int) ([]byte, error) {
	if n <= r.Size() {
		b, err := r.Peek(n)
		_, _ = r.Discard(len(b)) // they are in the buffer
		return b, err
	}

	b, err := io.ReadAll(io.LimitReader(r, int64(n)))
	if err == nil && len(b) < n {
		err = io.ErrUnexpectedEOF
	}
	return b, err
}
