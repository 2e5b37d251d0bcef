package hosts

import (
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
)

// MinGrace is the least time that an interrupted attempt or task gets to end, whatever kill_grace says:
// PHP checks for an interrupt only between two operations.
const MinGrace = 2 * time.Second

// Interrupt stops an attempt in the host with that process id, if it still runs there.
func (h *Hosts) Interrupt(pid int, lease uint64) { h.stopAttempt(link.Interrupt, pid, lease) }

// TimeOut is Interrupt for an attempt whose time is over: its script may handle that first.
func (h *Hosts) TimeOut(pid int, lease uint64) { h.stopAttempt(link.TimeOut, pid, lease) }

func (h *Hosts) stopAttempt(op link.Op, pid int, lease uint64) {
	h.mu.Lock()
	var c *link.Conn
	if x := h.byPID[pid]; x != nil {
		c = x.control
	}
	h.mu.Unlock()
	if c != nil {
		_ = c.Send(link.Request(nil, op).Int(int64(lease))) // a host that has exited runs nothing
	}
}

// endedWithin is how long Ended waits for a process whose connection was lost.
const endedWithin = time.Second

// Ended waits a moment for a host to exit, and says how it exited. ok is false if the process still
// runs or is not a host.
func (h *Hosts) Ended(pid int) (e Exit, ok bool) {
	h.mu.Lock()
	x := h.byPID[pid]
	h.mu.Unlock()
	if x == nil {
		return Exit{}, false
	}

	if livesOn := clock.Sleep(h.cfg.Clock, endedWithin, x.over); livesOn {
		return Exit{}, false
	}
	return *x.exit, true
}

// IsHost reports whether the process is a PHP host.
func (h *Hosts) IsHost(pid int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.byPID[pid] != nil
}

// Kill kills the process with that id at once. It reports whether it is a PHP host.
func (h *Hosts) Kill(pid int, why string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	x := h.byPID[pid]
	if x != nil {
		x.killLocked(why)
	}
	return x != nil
}

// Starting reports whether the process is a host that is not ready yet.
func (h *Hosts) Starting(pid int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	x := h.byPID[pid]
	return x != nil && !x.ready
}

// Surplus reports whether the process is a host that was retired because the load fell. Nothing takes its place.
func (h *Hosts) Surplus(pid int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	x := h.byPID[pid]
	return x != nil && x.surplus
}

// GenerationOf returns the generation of a worker's host, and for any other process the one that serves. A later
// generation has a greater number.
func (h *Hosts) GenerationOf(pid int) uint64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	if x := h.byPID[pid]; x != nil && x.place.set.revision != nil {
		return x.place.set.revision.code.generation
	}
	return h.current.code.generation
}
