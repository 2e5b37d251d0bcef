// Package outlived frees the jobs that have outlived a session of this node, once no script can be running them.
//
// The state keeps a job of pogo_queue_reserve until its time-out, because its script may go on without the node. Often
// that script has died too, or has never got the job. So the node lists in a file the processes that have asked for
// jobs. It frees the jobs when each of them has ended, or has asked again. To ask again proves nothing for a process
// that has ever asked while it held a job.
//
// The file does not say which process has which job, so that a job costs no write. It is never synced, because a power
// cut ends all processes. Without a whole file, the jobs wait for their time-out.
package outlived

import (
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"weak"

	"pogod/internal/link"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/workers/takers"
)

// File is the name of the list in a data directory.
const File = "scripts"

const (
	lookEvery  = 200 * time.Millisecond
	freeWithin = 10 * time.Second
)

// Config of Scripts.
type Config struct {
	Path    string
	Node    string
	Machine takers.Machine
	// Remote returns the deliveries of remote workers. isCurrent says that the state has the beginning of the session.
	Remote func() (all []queue.Delivery, isCurrent bool)
	// Free interrupts a job.
	Free func(ctx context.Context, d *queue.Delivery) error
	Log  *slog.Logger
}

// Scripts is that list. Asks and Follow do nothing on a nil one.
type Scripts struct {
	cfg     Config
	first   atomic.Uint64 // the first session of this process
	session atomic.Uint64 // the last one
	changed chan struct{} // holds one signal

	mu    sync.Mutex // guards the rest; held during a write, so that no script gets a job before it is listed
	byPID map[int]*script
	nodes []string // the ids that this node has had: a disposable one gets another at each start
}

// list is what the file has.
type list struct {
	Nodes   []string  `json:"nodes"`
	Scripts []*script `json:"scripts"`
}

// script is a process. The one with the id 0 stands for all that the node cannot see, and never ends.
type script struct {
	takers.Process
	HoldsSeveral bool `json:"holds_several"`

	hasAsked bool   // since the node's start
	session  uint64 // in which it has last asked; 0: before the first
	conn     weak.Pointer[link.Conn]
}

// Open reads what the node's last process has left.
func Open(cfg Config) *Scripts {
	var listed list
	content, _ := os.ReadFile(cfg.Path) // one that cannot be read is not whole
	if json.Unmarshal(content, &listed) != nil {
		listed = list{Scripts: []*script{{}}}
	}

	s := &Scripts{cfg: cfg, changed: make(chan struct{}, 1), byPID: map[int]*script{}}
	s.nodes = slices.Compact(append(listed.Nodes, cfg.Node))
	for _, each := range listed.Scripts {
		s.byPID[each.PID] = each
	}
	return s
}

// Asks must be called before a connection can get a job.
func (s *Scripts) Asks(c *link.Conn, holdsJobs bool) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()

	pid := c.Peer.PID
	asker := s.byPID[pid]
	if asker == nil || asker.conn.Value() != c {
		if asker == nil || s.cfg.Machine.HasEnded(asker.Process) {
			asker = &script{Process: s.cfg.Machine.Process(pid)}
			s.byPID[pid] = asker
		}
		asker.conn = weak.Make(c)
	}

	isNews := !asker.hasAsked || holdsJobs && !asker.HoldsSeveral
	asker.HoldsSeveral = asker.HoldsSeveral || holdsJobs
	asker.hasAsked, asker.session = true, s.session.Load()
	if isNews {
		s.write()
	}
}

// write leaves out the processes that have ended. mu is held.
func (s *Scripts) write() {
	maps.DeleteFunc(s.byPID, func(_ int, each *script) bool { return s.cfg.Machine.HasEnded(each.Process) })
	listed := list{s.nodes, slices.Collect(maps.Values(s.byPID))}
	content, _ := json.Marshal(listed) // plain values cannot fail
	if err := os.WriteFile(s.cfg.Path, content, 0o600); err != nil {
		_ = os.Remove(s.cfg.Path) // it may lack a process
		s.cfg.Log.Warn("the node cannot list its scripts: after a kill, their jobs wait for the time-out", "error", err)
	}
}

// Follow is told the node's session. It does not wait.
func (s *Scripts) Follow(session uint64) {
	if s != nil && session != 0 && s.session.Load() != session {
		s.first.CompareAndSwap(0, session)
		s.session.Store(session)
		wake.Signal(s.changed)
	}
}

// Run frees the jobs of each session that has ended, until ctx ends.
func (s *Scripts) Run(ctx context.Context) {
	for wake.Wait(ctx, s.changed) {
		ticks := time.Tick(lookEvery)
		for !s.freeOutlived(ctx) && wake.Wait(ctx, ticks) {
		}
	}
}

// freeOutlived reports whether no job of an earlier session is left.
func (s *Scripts) freeOutlived(ctx context.Context) bool {
	session := s.session.Load()
	jobs, isCurrent := s.cfg.Remote()
	if !isCurrent {
		return false
	}

	// Leases and sessions are numbered together, so this leaves out a session whose end the node has not heard of.
	jobs = slices.DeleteFunc(jobs, func(d queue.Delivery) bool { return !s.isOfThisNode(&d) || d.Lease > session })
	if len(jobs) == 0 {
		s.forgetBefore(session)
		return true
	}
	if s.mayRunBefore(session) {
		return false
	}

	ctx, cancel := context.WithTimeout(ctx, freeWithin)
	defer cancel()
	var freeing sync.WaitGroup
	for _, d := range jobs {
		freeing.Go(func() { _ = s.cfg.Free(ctx, &d) }) // together, so that they share entries; the next look repeats it
	}
	freeing.Wait()
	return false
}

func (s *Scripts) isOfThisNode(d *queue.Delivery) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.ContainsFunc(s.nodes, func(node string) bool { return d.Worker == queue.OutlivedWorker(node) })
}

// AnyRuns reports whether a script that the node can see has outlived its last process.
func (s *Scripts) AnyRuns() bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	for pid, each := range s.byPID {
		if pid != 0 && !s.cfg.Machine.HasEnded(each.Process) {
			return true
		}
	}
	return false
}

// mayRunBefore reports whether a script may run a job of an earlier session.
func (s *Scripts) mayRunBefore(session uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	for pid, each := range s.byPID {
		hasAskedAgain := each.hasAsked && max(each.session, s.first.Load()) == session
		isFree := hasAskedAgain && pid != 0 && !each.HoldsSeveral
		if !isFree && !s.cfg.Machine.HasEnded(each.Process) {
			return true
		}
	}
	return false
}

// forgetBefore is for a session before which no job is left.
func (s *Scripts) forgetBefore(session uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.nodes = []string{s.cfg.Node}
	maps.DeleteFunc(s.byPID, func(_ int, each *script) bool { return !each.hasAsked })
	for _, each := range s.byPID {
		each.session = max(each.session, session)
	}
	if len(s.byPID) > 0 { // otherwise the first to ask writes it
		s.write()
	}
}
