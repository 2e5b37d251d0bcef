// Package takers finds out whether the page, the attempt, the task or the process that took a lock still runs.
//
// The node through which a lock is taken describes the taker, and the lock keeps that in its origin. Only that node
// can judge it later, also after a restart. It says "ended" only on proof.
package takers

import (
	"context"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/tagged"
	"pogod/kv"
)

// kind says what in a process has taken a lock. Numbers are append-only.
type kind uint64

const (
	byProcess kind = 1 // nothing that ends before its process does
	byPage    kind = 2
	byJob     kind = 3
	byTask    kind = 4
)

// taker is what a lock keeps.
type taker struct {
	kind   kind
	pid    uint64
	space  uint64 // in which pid and at have their meaning: see Machine.Space
	at     uint64 // when it asked for the lock, in nanoseconds since the machine's boot
	hosted bool   // the process is a PHP host
	work   uint64 // names the handler of byJob, and the task of byTask
}

// fields has the tags of a stored taker. Append-only.
func (t *taker) fields() tagged.Fields {
	return tagged.Fields{1: (*uint64)(&t.kind), 2: &t.pid, 3: &t.space, 4: &t.at, 5: &t.hosted, 6: &t.work}
}

// Work knows what the processes that take jobs or tasks work on.
type Work interface {
	// WorkOf returns a number for what a connection works on, or 0.
	WorkOf(c *link.Conn) uint64
	// Works reports whether a process still works on that.
	Works(pid int, work uint64) (works, known bool)
}

// Hosts asks the PHP hosts. hosts.Asker implements it.
type Hosts interface {
	IsHost(pid int) bool
	// LockingSince returns when the page that runs in a host first asked for a lock, or 0.
	LockingSince(ctx context.Context, pid int) (time.Duration, error)
}

// Local describes and judges the takers of this node. It is safe for concurrent use.
type Local struct {
	Jobs, Tasks Work
	Hosts       Hosts
	Machine     Machine
}

// Describe returns the taker of a lock that a connection asks for now. It is "" for a process that this node cannot
// see, such as one in another container.
func (l Local) Describe(c *link.Conn, origin command.OriginKind) string {
	pid := c.Peer.PID
	if pid == 0 || l.Machine.Space == 0 {
		return ""
	}

	t := taker{
		kind: byProcess, pid: uint64(pid), space: l.Machine.Space, at: uint64(sinceBoot()), hosted: l.Hosts.IsHost(pid),
	}
	if origin == command.FromPage {
		t.kind = byPage
	} else if job := l.Jobs.WorkOf(c); job != 0 {
		t.kind, t.work = byJob, job
	} else if task := l.Tasks.WorkOf(c); task != 0 {
		t.kind, t.work = byTask, task
	}
	return string(t.fields().Append(nil))
}

// Judge says of each taker whether it still runs. A host that has not answered when ctx ends leaves its pages unknown.
func (l Local) Judge(ctx context.Context, described [][]byte) []kv.HolderState {
	states := make([]kv.HolderState, len(described))
	takers := make([]taker, len(described))
	pages := map[uint64][]int{} // the takers that only their host can judge, by its process id

	for i := range described {
		t := &takers[i]
		if t.fields().Decode(described[i]) != nil || t.pid == 0 {
			states[i] = kv.HolderUnknown
			continue
		}
		states[i] = l.judge(t)
		if states[i] == kv.HolderUnknown && t.kind == byPage && t.hosted {
			pages[t.pid] = append(pages[t.pid], i)
		}
	}

	var asking sync.WaitGroup
	for pid, all := range pages {
		asking.Go(func() { // one for each host; ended by ctx
			since, err := l.Hosts.LockingSince(ctx, int(pid))
			if err != nil {
				return
			}
			for _, i := range all {
				states[i] = stateOf(since != 0 && uint64(since) <= takers[i].at) // a later page asks later
			}
		})
	}
	asking.Wait()
	return states
}

// judge says what the node knows without asking a host.
func (l Local) judge(t *taker) kv.HolderState {
	switch {
	case l.Machine.Space == 0:
		return kv.HolderUnknown
	case t.space != l.Machine.Space && t.hosted: // the node has started anew, and no host outlives its node
		return kv.HolderEnded
	case t.space != l.Machine.Space:
		return kv.HolderUnknown
	}

	process, threads := l.Machine.process(int(t.pid), time.Duration(t.at))
	if process != kv.HolderRunning || t.kind == byProcess {
		return process
	}

	var works, known bool
	switch t.kind {
	case byJob:
		works, known = l.Jobs.Works(int(t.pid), t.work)
	case byTask:
		works, known = l.Tasks.Works(int(t.pid), t.work)
	}

	// Outside of a host, it may be another thread that has asked for new work.
	if !known || (!works && !t.hosted && threads > 1) {
		return kv.HolderUnknown
	}
	return stateOf(works)
}

func stateOf(runs bool) kv.HolderState {
	if runs {
		return kv.HolderRunning
	}
	return kv.HolderEnded
}
