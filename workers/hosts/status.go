package hosts

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"pogod/internal/link"
)

// Host states.
const (
	hostStarting = "starting"
	hostReady    = "ready"
	hostDraining = "draining"
)

// Hold is why a set does not grow although work waits.
type Hold string

// Values of Hold.
const (
	HeldByMemory    Hold = "memory"    // of the machine, or of the node's cgroup
	HeldByProcessor Hold = "processor" // pages wait for it
	HeldByFailures  Hold = "failures"  // its hosts exit before they are ready
	HeldByBudget    Hold = "budget"    // it has its share, or others have not made room yet
)

// HostStatus is the status of the hosts of a set.
type HostStatus struct {
	Name      string
	Size      int        // as configured: the least
	Max       int        // the most; Size if the number is fixed
	Wanted    int        // from Size to Max: how many the node keeps running now
	Held      Hold       // why it does not grow although work waits; "" otherwise
	Ready     int        // hosts that can get work
	Hosts     []HostLife // running now; more than Size during a replacement
	Restarts  uint64     // hosts that exited unexpectedly
	LastExit  string     // how the last of these exited, "" if none has
	Version   string     // of PHP, "" before one is ready
	StartedAt time.Time  // of the oldest that is ready; zero: none is
}

// HostLife is one process.
type HostLife struct {
	PID   int // 0 before there is one
	State string
}

// Status returns the status of all configured sets, followed by removed sets that are still finishing their work.
func (h *Hosts) Status() []HostStatus {
	h.mu.Lock()
	defer h.mu.Unlock()
	all := make([]HostStatus, 0, len(h.current.sets))
	entry := func(name string) *HostStatus {
		if i := slices.IndexFunc(all, func(s HostStatus) bool { return s.Name == name }); i >= 0 {
			return &all[i]
		}
		rec := h.records[name]
		all = append(all, HostStatus{Name: name, Restarts: rec.restarts, LastExit: rec.lastExit})
		return &all[len(all)-1]
	}

	for _, s := range h.current.sets {
		e := entry(s.Spec.Name)
		e.Size, e.Max, e.Wanted = s.Size, max(s.Size, s.Max), s.Size
		if s.scales() {
			e.Wanted, e.Held = h.current.size(s.Spec.Name), s.heldLocked(h.cfg.Clock.Mono())
		}
	}
	for _, x := range h.runningLocked() {
		s := entry(x.place.set.Spec.Name)
		s.Hosts = append(s.Hosts, HostLife{PID: x.pid, State: x.state()})
		s.Version = cmp.Or(x.version, s.Version)
		if x.state() != hostReady {
			continue
		}

		s.Ready++
		if s.StartedAt.IsZero() || x.startedAt.Before(s.StartedAt) {
			s.StartedAt = x.startedAt
		}
	}
	return all
}

// NotReady says what this node cannot do yet, as a *NotReadyError, or returns nil. Pages need one host and
// the HTTP process. Jobs can wait in the queue, so each of their hosts matters only until it has
// been ready or has failed once. After that, the status shows their state.
func (h *Hosts) NotReady() error {
	h.mu.Lock()
	defer h.mu.Unlock()

	var missing []missingSet
	for i := range h.current.sets {
		set := &h.current.sets[i]
		serve, untried := 0, 0
		for _, p := range h.current.places {
			if p.set.Spec.Name != set.Spec.Name {
				continue
			}
			if p.host != nil && p.host.begun {
				serve++
			}
			if !p.tried {
				untried++
			}
		}

		if clients := set.Spec.Web != nil || set.Spec.Pages != nil; clients && serve > 0 || !clients && untried == 0 {
			continue
		}
		missing = append(missing, missingSet{set.Spec.Name, h.records[set.Spec.Name].lastExit})
	}

	if len(missing) == 0 {
		return nil
	}
	return &NotReadyError{missing}
}

// WaitStopped waits until all hosts that the function of selects have exited, or ctx ends. Call
// Drain first.
func (h *Hosts) WaitStopped(ctx context.Context, of func(*link.HostSpec) bool) {
	h.waitUntil(ctx, func() bool {
		return !slices.ContainsFunc(h.places, func(p *place) bool { return p.host != nil && of(&p.set.Spec) })
	})
}

// forgetRemovedLocked drops the records of the sets that are no longer configured, and have no place left. mu is held.
func (h *Hosts) forgetRemovedLocked() {
	maps.DeleteFunc(h.records, func(name string, _ record) bool {
		configured := slices.ContainsFunc(h.current.sets, func(s Set) bool { return s.Spec.Name == name })
		return !configured && !slices.ContainsFunc(h.places, func(p *place) bool { return p.set.Spec.Name == name })
	})
}
