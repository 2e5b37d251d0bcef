package wshub

import (
	"crypto/hmac"
	"fmt"
	"strconv"
	"time"
)

// The last events of a channel, for clients and nodes that were away. The caller of each method here holds
// the channel's lock.

// position is a place in a channel's events. Serials count from 1 within an epoch, without a gap.
type position struct {
	epoch  uint64 // see newEpoch; 0: none is known
	serial uint64
}

// newEpoch returns the time with some random bits. A client gets all events of an epoch that is
// newer than any it has seen, because it cannot have had them. With a wrong clock, it may get
// pusher:missed instead.
func (c *channel) newEpoch() uint64 {
	const randomBits = 22
	millis := max(uint64(c.app.hub.cfg.Clock.Now().UnixMilli()), c.newestEpoch>>randomBits+1)
	return millis<<randomBits | newID()>>(64-randomBits)
}

// history holds consecutive events; the last one has the channel's serial.
type history struct {
	events []pastEvent
	size   int
}

type pastEvent struct {
	frame  []byte // with its serial
	except uint64
	at     int64 // the hub's time
}

// size counts its place in a list that may be half empty, too.
func (e *pastEvent) size() int { return cap(e.frame) + 80 }

// deliver gives the channel's next event its serial, and hands it to the subscribers on this node.
func (c *channel) deliver(e publication) {
	h := c.app.hub
	if c.internal() {
		return
	}

	switch e.origin {
	case fromApp:
		h.cache.set(c, e.frame, h.time.Load())
	case fromHub:
		h.cache.set(c, nil, 0)
		h.gaps.Add(1)
	case fromClient:
	}

	c.serial++
	if c.recoverable || h.clustered() {
		e.frame = withSerial(e.frame, c.serial)
		c.remember(pastEvent{e.frame, e.except, h.time.Load()})
	}
	c.toShards(e.frame, e.except)
}

// skipTo goes on at a position that does not follow the channel's, and tells the subscribers so.
func (c *channel) skipTo(to position) {
	h := c.app.hub
	known := c.epoch != 0
	c.forgetHistory()
	c.position, c.newestEpoch = to, max(c.newestEpoch, to.epoch)

	if known && !c.internal() {
		h.cache.set(c, nil, 0)
		h.gaps.Add(1)
		c.toShards(withFields(c.missed().frame, c.positionFields(to.serial)), 0)
	}
}

func (c *channel) remember(e pastEvent) {
	h := c.app.hub
	if len(c.history.events) == 0 {
		h.histories.Add(1)
	}
	c.history.events = append(c.history.events, e)
	c.history.size += e.size()
	h.historyBytes.Add(int64(e.size()))
	c.trimHistory()
}

func (c *channel) trimHistory() {
	for len(c.history.events) > 0 && c.historyTooLong() {
		c.forgetOldest()
	}
}

func (c *channel) historyTooLong() bool {
	h, own := c.app.hub, &c.history
	age := time.Duration(h.time.Load() - own.events[0].at)
	if age > h.cfg.History || len(own.events) > h.cfg.MaxHistoryEvents || own.size > h.cfg.MaxHistoryBytes {
		return true
	}

	// Near the budget of all histories, those above the average give way to the others.
	all, budget := h.historyBytes.Load(), h.cfg.MaxPendingBytes
	return all > budget || all > budget/4*3 && int64(own.size)*h.histories.Load() > all
}

func (c *channel) forgetHistory() {
	for len(c.history.events) > 0 {
		c.forgetOldest()
	}
}

func (c *channel) forgetOldest() {
	h, own := c.app.hub, &c.history
	size := own.events[0].size()
	own.size -= size
	h.historyBytes.Add(-int64(size))

	own.events[0], own.events = pastEvent{}, own.events[1:]
	if len(own.events) == 0 {
		own.events = nil
		h.histories.Add(-1)
	}
}

// after returns the events behind a serial, as far as they are kept.
func (c *channel) after(serial uint64) []pastEvent {
	kept := uint64(len(c.history.events))
	return c.history.events[kept-min(kept, c.serial-min(c.serial, serial)):]
}

