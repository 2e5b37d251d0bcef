package memory

import (
	"io"
	"sync"
	"time"
)

// A peer has stalled if it has moved fewer than leastProgress bytes within stalledAfter.
const (
	stalledAfter  = 5 * time.Second
	leastProgress = 64 << 10
)

// Transfer reads the bytes of a Claim on their way from a peer, or to it. A peer that stalls while other calls wait
// for those bytes loses its connection. While none waits, it harms nobody.
type Transfer struct {
	from  io.Reader
	moved int // bytes since movedAt

	mu      sync.Mutex // guards the rest
	movedAt time.Time
	timer   *time.Timer // nil: the peer is not watched
}

// Transfer returns a reader of from, which watches the peer until End.
func (c *Claim) Transfer(from io.Reader, peer io.Closer) *Transfer {
	t := &Transfer{from: from, movedAt: time.Now()}
	if !c.IsHeld() {
		return t
	}

	l := c.lane
	t.mu.Lock()
	defer t.mu.Unlock()
	t.timer = time.AfterFunc(stalledAfter, func() {
		if t.look() && l.waiting.Load() > 0 {
			_ = peer.Close() // the error shows in the transfer
		}
	})
	return t
}

// look sets the timer again.
func (t *Transfer) look() (hasStalled bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.timer == nil {
		return false
	}
	t.timer.Reset(time.Second)
	return time.Since(t.movedAt) >= stalledAfter
}

// Read implements io.Reader.
func (t *Transfer) Read(p []byte) (int, error) {
	n, err := t.from.Read(p)
	t.moved += n
	if t.moved >= leastProgress {
		t.moved = 0
		t.mu.Lock()
		t.movedAt = time.Now()
		t.mu.Unlock()
	}
	return n, err
}

// End stops watching the peer. The Claim stays held.
func (t *Transfer) End() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.timer != nil {
		t.timer.Stop()
		t.timer = nil
	}
}
