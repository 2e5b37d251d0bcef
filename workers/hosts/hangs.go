package hosts

import (
	"fmt"
	"slices"
	"time"

	"pogod/internal/link"
)

// The start of a script has a time limit, and so has each job. This file is for a script that hangs anywhere else.

// stillness is how long a script has not asked for a job, while jobs waited for it.
type stillness struct {
	call  uint64        // its last one
	since time.Duration // by Clock.Mono
	isSet bool
}

// replaceHung is one look at a set with a HangAfter. mu is not held.
func (h *Hosts) replaceHung(s *Set) {
	absent := h.cfg.Absent(s.Spec.Job)

	h.mu.Lock()
	var retire []*host
	now, isCurrent := h.cfg.Clock.Mono(), h.resizableLocked(s)
	for _, x := range h.runningLocked() {
		if x.place.set != s || !x.begun || x.hangs || x.place.closed && !x.surplus {
			continue
		}

		switch call, isAbsent := absent[x.pid]; {
		case !isAbsent || !isCurrent:
			x.still = stillness{}
		case !x.still.isSet || x.still.call != call:
			x.still = stillness{call, now, true}
		case now-x.still.since >= s.HangAfter:
			retire = append(retire, h.giveUpOnLocked(x)...)
		}
	}
	h.mu.Unlock()
	h.dismiss(link.Retire, retire)
}

// giveUpOnLocked counts a hang as a crash, and returns the host to dismiss. It is killed after as long again. Another
// starts at once, unless this one was surplus. mu is held.
func (h *Hosts) giveUpOnLocked(x *host) (retire []*host) {
	p, s := x.place, x.place.set
	why := fmt.Sprint("a hang of ", s.HangAfter)
	x.hangs = true
	h.records[s.Spec.Name] = record{h.records[s.Spec.Name].restarts + 1, why}
	h.cfg.Log.Error("a PHP host hangs outside a job, and is replaced", "host", s.Spec.Name, "pid", x.pid,
		"for", s.HangAfter)

	h.cfg.Clock.AfterFunc(s.HangAfter, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		if x.exit == nil {
			x.killLocked(why)
		}
	})
	if p.closed {
		return nil
	}

	h.current.places = slices.DeleteFunc(h.current.places, func(other *place) bool { return other == p })
	h.addPlaceLocked(s)
	h.announceLocked()
	return h.closeLocked(p)
}
