package mesh

import (
	"slices"

	"pogod/wshub"
)

// Publish gives the events to the homes of all their channels, or, with an error, to none.
func (m *Mesh) Publish(s *wshub.Posts) error {
	a := m.apps[s.App.ID]
	s.Share()

	m.mu.RLock()
	defer m.mu.RUnlock()
	if err := s.Address(a.route); err != nil {
		return err
	}
	if m.Disposable && slices.ContainsFunc(s.Targets, func(t wshub.Target) bool { return t.Home == nil }) {
		return wshub.ErrNoHome
	}

	load := a.heaviestLoad(s.Targets)
	if err := m.reserve(s.Targets, load); err != nil {
		return err
	}
	m.send(a, s.Targets)
	if load > 0 {
		m.outgoing.Add(-load)
	}
	return nil
}

// route finds the home of a channel that is published to. The caller holds the mesh's lock.
func (a *app) route(channel []byte) wshub.Route {
	m := a.mesh
	v := m.view.Load()
	r := wshub.Route{Hash: hashOf(a.seed, channel), Always: !v.settled}
	if home := v.homeOf(a, r.Hash); home != nil {
		r.Home = home
	} else if m.Disposable {
		r.Always = true // so that Publish finds the target, and refuses it
		return r
	}
	m.published.note(r.Hash, m.round)
	return r
}

// homeOf returns the home that route has found; nil means this node.
func homeOf(t *wshub.Target) *peer {
	home, _ := t.Home.(*peer)
	return home
}

// packetBytes is about how many bytes a sayPublish has beside its names and its body.
const packetBytes = 32

// load is what one Publish sends to one home.
type load struct {
	home    *peer
	bytes   int64
	payload *wshub.Payload // the last one that bytes includes
}

// heaviestLoad returns the most bytes that the targets put on one connection.
func (a *app) heaviestLoad(targets []wshub.Target) (most int64) {
	loads := make([]load, 0, 8)
	for i := range targets {
		t := &targets[i]
		home := homeOf(t)
		if home == nil {
			continue
		}
		at := slices.IndexFunc(loads, func(l load) bool { return l.home == home })
		if at < 0 {
			at, loads = len(loads), append(loads, load{home: home})
		}

		l := &loads[at]
		l.bytes += int64(packetBytes + len(a.ID) + len(t.Name))
		if t.Payload == nil {
			l.bytes += int64(t.FrameBytes())
		} else if t.Payload != l.payload {
			l.payload = t.Payload
			l.bytes += int64(len(t.Payload.Bytes()))
		}
		most = max(most, l.bytes)
	}
	return most
}

// reserve counts the heaviest load of the targets as outgoing, and their frames for this node as queued. After an
// error it counts nothing. The caller subtracts the load when it has sent the targets.
func (m *Mesh) reserve(targets []wshub.Target, load int64) error {
	if load == 0 {
		return m.reserveQueued(targets, load)
	}
	limit := m.cfg.MaxOutgoingBytes
	if load > limit {
		return wshub.TooWide(wshub.ErrOutgoingFull, load, limit)
	}

	// Many publishers may find a connection free at once. Together they must not exceed its overdraft.
	if m.outgoing.Add(load) > limit {
		m.outgoing.Add(-load)
		return &wshub.Shortage{Kind: wshub.ErrOutgoingFull, IsOver: func() bool { return m.outgoing.Load()+load <= limit }}
	}
	err := m.reserveQueued(targets, load)
	if err != nil {
		m.outgoing.Add(-load)
	}
	return err
}

// largeLoad is the load in bytes from which a publisher waits for a full connection. A few such fill even a quick
// one. Small loads fill only one that is in trouble, and no page should wait for that.
const largeLoad = 256 << 10

// reserveQueued has the hub count the frames as queued, unless a home is full.
func (m *Mesh) reserveQueued(targets []wshub.Target, load int64) error {
	for i := range targets {
		t := &targets[i]
		home := homeOf(t)
		isFull := home != nil && home.full()
		if isFull && load >= largeLoad {
			return &wshub.Shortage{Kind: wshub.ErrHubFull, IsOver: func() bool { return !home.full() }}
		}
		if isFull || t.Entered && m.heldFull() {
			return wshub.ErrHubFull
		}
	}
	return m.hub.Reserve(targets)
}

// send gives the targets to their homes, in the order of their events.
func (m *Mesh) send(a *app, targets []wshub.Target) {
	for len(targets) > 0 {
		n := 1
		switch t := &targets[0]; {
		case t.Payload != nil:
			for n < len(targets) && targets[n].Payload == t.Payload {
				n++
			}
			m.sendShared(a, targets[:n])
		case t.Home != nil:
			k := m.packetFor(a, t)
			homeOf(t).send(&k)
		default:
			m.arrive(a, t)
		}
		targets = targets[n:]
	}
}

// sendShared is send for the targets of one payload.
func (m *Mesh) sendShared(a *app, targets []wshub.Target) {
	served := make([]*peer, 0, 8)
	for i := range targets {
		home := homeOf(&targets[i])
		if home == nil || slices.Contains(served, home) {
			continue
		}
		served = append(served, home)

		home.sendAll(func(yield func(packet) bool) {
			for j := i; j < len(targets); j++ {
				if t := &targets[j]; homeOf(t) == home && !yield(m.packetFor(a, t)) {
					return
				}
			}
		})
	}

	for i := range targets {
		if t := &targets[i]; t.Home == nil {
			m.arrive(a, t)
		}
	}
}

// packetFor returns the sayPublish of a target on another node, and notes that its channel was published to.
func (m *Mesh) packetFor(a *app, t *wshub.Target) packet {
	homeOf(t).sent.note(t.Hash, m.round)
	t.Encode()
	return packet{
		verb: sayPublish, app: a.ID, channel: string(t.Name), origin: t.Origin, except: t.Except,
		rerouted: m.rerouted(a, t), body: t.Frame, payload: t.Payload,
	}
}

// arrive gives an event to its channel on this node.
func (m *Mesh) arrive(a *app, t *wshub.Target) {
	rerouted := m.rerouted(a, t)
	var hadHeld bool
	t.Arrive(func() {
		c := partOf(t.Channel)
		hadHeld = len(c.held) > 0
		c.accept(publication{Event: t.Event, rerouted: rerouted, turns: &m.turns})
	})

	if hadHeld { // the event may have released them, and nobody has reserved their frames
		m.hub.AwaitShards()
	}
}
