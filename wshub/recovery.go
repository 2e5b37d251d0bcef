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
	Position         // of its last event
	socket    uint64 // its former socket: events that excluded that socket exclude this one too
}

// pass lets a client recover the events after a serial. It is signed, so no client recovers events from before it was
// let into a private channel.
func (c *Channel) pass(serial uint64) string {
	text := strconv.FormatUint(serial, 10)
	return text + "." + c.app.mac("pass " + text + " " + c.name)[:24]
}

func (c *Channel) epochField() string { return fmt.Sprintf(`,"epoch":"%x"`, c.Epoch) }

func (c *Channel) newRecovery(d *recoverData) *recovery {
	var admitted uint64
	_, _ = fmt.Sscanf(d.Pass, "%d.", &admitted) // if this fails, so does the signature check

	r := &recovery{returning: d.Epoch != "", Position: Position{Serial: d.Serial}}
	r.validPass = hmac.Equal([]byte(d.Pass), []byte(c.pass(admitted))) && d.Serial >= admitted
	r.Epoch, _ = strconv.ParseUint(d.Epoch, 16, 64)
	r.socket, _ = parseSocketID([]byte(d.SocketID))
	return r
}

// maxLead is how far a client's serial may be ahead of this node's clock: ten seconds. The client may come from a
// node whose clock is faster.
const maxLead = 10e6

// fromAhead reports whether a client may come from the other side of a partition, whose clock is ahead. If it
// continued here, it would either miss this side's events or get the other side's events twice.
//
// A node that starts during a partition has only its own clock. It must not take the time from the client: anybody
// could then change the order of other people's events.
func (c *Channel) fromAhead(r *recovery) bool {
	return r != nil && r.validPass && r.Epoch != c.Epoch && r.Serial >= c.NextSerial() && c.app.hub.broker.LacksPeer()
}

// resume returns the serial after which a client continues, and whether it then misses nothing.
func (c *Channel) resume(r *recovery) (serial uint64, recovered bool) {
	if r == nil || !r.validPass {
		return c.Latest(), false
	}

	c.trimHistory()
	if r.Epoch == c.Epoch && r.Serial < c.history.floor {
		c.app.Reached(LimitHistory, c.name)
	}

	switch next := c.NextSerial(); {
	case r.Epoch == c.Epoch && r.Serial >= c.history.floor && r.Serial < next+maxLead:
		return r.Serial, true
	case r.Serial >= next: // no node has that clock any more, and the serial would hide future events
		return next - 1, false
	case len(c.After(r.Serial)) == 0: // skip the gap, so that the client's next return does not report it again
		return max(r.Serial, c.history.floor), false
	default:
		return r.Serial, false
	}
}

// replay returns the answer to a subscription with recovery: the greeting with a position, and the later events.
func (c *Channel) replay(r *recovery, from uint64, recovered bool) (frames []byte) {
	fields := fmt.Sprintf(`%s,"serial":%d,"pass":"%s"`, c.epochField(), from, c.pass(from))
	switch {
	case !r.returning:
		frames = withFields(c.greeting(), fields)
	case recovered:
		frames = withFields(c.greeting(), fields+`,"recovered":true`)
	default: // pusher:missed carries the new position, so that no client gets one without the other
		frames = append(withFields(c.greeting(), `,"recovered":false`), withFields(c.Missed().Frame, fields)...)
	}

	// A cached event that is not among these events is older than all of them.
	events, cache := c.After(from), &c.app.hub.cache
	last := cache.last(c)
	if !recovered && !slices.ContainsFunc(events, func(e PastEvent) bool { return last != nil && last.is(e.Frame) }) {
		frames = cache.appendLast(frames, c)
	}

	for _, e := range events {
		if e.Except != 0 && e.Except == r.socket {
			e.Frame = c.skipped(e.Serial)
		}
		frames = append(frames, e.Frame...)
	}
	return frames
}

// skipped returns the frame that replaces an event which excludes a client. It advances the client's position. It
// needs no lock.
func (c *Channel) skipped(serial uint64) []byte {
	return withSerial(appendEvent(nil, "pusher_internal:skipped", c.name, "{}"), serial)
}
