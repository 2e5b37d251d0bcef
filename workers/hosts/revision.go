package hosts

import (
	"slices"

	"pogod/internal/link"
	"pogod/internal/wake"
)

// A script cannot get new code by ending: its successor has the same parent, so the same opcache and the same
// resolved paths. Instead it reports the revision of the application that it sees, such as the time of the last
// deployment. The first report stands for the code of its set, whichever processes come and go there. Any other makes
// the set outdated, and the node reloads once, however many processes report it.

// revision is what the hosts of one set have reported. Hosts.mu guards it.
type revision struct {
	first    string
	known    bool
	outdated bool
	asked    *bool // shared by the sets of a generation: one of them is outdated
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
	if !r.known {
		r.first, r.known = seen, true
	}
	if r.outdated = r.outdated || seen != r.first; r.outdated {
		*r.asked = true
		wake.Signal(h.revised)
	}
	return !r.outdated
}

// Revised gets a signal when Outdated may have become true.
func (h *Hosts) Revised() <-chan struct{} { return h.revised }

// Outdated reports whether a set that serves needs a reload.
func (h *Hosts) Outdated() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return !h.stopping && slices.ContainsFunc(h.current.sets, func(s Set) bool {
		return s.revision != nil && s.revision.outdated
	})
}

// hearsOf reports whether the host's script is told at once that op dismisses it. In a reload that a script has
// asked for, none is: running jobs are to end undisturbed. Hosts.mu is held.
func (x *host) hearsOf(op link.Op) bool {
	r := x.place.set.revision
	return r != nil && (op == link.Drain || op == link.Retire && !*r.asked)
}
