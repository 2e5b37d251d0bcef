package wshub

import (
	"crypto/hmac"
	"fmt"
	"slices"
	"strconv"
)

// What a client gets when it reconnects. The caller of each method here holds the channel's lock.

// recoverData is "recover" in a pusher:subscribe. It is empty the first time.
type recoverData struct {
	Epoch    string `json:"epoch"`
	Serial   uint64 `json:"serial"`
	Pass     string `json:"pass"`
	SocketID string `json:"socket_id"`
}

// recovery is a client's request for the events that it missed. A first subscription has neither flag set. A client
// that returns without a valid pass gets nothing from the history, and is told that it has not recovered.
type recovery struct {
	returning bool   // the client sent an epoch, so the answer must say whether it has recovered
	validPass bool   // its pass is signed and covers its position, so it may read the history
	position         // of its last event
	socket    uint64 // its former socket: events that excluded that socket exclude this one too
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
	_, _ = fmt.Sscanf(d.Pass, "%d.", &admitted) // if this fails, so does the signature check

	r := &recovery{returning: d.Epoch != "", position: position{serial: d.Serial}}
	r.validPass = hmac.Equal([]byte(d.Pass), []byte(c.pass(admitted))) && d.Serial >= admitted
	r.epoch, _ = strconv.ParseUint(d.Epoch, 16, 64)
	r.socket, _ = parseSocketID([]byte(d.SocketID))
	return r
}

// maxLead is how far a client's serial may be ahead of this node's clock: ten seconds. The client may come from a
// node whose clock is faster.
const maxLead = 10e6

// fromAhead reports whether a client may come from the other side of a partition, whose clock is ahead. If it
// continued here, it would either miss this side's events or get the other side's events twice.
func (c *channel) fromAhead(r *recovery) bool {
	return r != nil && r.validPass && r.epoch != c.epoch && r.serial >= c.nextSerial() && c.app.hub.mesh.lacksPeer()
}

// resume returns the serial after which a client continues, and whether it then misses nothing.
func (c *channel) resume(r *recovery) (serial uint64, recovered bool) {
	if r == nil || !r.validPass {
		return c.latest(), false
	}

	c.trimHistory()
	switch next := c.nextSerial(); {
	case r.epoch == c.epoch && r.serial >= c.history.floor && r.serial < next+maxLead:
		return r.serial, true
	case r.serial >= next: // no node has that clock any more, and the serial would hide future events
		return next - 1, false
	case len(c.after(r.serial)) == 0: // skip the gap, so that the client's next return does not report it again
		return max(r.serial, c.history.floor), false
	default:
		return r.serial, false
	}
}

// replay returns the answer to a subscription with recovery: the greeting with a position, and the later events.
func (c *channel) replay(r *recovery, from uint64, recovered bool) (frames []byte) {
	fields := fmt.Sprintf(`%s,"serial":%d,"pass":"%s"`, c.epochField(), from, c.pass(from))
	switch {
	case !r.returning:
		frames = withFields(c.greeting(), fields)
	case recovered:
		frames = withFields(c.greeting(), fields+`,"recovered":true`)
	default: // pusher:missed carries the new position, so that no client gets one without the other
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

// skipped returns the frame that replaces an event which excludes a client. It advances the client's position. It
// needs no lock.
func (c *channel) skipped(serial uint64) []byte {
	return withSerial(appendEvent(nil, "pusher_internal:skipped", c.name, "{}"), serial)
}
