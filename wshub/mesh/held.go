package mesh

import (
	"bytes"
	"slices"
	"sync"
	"sync/atomic"

	"pogod/wshub"
)

// While homes move, an event waits on the node that may become its home. This file keeps such events, within a budget.

// publicationCost is about how many bytes a held event takes beside its frame.
const publicationCost = 128

// heldBytes counts what the held events of all channels take. A payload counts once, however many channels hold it.
type heldBytes struct {
	atomic.Int64

	mu       sync.Mutex             // guards payloads; taken after a channel's lock
	payloads map[*wshub.Payload]int // how many held events have each
}

// count adds an event (sign 1) or removes it (sign -1). The first event of a channel pays for the channel too.
func (h *heldBytes) count(e *publication, place, sign int) {
	size := len(e.Frame) + publicationCost
	if place == 0 {
		size = len(e.Frame) + wshub.ChannelCost
	}
	if e.Payload != nil && h.isOnlyHolder(e.Payload, sign) {
		size += len(e.Payload.Bytes())
	}
	h.Add(int64(sign * size))
}

// isOnlyHolder counts an event that begins or ceases to hold a payload, and reports whether no other holds it.
func (h *heldBytes) isOnlyHolder(p *wshub.Payload, sign int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.payloads == nil {
		h.payloads = map[*wshub.Payload]int{}
	}

	before := h.payloads[p]
	if before+sign == 0 {
		delete(h.payloads, p)
		return true
	}
	h.payloads[p] = before + sign
	return before == 0
}

func (m *Mesh) heldFull() bool { return m.held.Load() > m.cfg.MaxPendingBytes/2 }

// hold keeps an event until it is known whether this node is the home, and the only one.
func (c *channel) hold(e publication) {
	m := c.app.mesh
	if m.heldFull() {
		c.app.Reached(wshub.LimitPendingEvents, c.Name())
		c.dropped = true
		return
	}

	if e.turns != nil {
		e.turnsAtHold = e.turns.Load()
	}
	e.Frame = bytes.Clone(e.Frame)
	m.held.count(&e, len(c.held), 1)
	c.held = append(c.held, e)
}

// takeHeld removes and returns the held events. If some were dropped or overtaken, it appends pusher:missed.
func (c *channel) takeHeld() []publication {
	held := c.held
	for place := range held {
		c.app.mesh.held.count(&held[place], place, -1)
	}
	held = slices.DeleteFunc(held, publication.overtaken)
	if c.dropped || len(held) < len(c.held) {
		held = append(held, c.missed())
	}
	c.held, c.heldFrom, c.dropped = nil, nil, false
	return held
}
