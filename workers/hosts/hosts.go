package hosts

import (
	"context"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/workers/scaling"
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

	Budget     string // the sets with this name have at most BudgetSize hosts together; "": none
	BudgetSize int
	HangAfter  time.Duration // a script that is absent for so long is replaced; 0: never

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
	Load func(of *link.WorkerSpec) link.Load
	// Absent returns the hosts of a worker with a HangAfter that leave jobs waiting, each with the number of its last
	// call.
	Absent  func(of *link.WorkerSpec) map[int]uint64
	Machine scaling.Machine // nil: this one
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
	stopBegun   bool              // by CloseWorkers or Drain
	runsClosed  bool              // by CloseWorkers, with the schedules
	stopping    bool              // by Drain
	following   bool              // the timer of the next look at the load is set, or that look runs
	hangsDueAt  time.Duration     // by Clock.Mono: the next look for hangs
	changed     chan struct{}     // closed and replaced when a host's state changes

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
		cfg.Machine = scaling.ThisMachine(nil)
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
