package wshub

import (
	"bytes"
	"sync"
)

// Payload is the part of an event that all of its channels share: its name and its data. It lets a broker send an
// event to another node once, however many channels it has. It owns its bytes, and never changes.
type Payload struct {
	frame []byte // of the event without a channel
	head  []byte // the frame's text before the place of the channel
	tail  []byte // and after it
}

// NewPayload is the reverse of Bytes. It copies b, and returns nil if b is no payload.
func NewPayload(b []byte) *Payload {
	if !WholeFrame(b) {
		return nil
	}
	return splitPayload(bytes.Clone(b))
}

func splitPayload(frame []byte) *Payload {
	text := payload(frame)
	at := bytes.Index(text, []byte(`,"data":`)) // it cannot be in the name, whose quotes are escaped
	if at < 0 {
		return nil
	}
	return &Payload{frame: frame, head: text[:at], tail: text[at:]}
}

// Bytes returns the payload for another node. The caller must not change it.
func (p *Payload) Bytes() []byte { return p.frame }

// AppendFrame appends the event's frame for one channel.
func (p *Payload) AppendFrame(b []byte, channel string) []byte {
	field := appendString(append(make([]byte, 0, 64), `,"channel":`...), channel)
	b = appendHeader(b, opText, len(p.head)+len(field)+len(p.tail))
	return append(append(append(b, p.head...), field...), p.tail...)
}

// frameBuffers are for AppendFrame. Each is as large as one event at most.
var frameBuffers = sync.Pool{New: func() any { return new([]byte) }}

// leastShared is how many bytes an event must have on all of its channels together for a Payload to save time.
const leastShared = 4 << 10

// Share gives a Payload to each event that has several channels, unless it is small. Address then makes no frames of
// such an event. Deliver makes them.
func (s *Posts) Share() {
	for rest := s.posts; len(rest) > 1; {
		first, n := &rest[0], 1
		for n < len(rest) && rest[n].sameEvent {
			n++
		}

		if size := len(first.event) + len(first.data); n > 1 && n*size >= leastShared && first.payload == nil {
			shared := splitPayload(appendEvent(make([]byte, 0, size+64), first.event, nil, first.data))
			for i := range n {
				rest[i].payload = shared
			}
		}
		rest = rest[n:]
	}
}

// Wants reports whether this node has a use for an event of the channel: it has the channel, or would cache the event.
func (a *LiveApp) Wants(channel string) bool {
	return kindOf(channel)&cached != 0 || a.find([]byte(channel)) != nil
}

// Wanted reports whether an event of the channel would reach a socket or the broker, or be kept. The caller holds mu.
func (c *Channel) Wanted() bool { return c.InUse() || c.Recoverable || c.kind&cached != 0 }
