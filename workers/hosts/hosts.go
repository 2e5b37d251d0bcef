package hosts

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/internal/wake"
)

// Set is a group of identical PHP hosts: those of a worker, of a pool, or of the pages. The HTTP
// process, whose specification has Web, is a set of one that runs no PHP.
type Set struct {
	Spec     link.HostSpec     // its paths are resolved, symlinks too, when a generation begins
	Size     int               // how many hosts; with Max, the least
	Parent   string            // which parent they are forked from; "" for the HTTP process
	Ini      map[string]string // overrides php.ini; set in the parent, so the same for all its sets
	Listener *os.File          // handed to each host; nil for none

	Max     int           // if it is above Size, the number of hosts follows the load up to this
	IdleFor time.Duration // how long a host beyond Size must be unneeded before it is retired

	revision *revision // of a worker's set in a generation; otherwise nil
	scale    *scale    // of a set in a generation that follows its load; otherwise nil
}

// Config configures Hosts.
type Config struct {
	Program string   // of PHP hosts and their parents
	Web     []string // the HTTP process: its program and arguments
	Fork    bool     // hosts are forked from parents, where that works
	Sets    []Set
	// Locate returns the path by which Program or Web's is started, which may have been replaced on the disk. nil: its
	// own.
	Locate func(program string) string
	// Named returns the job that runs or recently ran under a lease. It labels the output that a
	// host sends.
	Named func(lease uint64) (Named, bool)
	// Printed receives what the attempt with a lease printed, to be kept with its job.
	Printed func(lease uint64, text string)
	// Tally receives what the HTTP process has counted of its pages.
	Tally func(encoded []byte) error
	// Leave is called with the process id of a host that gets no more work, and Left when it has exited.
	Leave, Left func(pid int)
	// RestartSignal returns the last restart signal: a word that is new each time, a space, and a revision. It returns
	// "" if there is none. It may be nil.
	RestartSignal func() string
	// Load returns the load of a worker or a pool whose set has a Max.
	Load    func(of *link.WorkerSpec) link.Load
	Machine Machine // nil: this one
	Clock   clock.Clock
	Log     *slog.Logger
}

// Hosts runs the PHP hosts: processes that each run one script. It restarts them when they exit,
// replaces all of them in a reload, and stops them at shutdown.
//
// Hosts that were started together form a generation. Each has a place in it, which stays while
// processes come and go. A new generation stands by until all its hosts are ready, and its owner lets
// it take over. All of them do, or none.
type Hosts struct {
	cfg     Config
	starter *starter
	wg      sync.WaitGroup
	wake    chan struct{} // holds one signal: keep must look again
	over    chan struct{} // closed when everything has ended
	revised chan struct{} // holds one signal: see Revised

	mu          sync.Mutex  // guards what follows, and the fields of generation, place and host
	generations uint64      // how many were created
	current     *generation // gets the work
	next        *generation // stands by; nil: none
	places      []*place    // of all generations, until nothing runs there any more
	byPID       map[int]*host
	ended       []*host           // the last keptEnded, still in byPID
	records     map[string]record // by the name of the set
	served      PageStatus        // the counters of all hosts of pages, and their last error
	stopping    bool
	following   bool          // the timer of the next look at the load is set, or that look runs
	changed     chan struct{} // closed and replaced when a host's state changes

	reloadError string   // guarded by mu
	restarts    restarts // guarded by mu
}

// keptEnded is how many hosts are remembered after they exit, for Ended.
const keptEnded = 256

// record is the history of a set, over all its hosts.
type record struct {
	restarts uint64 // hosts that exited unexpectedly
	lastExit string // how the last of them exited
}

// New returns the hosts, not yet started.
func New(cfg Config) *Hosts {
	if cfg.Machine == nil {
		cfg.Machine = &kernel{root: os.DirFS("/")}
	}
	return &Hosts{
		cfg: cfg, wake: make(chan struct{}, 1), over: make(chan struct{}), byPID: map[int]*host{},
		records: map[string]record{}, changed: make(chan struct{}),
		current: &generation{code: &code{}}, revised: make(chan struct{}, 1),
	}
}

