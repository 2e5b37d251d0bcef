package hosts

import (
	"context"
	"errors"
	"slices"
	"strings"

	"pogod/internal/deployment"
	"pogod/internal/link"
	"pogod/internal/wake"
)

// This file decides whether the application wants a reload, as it does after Laravel's queue:restart.
//
// A script cannot get new code by ending: its successor has the same parent, so the same opcache and the same
// resolved paths. So the node has to learn of a restart, and it does so in two ways:
//
//   - Scripts report the revision that they see, such as the time of the last restart. They do it only between jobs.
//   - The command stores the restart signal in pogod, which needs no free script. The node cannot tell whether it was
//     meant for its machine, and anybody who may store a value can send it. So it only makes the node follow a
//     switched link.
//
// Wishes are not counted or queued. Each makes those generations outdated that began before it, also the one that
// stands by, and the node reloads while the serving one is outdated. So none is lost, and many cause one reload.

// keptRevisions is how many revisions the node remembers.
const keptRevisions = 64

// code is what the node knows about the code of one generation. Hosts.mu guards it.
type code struct {
	generation  uint64
	paths       map[string]string // where the paths of its configuration led when it began
	afterChange bool              // a script of the generation before it has seen its revision change

	moved    bool // at the last restart, one of the paths led elsewhere
	changed  bool // one of its scripts has seen its revision change
	rejected bool // one of its sets is outdated
}

func (c *code) outdated() bool { return c.moved || c.rejected }

// follow is deployment.RealPath, and remembers the answer.
func (c *code) follow(path string) string {
	if _, ok := c.paths[path]; !ok {
		c.paths[path] = deployment.RealPath(path)
	}
	return c.paths[path]
}

// checkPaths is called at a restart. A roll-back can make the code current again.
func (c *code) checkPaths() {
	c.moved = false
	for path, led := range c.paths {
		c.moved = c.moved || deployment.RealPath(path) != led
	}
}

// revision is what the hosts of one set have reported. Hosts.mu guards it.
type revision struct {
	code     *code // of its generation
	first    string
	known    bool
	outdated bool
}

// restarts is what the node has heard of restarts. Hosts.mu guards it.
type restarts struct {
	signal string                  // the last one
	heard  []heardRevision         // the last keptRevisions
	giveUp context.CancelCauseFunc // ends the reload that Renew runs; nil: none
}

type heardRevision struct {
	revision string
	during   uint64 // the newest generation when it was first heard
}

// note remembers a revision, and reports whether it is new. The empty one means that there has been no restart.
func (r *restarts) note(revision string, during uint64) (isNew bool) {
	known := slices.ContainsFunc(r.heard, func(h heardRevision) bool { return h.revision == revision })
	if known || revision == "" {
		return false
	}
	r.heard = append(r.heard, heardRevision{revision, during})
	r.heard = r.heard[max(len(r.heard)-keptRevisions, 0):]
	return true
}

// cameAfter reports whether the node first heard of a revision after a generation had begun.
func (r *restarts) cameAfter(revision string, c *code) bool {
	return slices.ContainsFunc(r.heard, func(h heardRevision) bool {
		return h.revision == revision && h.during >= c.generation
	})
}

// Revision notes the revision that a process sees, and reports whether its code is still current. A process that is
// not the host of a script always is.
func (h *Hosts) Revision(pid int, seen string) (current bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	x := h.byPID[pid]
	if x == nil || x.exit != nil || x.place.set.revision == nil {
		return true
	}

	r := x.place.set.revision
	was := r.outdated
	if !r.known {
		r.first, r.known = seen, true
		r.outdated = h.bootedTooEarlyLocked(r.code, seen)
	} else if seen != r.first {
		r.outdated, r.code.changed = true, true
		h.seenChangeLocked(seen)
	}

	if r.outdated && !was {
		r.code.rejected = true
		wake.Signal(h.revised)
	}
	return !r.outdated
}

// bootedTooEarlyLocked judges the first revision that a set reports. A script reads it after its boot, so it may be
// newer than the script's code. mu is held.
func (h *Hosts) bootedTooEarlyLocked(c *code, first string) bool {
	if isNew := h.restarts.note(first, c.generation-1); isNew {
		// Nobody knows when it came. Scripts that asked for this generation had not seen it yet.
		c.checkPaths()
		return c.moved || c.afterChange
	}
	return c.moved || h.restarts.cameAfter(first, c)
}

// seenChangeLocked handles a revision that differs from the first of its set. mu is held.
func (h *Hosts) seenChangeLocked(seen string) {
	if isNew := h.restarts.note(seen, h.generations); isNew {
		h.restartedLocked()
	}
	if h.next != nil && h.restarts.cameAfter(seen, h.next.code) {
		h.giveUpLocked()
	}
}

// ReadRestartSignal looks whether a command has stored a new restart signal. Call it often.
func (h *Hosts) ReadRestartSignal() {
	if h.cfg.RestartSignal == nil {
		return
	}
	signal := h.cfg.RestartSignal()

	h.mu.Lock()
	defer h.mu.Unlock()
	if signal == "" || signal == h.restarts.signal {
		return
	}
	h.restarts.signal = signal

	during := h.generations
	if during == 1 {
		during = 0 // a node that starts finds old signals, and finds them late if it has to catch up
	}
	_, revision, _ := strings.Cut(signal, " ")
	h.restarts.note(revision, during)
	h.restartedLocked()
}

// restartedLocked compares the generations with what the links name now. mu is held.
func (h *Hosts) restartedLocked() {
	was := h.current.code.outdated()
	h.current.code.checkPaths()
	if was && !h.current.code.outdated() {
		h.reloadError = "" // no reload follows this roll-back, so none would clear it
	}

	if h.next != nil {
		h.next.code.checkPaths()
		if h.next.code.moved {
			h.giveUpLocked()
		}
	}
	wake.Signal(h.revised)
}

// giveUpLocked ends a reload of Renew, whose code is outdated before it serves, and may hang in its boot. A reload
// that somebody waits for goes on, and another follows it. mu is held.
func (h *Hosts) giveUpLocked() {
	if h.restarts.giveUp != nil {
		h.restarts.giveUp(ErrSuperseded)
	}
}

// Revised gets a signal at each restart that the node hears of, and when Outdated may have become true.
func (h *Hosts) Revised() <-chan struct{} { return h.revised }

// Outdated reports whether the generation that serves needs a reload.
func (h *Hosts) Outdated() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return !h.stopBegun && h.current.code.outdated()
}

// Renew is Reload for a generation that is outdated. It fails with ErrSuperseded if a later restart or reload has
// ended it. No other reload may run beside it.
func (h *Hosts) Renew(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	h.setGiveUp(cancel)
	defer h.setGiveUp(nil)

	err := h.Reload(ctx)
	if err != nil && errors.Is(context.Cause(ctx), ErrSuperseded) {
		return ErrSuperseded
	}
	return err
}

func (h *Hosts) setGiveUp(cancel context.CancelCauseFunc) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.restarts.giveUp = cancel
}

// hearsOf reports whether the host's script is told at once that op dismisses it. In a reload that the application has
// asked for, none is: running jobs are to end undisturbed. Hosts.mu is held.
func (x *host) hearsOf(op link.Op) bool {
	r := x.place.set.revision
	return r != nil && (op == link.Drain || op == link.Retire && !r.code.outdated())
}
