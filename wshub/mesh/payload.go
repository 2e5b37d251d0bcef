package mesh

import (
	"iter"

	"pogod/internal/command"
	"pogod/wshub"
)

// An event for many channels would cross a connection once for each of them. So each direction of a connection has a
// current payload, which sayPayload sets. A sayPublish or sayEvent without a body stands for that payload on its own
// channel. Only the bytes differ: each channel still has its own packet, in the same order.

// sendAll is send for several packets. No other packet comes between them, so a payload that they share goes once.
func (p *peer) sendAll(packets iter.Seq[packet]) {
	p.mu.Lock()
	hopeless := p.hopeless()
	for k := range packets { // also on a closed connection, for the caller notes which channels are then in doubt
		if !hopeless && !p.closed {
			p.put(&k)
		}
	}
	p.mu.Unlock()

	p.changed.Broadcast()
	if hopeless {
		p.close()
	}
}

// putShared is put for a packet that has a payload. The caller holds mu.
func (p *peer) putShared(k packet, f *command.Features) {
	if p.sentPayload != k.payload {
		p.sentPayload = k.payload
		p.out = (&packet{verb: sayPayload, body: k.payload.Bytes()}).appendTo(p.out, f)
	}
	k.body = nil
	p.out = k.appendTo(p.out, f)
}

// resolve notes the payload of a sayPayload, and gives it to a later packet that stands for it. The reader calls it
// for each packet.
func (p *peer) resolve(k *packet) error {
	switch {
	case k.verb == sayPayload:
		p.gotPayload = wshub.NewPayload(k.body)
	case (k.verb == sayPublish || k.verb == sayEvent) && len(k.body) == 0:
		k.payload = p.gotPayload
	default:
		return nil
	}

	if p.gotPayload == nil {
		return errPacket
	}
	return nil
}

// skips reports whether a sayPublish is for a channel of this home on which nobody listens. Most channels of a wide
// broadcast are such, and are not even opened. Publish treats this node's own channels in the same way.
func (a *app) skips(k *packet) bool {
	m := a.mesh
	v := m.view.Load()
	if k.verb != sayPublish || !v.settled || !v.self {
		return false
	}

	// If the view has changed meanwhile, the channel may be missing only because it has moved.
	return v.homeOf(a, hashOf(a.seed, k.channel)) == nil && !a.Wants(k.channel) && v == m.view.Load()
}
