package mesh

import (
	"slices"

	"pogod/wshub"
)

// Publish gives the events to the homes of all their channels, or, with an error, to none.
func (m *Mesh) Publish(s *wshub.Posts) error {
	a := m.apps[s.App.ID]
	m.mu.RLock()
	defer m.mu.RUnlock()

	if err := s.Address(a.route); err != nil {
		return err
	}
	if m.Disposable && slices.ContainsFunc(s.Targets, func(t wshub.Target) bool { return t.Home == nil }) {
		return errNoHome
	}
	if err := m.reserve(s.Targets); err != nil {
		return err
	}
	for i := range s.Targets {
		m.send(a, &s.Targets[i])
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

// reserve counts all frames, as outgoing or as queued, or none.
func (m *Mesh) reserve(targets []wshub.Target) error {
	var remote int64
	for i := range targets {
		if t := &targets[i]; t.Home != nil {
			remote += int64(len(t.Frame))
		}
	}
	if remote == 0 {
		return m.reserveQueued(targets)
	}

	// Many publishers may find a connection free at once. Together they must not exceed its overdraft.
	err := wshub.ErrHubFull
	if m.outgoing.Add(remote) <= m.cfg.MaxOutgoingBytes {
		err = m.reserveQueued(targets)
	}
	if err != nil {
		m.outgoing.Add(-remote)
	}
	return err
}

// reserveQueued has the hub count the frames as queued, unless a home is full.
func (m *Mesh) reserveQueued(targets []wshub.Target) error {
	for i := range targets {
		t := &targets[i]
		if home := homeOf(t); home != nil && home.full() || t.Entered && m.heldFull() {
			return wshub.ErrHubFull
		}
	}
	return m.hub.Reserve(targets)
}

func (m *Mesh) send(a *app, t *wshub.Target) {
	rerouted := m.rerouted(a, t)
	if home := homeOf(t); home != nil {
		home.sent.note(t.Hash, m.round)
		home.send(&packet{
			verb: sayPublish, app: a.ID, channel: string(t.Name),
			origin: t.Origin, except: t.Except, rerouted: rerouted, body: t.Frame,
		})
		m.outgoing.Add(-int64(len(t.Frame)))
		return
	}

	t.Arrive(func() { partOf(t.Channel).accept(publication{Event: t.Event, rerouted: rerouted, turns: &m.turns}) })
}
