package hosts

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/link"
)

// Serve handles a frame of a control connection.
func (h *Hosts) Serve(c *link.Conn, op link.Op, f *link.Fields) error {
	switch op {
	case link.Ready:
		version := f.String()
		if err := f.Done(); err != nil {
			return err
		}
		return h.isReady(c, version)

	case link.Output:
		worker, lease, text := f.String(), f.Int(), f.String()
		if err := f.Done(); err != nil {
			return err
		}
		h.output(c.Peer.PID, worker, uint64(lease), text)
		return nil

	case link.Sync:
		number := f.Int()
		if err := f.Done(); err != nil {
			return err
		}
		return c.Send(link.Request(nil, link.Synced).Int(number))

	case link.Reply:
		return Asker{h}.reply(c, f)

	case link.Access:
		lines := f.String()
		if err := f.Done(); err != nil {
			return err
		}
		return h.access(lines)

	case link.Tally:
		tally := f.Bytes()
		if err := f.Done(); err != nil {
			return err
		}
		return h.cfg.Tally(tally)

	case link.Root:
		generation := f.Int()
		if err := f.Done(); err != nil {
			return err
		}
		if x := h.started(c.Peer.PID); x != nil { // otherwise it has exited already
			h.mu.Lock()
			x.serves = uint64(generation)
			h.announceLocked()
			h.mu.Unlock()
		}
		return nil

	case link.Pages:
		figures := f.Bytes()
		if err := f.Done(); err != nil {
			return err
		}
		return h.pages(c, figures)
	}
	return fmt.Errorf("%w: operation %d on a control connection", link.ErrFrame, op)
}

// isReady handles a host's Ready.
func (h *Hosts) isReady(c *link.Conn, version string) error {
	x := h.started(c.Peer.PID)
	if x == nil {
		return errors.New("a process that this node did not start claims to be a host")
	}

	h.mu.Lock()
	x.control, x.version, x.ready, x.readyAt = c, version, true, h.cfg.Clock.Now()
	x.place.tried = true
	dismissed, op := x.leaving, link.Retire // dismissed before it had a control connection
	if h.isClosedLocked(x.place.set) {
		op = link.Drain
	}

	begin, retire := h.beginLocked()
	h.announceLocked()
	h.mu.Unlock()

	if dismissed {
		return c.Send(link.Request(nil, op))
	}
	h.replace(retire, begin)
	return nil
}

// startedWithin is how long started waits: a new host may connect before its parent has reported its
// process id.
const startedWithin = 5 * time.Second

// started returns the host with that process id, nil when there is none.
func (h *Hosts) started(pid int) *host {
	ctx, cancel := context.WithTimeout(context.Background(), startedWithin)
	defer cancel()

	var x *host
	if !h.waitUntil(ctx, func() bool { x = h.byPID[pid]; return x != nil && x.exit == nil }) {
		return nil
	}
	return x
}

// replace retires the old hosts, and tells the new ones to begin. mu is not held.
func (h *Hosts) replace(retire, begin []*host) {
	h.dismiss(link.Retire, retire) // first, so that new work goes to the new hosts
	h.updateWeb()

	for _, x := range begin {
		h.cfg.Log.Debug("PHP host is ready", "host", x.place.set.Spec.Name, "pid", x.pid, "php", x.version)
		_ = x.control.Send(link.Request(nil, link.Begin)) // fails only if the host has exited
	}
}

// dismiss tells hosts to exit when they are idle: op is Retire, Drain or Hurry. isReady does it for one that is not
// ready yet. Only Retire calls cfg.Leave: in a shutdown the node decides when work stops. mu is not held.
func (h *Hosts) dismiss(op link.Op, hosts []*host) {
	for _, x := range hosts {
		h.mu.Lock()
		c, pid, surplus := x.control, x.pid, x.surplus
		tell := x.hearsOf(op) && !surplus && !x.warned
		h.mu.Unlock()
		if c != nil && tell {
			_ = c.Send(link.Request(nil, link.Stopping)) // as below
		}
		if c != nil {
			_ = c.Send(link.Request(nil, op)) // fails only if the host has exited
		}
		if pid != 0 && op == link.Retire {
			h.cfg.Leave(pid)
			if !surplus {
				h.limitPage(x)
			}
		}
	}
}

// Wake lets the scripts hear of a stop that are stuck in a system call. That call fails, so it is the last resort.
func (h *Hosts) Wake() {
	h.mu.Lock()
	var all []*link.Conn
	for _, x := range h.byPID {
		if x.control != nil && x.hearsOf(link.Drain) {
			all = append(all, x.control)
		}
	}
	h.mu.Unlock()

	for _, c := range all {
		_ = c.Send(link.Request(nil, link.Wake)) // fails only if the host has exited
	}
}

// updateWeb tells the HTTP process whether to refuse requests or let them wait for a PHP host. It
// also sends the document root of the current generation, and how often that needs the load. mu is not held.
func (h *Hosts) updateWeb() {
	h.mu.Lock()
	defer h.mu.Unlock()
	why := h.refusalLocked()
	root, number := h.current.site()
	every := h.current.pageLoadEvery()

	for _, p := range h.places {
		x := p.host
		if p.set.Spec.Web == nil || x == nil || !x.begun {
			continue
		}

		// A send fails only when the process has exited.
		if x.generation != number {
			x.generation = number
			_ = x.control.Send(link.Request(nil, link.Root).String(root).Int(int64(number)))
		}
		if x.loadEvery != every {
			x.loadEvery = every
			_ = x.control.Send(link.Request(nil, link.Pages).Int(int64(every)))
		}
		if x.down != why {
			x.down = why
			_ = x.control.Send(link.Request(nil, link.Down).String(why))
		}
	}
}

// refusalLocked says why no PHP host will answer pages soon. It returns "" if one does or may. mu is held.
func (h *Hosts) refusalLocked() (why string) {
	for _, p := range h.places {
		if p.set.Spec.Pages == nil || !p.serves {
			continue
		}
		if p.host != nil && p.host.begun {
			return ""
		}
		if h.stopping && (p.host != nil || !p.resume.After(h.cfg.Clock.Now())) { // one starts, or is about to
			return ""
		}
		if p.failed {
			why = h.records[p.set.Spec.Name].lastExit
		}
	}

	if h.stopping { // a stop does not wait for the pause after a failed start
		return cmp.Or(why, "the server stops")
	}
	return why
}
