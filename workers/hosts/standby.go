package hosts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"pogod/internal/wake"
)

var (
	// ErrReload is returned when a new generation did not take over. The old one keeps running.
	ErrReload = errors.New("the PHP hosts were not reloaded")
	// ErrSuperseded is the cause with which a later reload ends the context of an earlier one.
	ErrSuperseded = errors.New(superseded)
)

// superseded is the failure of a generation that a later reload has replaced.
const superseded = "a later reload replaced it"

// Standby is a generation whose hosts are ready and get no work. Call TakeOver or Abandon.
type Standby struct {
	hosts *Hosts
	g     *generation
	sets  []Set // as they were given
	fork  bool
}

// Reload starts a new generation beside the old one, with the current code and settings, and waits
// until it has taken over. The old one then finishes its work. Errors wrap ErrReload, and mean that
// nothing has changed.
func (h *Hosts) Reload(ctx context.Context) error {
	h.mu.Lock()
	sets, fork := h.cfg.Sets, h.cfg.Fork
	h.mu.Unlock()
	return h.Configure(ctx, sets, fork)
}

// Configure is Reload with other sets.
func (h *Hosts) Configure(ctx context.Context, sets []Set, fork bool) error {
	s, err := h.Prepare(ctx, sets, fork)
	if err != nil {
		return err
	}
	return s.TakeOver(ctx)
}

// Prepare starts a new generation beside the old one, and waits until all its hosts are ready. It has its own HTTP
// process if the specification of that has changed. Errors wrap ErrReload, and mean that nothing has changed.
func (h *Hosts) Prepare(ctx context.Context, sets []Set, fork bool) (*Standby, error) {
	h.ReadRestartSignal() // this generation also answers a restart that has just come
	sizes := h.firstSizes(sets)

	h.mu.Lock()
	if h.stopBegun {
		h.mu.Unlock()
		return nil, fmt.Errorf("%w: the node is shutting down", ErrReload)
	}
	h.failLocked(h.next, superseded)

	g := h.newGenerationLocked(sets, fork, sizes)
	h.next = g
	for _, p := range g.places {
		if !slices.Contains(h.places, p) {
			h.places = append(h.places, p)
		}
	}
	h.announceLocked()
	h.mu.Unlock()

	inTime := h.waitUntil(ctx, func() bool {
		g.prepared = !slices.ContainsFunc(g.places, func(p *place) bool { return p.host == nil || !p.host.ready })
		return g.prepared || g.failure != ""
	})

	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case inTime:
	case errors.Is(context.Cause(ctx), ErrSuperseded):
		h.failLocked(g, superseded)
	default:
		h.failLocked(g, "its hosts were not ready in time: "+ctx.Err().Error())
	}
	if g.failure != "" {
		return nil, h.failureLocked(g)
	}
	return &Standby{h, g, sets, fork}, nil
}

// failureLocked notes why a generation did not take over, and returns it as an error. mu is held.
func (h *Hosts) failureLocked(g *generation) error {
	if g.failure != superseded {
		h.reloadError = g.failure
	}
	return fmt.Errorf("%w: %s", ErrReload, g.failure)
}

// Abandon kills the generation's hosts.
func (s *Standby) Abandon() {
	s.hosts.mu.Lock()
	defer s.hosts.mu.Unlock()
	s.hosts.failLocked(s.g, "its configuration was refused")
}

// TakeOver gives the work to the generation, and retires the old one. It fails only after Drain or a later Prepare.
// ctx bounds only the wait for the HTTP process to confirm.
func (s *Standby) TakeOver(ctx context.Context) error {
	h, g := s.hosts, s.g
	h.mu.Lock()
	if g.failure != "" {
		defer h.mu.Unlock()
		return h.failureLocked(g)
	}

	var retire []*host
	for _, p := range slices.Clone(h.places) {
		if slices.Contains(g.places, p) {
			p.serves = true
		} else {
			retire = append(retire, h.closeLocked(p)...)
		}
	}
	h.current.end()
	h.current, h.next = g, nil
	if g.code.outdated() { // a restart came while it stood by
		wake.Signal(h.revised)
	}
	h.forgetRemovedLocked()
	h.cfg.Sets, h.cfg.Fork, h.reloadError = s.sets, s.fork, ""
	begin, _ := h.beginLocked() // its places replace no others
	h.followLocked()
	h.announceLocked()
	h.mu.Unlock()

	h.replace(retire, begin)
	for lost, ran := range g.lost { // it no longer changes
		h.orphaned(lost, ran)
	}
	h.waitUntil(ctx, func() bool { return h.servedLocked(g) })
	return nil
}

// ReloadError says why the last finished reload failed. It returns "" if that reload succeeded, or a roll-back
// has made it needless.
func (h *Hosts) ReloadError() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.reloadError
}

// servedLocked reports whether the HTTP process sends requests to this generation or a later one. A
// reload waits for that, because its caller may request a page next. mu is held.
func (h *Hosts) servedLocked(g *generation) bool {
	_, number := g.site()
	return !slices.ContainsFunc(h.places, func(p *place) bool {
		return p.set.Spec.Web != nil && p.host != nil && p.host.begun && !p.host.leaving && p.host.serves < number
	})
}
