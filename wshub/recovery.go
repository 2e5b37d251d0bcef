package wshub

import (
	"crypto/hmac"
	"fmt"
)

// What a client gets that comes back. The caller of each method here holds the channel's lock.

// recoverData is "recover" in a pusher:subscribe. It is empty the first time.
type recoverData struct {
	Epoch    string `json:"epoch"`
	Serial   uint64 `json:"serial"`
	SocketID string `json:"socket_id"`
}

// recovery is what a client asks for that wants to miss nothing.
type recovery struct {
	returns  bool   // it had subscribed before
	signed   bool   // and can prove it
	position        // of its last event
	socket   uint64 // its id then: what was not for that socket is not for this one
}

// signedEpoch is the epoch as clients get it. It includes the client's serial at that moment, and is signed. So no
// client recovers events from before it was let into a private channel.
func (c *channel) signedEpoch(p position) string {
	text := fmt.Sprintf("%x.%d", p.epoch, p.serial)
	return text + "." + c.app.mac("epoch " + text + " " + c.name)[:24]
}

func (c *channel) epochField(serial uint64) string {
	return `,"epoch":"` + c.signedEpoch(position{c.epoch, serial}) + `"`
}

func (c *channel) newRecovery(d *recoverData) *recovery {
	var first position
	_, _ = fmt.Sscanf(d.Epoch, "%x.%d.", &first.epoch, &first.serial) // or the signature is wrong

	r := &recovery{returns: d.Epoch != "", position: position{first.epoch, d.Serial}}
	r.signed = hmac.Equal([]byte(d.Epoch), []byte(c.signedEpoch(first)))
	r.socket, _ = parseSocketID([]byte(d.SocketID))
	if d.Serial < first.serial {
		r.position = position{serial: first.serial}
	}
	return r
}

// resume returns the serial after which a client goes on, and whether it then misses nothing.
func (c *channel) resume(r *recovery) (serial uint64, recovered bool) {
	if r == nil || !r.signed {
		return c.latest(), false
	}
	c.trimHistory()
	if r.epoch == c.epoch && r.serial >= c.history.floor {
		return r.serial, true
	}

	if len(c.after(r.serial)) > 0 {
		return r.serial, false
	}
	// A serial from a clock that was ahead would hide the events to come.
	return max(min(r.serial, c.nextSerial()-1), c.history.floor), false
}

// replay is the answer to a subscription with recovery: the greeting with its position, and the events since.
// hasLast: with them the client has had the event that a cache channel keeps.
func (c *channel) replay(r *recovery, from uint64, recovered bool) (frames []byte, hasLast bool) {
	fields := fmt.Sprintf(`%s,"serial":%d`, c.epochField(from), from)
	switch {
	case !r.returns:
		return withFields(c.greeting(), fields), false
	case recovered:
		frames = withFields(c.greeting(), fields+`,"recovered":true`)
	default: // the new position comes with the word of the gap, so that no client has one without the other
		frames = append(withFields(c.greeting(), `,"recovered":false`), withFields(c.missed().frame, fields)...)
	}

	last := c.app.hub.cache.last(c)
	for _, e := range c.after(from) {
		hasLast = hasLast || last != nil && last.is(e.frame)
		if e.except != 0 && e.except == r.socket { // its position is to move on all the same
			e.frame = withSerial(appendEvent(nil, "pusher_internal:skipped", c.name, "{}"), e.serial)
		}
		frames = append(frames, e.frame...)
	}
	return frames, recovered || hasLast
}