// recoverData is "recover" in a pusher:subscribe. It is empty the first time.
type recoverData struct {
	Epoch    string `json:"epoch"`
	Serial   uint64 `json:"serial"`
	SocketID string `json:"socket_id"`
}

// recovery is what a client asks for that wants to miss nothing.
type recovery struct {
	returns  bool   // it had subscribed before
	position        // of its last event; the epoch is 0 if it cannot be believed
	newest   uint64 // of the epochs that it may have had events of
	socket   uint64 // its id then: what was not for that socket is not for this one
	askedAt  int64  // the hub's time
}

// signedEpoch is the epoch as clients get it. It includes the channel's serial and newest epoch at
// that moment, and is signed. So no client recovers events from before it was let into a private
// channel.
func (c *channel) signedEpoch(p position, newest uint64) string {
	text := fmt.Sprintf("%x.%d.%x", p.epoch, p.serial, newest)
	return text + "." + c.app.mac("epoch " + text + " " + c.name)[:24]
}

func (c *channel) positionFields(serial uint64) []byte {
	epoch := c.signedEpoch(position{c.epoch, serial}, c.newestEpoch)
	return fmt.Appendf(nil, `,"epoch":"%s","serial":%d`, epoch, serial)
}

func (c *channel) newRecovery(d *recoverData) *recovery {
	r := &recovery{returns: d.Epoch != "", askedAt: c.app.hub.time.Load()}
	r.socket, _ = parseSocketID([]byte(d.SocketID))

	var first position
	_, _ = fmt.Sscanf(d.Epoch, "%x.%d.%x.", &first.epoch, &first.serial, &r.newest) // or the signature is wrong
	if hmac.Equal([]byte(d.Epoch), []byte(c.signedEpoch(first, r.newest))) && d.Serial >= first.serial {
		r.position = position{first.epoch, d.Serial}
		c.newestEpoch = max(c.newestEpoch, r.newest)
	}
	return r
}

// ahead reports whether a client has had events on another node that are still on their way to this one.
func (c *channel) ahead(r *recovery) bool {
	return r != nil && !c.home && r.epoch == c.epoch && r.serial > c.serial &&
		time.Duration(c.app.hub.time.Load()-r.askedAt) < stallLimit
}

// replay is the answer to a subscription with recovery: the greeting with its position, and the events since.
// hasLast: with them the client has had the event that a cache channel keeps.
func (c *channel) replay(r *recovery) (frames []byte, hasLast bool) {
	var events []pastEvent
	c.trimHistory()
	if r.epoch == c.epoch {
		events = c.after(r.serial)
	} else if r.epoch != 0 && r.newest < c.epoch {
		events = c.after(0)
	}
	from := c.serial - uint64(len(events))
	recovered := r.position == position{c.epoch, from}

	fields := c.positionFields(from)
	if !r.returns {
		return withFields(c.greeting(), fields), false
	}
	if recovered {
		frames = withFields(c.greeting(), append(fields, `,"recovered":true`...))
	} else { // the new position comes with the word of the gap, so that no client has one without the other
		frames = withFields(c.greeting(), []byte(`,"recovered":false`))
		frames = append(frames, withFields(c.missed().frame, fields)...)
	}

	last := c.app.hub.cache.last(c)
	for i, e := range events {
		hasLast = hasLast || last != nil && last.is(e.frame)
		if e.except != 0 && e.except == r.socket { // its position is to move on all the same
			e.frame = withSerial(appendEvent(nil, "pusher_internal:skipped", c.name, "{}"), from+uint64(i)+1)
		}
		frames = append(frames, e.frame...)
	}
	return frames, recovered || hasLast
}

func withSerial(frame []byte, serial uint64) []byte {
	field := append(make([]byte, 0, 32), `,"serial":`...)
	return withFields(frame, strconv.AppendUint(field, serial, 10))
}

// withFields returns a copy of an event's frame with more fields at the end of its object.
func withFields(frame, fields []byte) []byte {
	object := payload(frame)
	size := len(object) + len(fields)
	b := appendHeader(make([]byte, 0, maxHeader+size), opText, size)
	b = append(b, object[:len(object)-1]...)
	return append(append(b, fields...), '}')
}