// Start starts the hosts, which connect to the node's link. Call it once, before Stop.
func (h *Hosts) Start() {
	h.starter = newStarter()
	h.starter.locate = h.cfg.Locate
	h.mu.Lock()
	h.current = h.newGenerationLocked(h.cfg.Sets, h.cfg.Fork, nil)
	h.places = slices.Clone(h.current.places)
	for _, p := range h.places {
		p.serves = true // there is no older generation to wait for
	}
	h.followLocked()
	h.mu.Unlock()
	go h.keep() // ended by Stop
}

func (h *Hosts) signal() { wake.Signal(h.wake) }

// announceLocked wakes whoever waits for a state. mu is held.
func (h *Hosts) announceLocked() {
	close(h.changed)
	h.changed = make(chan struct{})
	h.signal()
}

// keep starts hosts when they are due, until all have exited after Drain.
func (h *Hosts) keep() {
	defer close(h.over)
	defer h.starter.close()
	timer := h.cfg.Clock.AfterFunc(time.Hour, h.signal)
	defer timer.Stop()

	var setFor time.Time
	for {
		h.mu.Lock()
		now := h.cfg.Clock.Now()
		due, wait := h.dueLocked(now)
		done := h.stopping && len(h.places) == 0
		h.mu.Unlock()
		if done {
			h.current.end()
			h.wg.Wait()
			return
		}

		for _, x := range due {
			h.wg.Go(func() { h.live(x) }) // ended with its process
		}
		// Do not reset a timer that is already right. It would fire late by the time that has passed since
		// now was read.
		if next := now.Add(wait); wait > 0 && !next.Equal(setFor) {
			timer.Reset(wait)
			setFor = next
		}
		<-h.wake
	}
}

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
	if h.stopping {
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

// waitUntil waits until done returns true. It calls done under mu after each change. It returns false if ctx
// ends first.
func (h *Hosts) waitUntil(ctx context.Context, done func() bool) bool {
	for {
		h.mu.Lock()
		ok, changed := done(), h.changed
		h.mu.Unlock()
		if ok {
			return true
		}

		if !wake.Wait(ctx, changed) {
			return false
		}
	}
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
		tell := x.hearsOf(op) && !surplus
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
		if p.failed {
			why = h.records[p.set.Spec.Name].lastExit
		}
	}
	return why
}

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

// Drain tells all hosts to accept no new work and to exit when they are idle. They are not restarted. The
// hosts for pages are an exception: they keep running until the HTTP process has exited.
func (h *Hosts) Drain() {
	h.mu.Lock()
	h.stopping = true
	h.failLocked(h.next, "the node is shutting down")
	leaving := h.drainLocked()
	h.announceLocked()
	h.mu.Unlock()
	h.dismiss(link.Drain, leaving)
}

// drainLocked closes the places that are no longer needed, and returns the hosts to dismiss. mu is held.
func (h *Hosts) drainLocked() (leaving []*host) {
	serving := slices.ContainsFunc(h.places, func(p *place) bool { return p.set.Spec.Web != nil && p.host != nil })
	for _, p := range slices.Clone(h.places) {
		if serving && p.set.Spec.Pages != nil {
			continue
		}
		h.closeLocked(p)
		if x := p.host; x != nil && !x.drained { // retiring hosts must also learn that no host replaces them
			x.leaving, x.drained = true, true
			leaving = append(leaving, x)
		}
	}
	return leaving
}

// Hurry tells the draining hosts not to wait for idle client connections. Hosts that are not ready
// yet have none. Call Drain first.
func (h *Hosts) Hurry() {
	h.mu.Lock()
	all := h.runningLocked()
	h.mu.Unlock()
	h.dismiss(link.Hurry, all)
}

func (h *Hosts) runningLocked() (all []*host) {
	for _, p := range h.places {
		if p.host != nil {
			all = append(all, p.host)
		}
	}
	return all
}

// Stop drains, waits until the hosts have exited or ctx ends, and kills what is left.
func (h *Hosts) Stop(ctx context.Context) {
	h.Drain()
	if wake.Wait(ctx, h.over) {
		return
	}

	h.mu.Lock()
	for _, x := range h.runningLocked() {
		x.killLocked("")
	}
	h.mu.Unlock()
	<-h.over
}
