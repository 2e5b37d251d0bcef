package wshub

import (
	"crypto/hmac"
	"fmt"
	"slices"
	"strconv"
)

// What a client gets that comes back. The caller of each method here holds the channel's lock.

// recoverData is "recover" in a pusher:subscribe. It is empty the first time.
type recoverData struct {
	Epoch    string `json:"epoch"`
	Serial   uint64 `json:"serial"`
	Pass     string `json:"pass"`
	SocketID string `json:"socket_id"`
}

// recovery is what a client asks for that wants to miss nothing.
type recovery struct {
	returns  bool   // it had subscribed before
	allowed  bool   // its pass covers its position
	position        // of its last event
	socket   uint64 // its id then: what was not for that socket is not for this one
}

// pass lets a client recover the events after a serial. It is signed, so no client recovers events from before it was
// let into a private channel.
func (c *channel) pass(serial uint64) string {
	text := strconv.FormatUint(serial, 10)
	return text + "." + c.app.mac("pass " + text + " " + c.name)[:24]
}

func (c *channel) epochField() string { return fmt.Sprintf(`,"epoch":"%x"`, c.epoch) }

func (c *channel) newRecovery(d *recoverData) *recovery {
	var admitted uint64
	_, _ = fmt.Sscanf(d.Pass, "%d.", &admitted) // or the signature is wrong

	r := &recovery{returns: d.Epoch != "", position: position{serial: d.Serial}}
	r.allowed = hmac.Equal([]byte(d.Pass), []byte(c.pass(admitted))) && d.Serial >= admitted
	r.epoch, _ = strconv.ParseUint(d.Epoch, 16, 64)
	r.socket, _ = parseSocketID([]byte(d.SocketID))
	return r
}

// maxLead is how far, in serials, a client from a quicker node is believed to be ahead of this one: ten seconds.
const maxLead = 10e6

// fromAhead reports whether a client may come from the other side of a partition, whose clock is ahead. Going on
// here, it would either miss this side's events or get the other side's again.
func (c *channel) fromAhead(r *recovery) bool {
	return r != nil && r.allowed && r.epoch != c.epoch && r.serial >= c.nextSerial() && c.app.hub.mesh.lacksPeer()
}

// resume returns the serial after which a client goes on, and whether it then misses nothing.
func (c *channel) resume(r *recovery) (serial uint64, recovered bool) {
	if r == nil || !r.allowed {
		return c.latest(), false
	}

	c.trimHistory()
	switch next := c.nextSerial(); {
	case r.epoch == c.epoch && r.serial >= c.history.floor && r.serial < next+maxLead:
		return r.serial, true
	case r.serial >= next: // from a clock that no node has any more: it would hide the events to come
		return next - 1, false
	case len(c.after(r.serial)) == 0: // so that the same gap is not told at its next return
		return max(r.serial, c.history.floor), false
	default:
		return r.serial, false
	}
}

// replay is the answer to a subscription with recovery: the greeting with its position, and the events since.
func (c *channel) replay(r *recovery, from uint64, recovered bool) (frames []byte) {
	fields := fmt.Sprintf(`%s,"serial":%d,"pass":"%s"`, c.epochField(), from, c.pass(from))
	switch {
	case !r.returns:
		frames = withFields(c.greeting(), fields)
	case recovered:
		frames = withFields(c.greeting(), fields+`,"recovered":true`)
	default: // the new position comes with the word of the gap, so that no client has one without the other
		frames = append(withFields(c.greeting(), `,"recovered":false`), withFields(c.missed().frame, fields)...)
	}

	// A cached event that is not among these events is older than all of them.
	events, cache := c.after(from), &c.app.hub.cache
	last := cache.last(c)
	if !recovered && !slices.ContainsFunc(events, func(e pastEvent) bool { return last != nil && last.is(e.frame) }) {
		frames = cache.appendLast(frames, c)
	}

	for _, e := range events {
		if e.except != 0 && e.except == r.socket {
			e.frame = c.skipped(e.serial)
		}
		frames = append(frames, e.frame...)
	}
	return frames
}

// skipped stands for an event that leaves a client out, and moves its position on. It needs no lock.
func (c *channel) skipped(serial uint64) []byte {
	return withSerial(appendEvent(nil, "pusher_internal:skipped", c.name, "{}"), serial)
}
