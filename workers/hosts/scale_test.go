package hosts

import (
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/link"
	"pogod/workers/scaling"
)

// scaleBench is a set of 1 to 4 hosts, whose load and machine the test sets.
type scaleBench struct {
	*hostBench
	load    link.Load // read by the looks, which Advance runs
	crowded bool
	room    atomic.Int64
}

func (b *scaleBench) Room([]int) int                    { return int(b.room.Load()) }
func (b *scaleBench) Takes(int) int64                   { return scaling.LeastProcess }
func (b *scaleBench) Crowded([]int, time.Duration) bool { return b.crowded }

func (b *scaleBench) scaled(c *Config) {
	c.Sets[0].Max, c.Sets[0].IdleFor = 4, 10*lookEvery
	c.Machine, c.Load = b, func(*link.WorkerSpec) link.Load { return b.load }
}

func newScaleBench(t *testing.T, app string) *scaleBench {
	t.Helper()
	b := &scaleBench{}
	b.room.Store(100)
	b.hostBench = newHostBench(t, "", b.scaled, func(c *Config) { c.Sets[0].Spec.App = app })
	b.load = link.Load{Backlog: 100, Working: []int{b.ready(0)}}
	return b
}

// looks lets the node look n times, and checks what it wants then.
func (b *scaleBench) looks(n, wanted int, held Hold) {
	b.t.Helper()
	for range n {
		b.clock.Advance(lookEvery)
	}
	if s := b.hosts.Status()[0]; s.Wanted != wanted || s.Held != held {
		b.t.Fatalf("%+v, want %d, held by %q", s, wanted, held)
	}
}

func (b *scaleBench) allReady(n int) []int { return b.states(slices.Repeat([]string{hostReady}, n)...) }

func TestSetGrowsAsTheMachineAllows(t *testing.T) {
	t.Parallel()
	b := newScaleBench(t, "")
	b.crowded = true
	b.looks(3, 1, HeldByProcessor)
	b.crowded = false
	b.room.Store(0)
	b.looks(3, 1, HeldByMemory)
	b.log.await(t, "memory is short")
	b.room.Store(1)
	b.looks(1, 2, "")
	b.load.Working = b.allReady(2)
	b.room.Store(100)
	b.looks(3, 4, "")
}

func TestOnlyHostsBeyondTheSizeCountAsAdded(t *testing.T) {
	t.Parallel()
	b := newScaleBench(t, "")
	if got := b.hosts.AddedBytes(); got != 0 {
		t.Errorf("at first: %d", got)
	}

	b.room.Store(0)
	b.looks(3, 1, HeldByMemory)
	b.room.Store(1)
	b.looks(1, 2, "")
	b.allReady(2)
	if got := b.hosts.AddedBytes(); got != scaling.LeastProcess {
		t.Errorf("with one more: %d", got)
	}
}

func TestSetOfAScheduleIsLookedAtRarelyAndGrowsBesideBusyPages(t *testing.T) {
	t.Parallel()
	b := &scaleBench{crowded: true}
	b.room.Store(100)
	b.hostBench = newHostBench(t, "", b.scaled, func(c *Config) { c.Sets[0].Spec.Name = "schedule/s" })
	b.load = link.Load{Backlog: 1, Working: []int{b.ready(0)}}

	b.looks(int(lookAtRunsEvery/lookEvery), 1, "")
	b.looks(int(lookAtRunsEvery/lookEvery), 2, "")
}

func TestSetRetiresOnlyIdleHosts(t *testing.T) {
	t.Parallel()
	b := newScaleBench(t, "")
	b.looks(2, 4, "")
	pids := b.allReady(4)

	// One works, and one is between two jobs.
	b.load = link.Load{Working: []int{pids[3]}, Idle: []int{pids[0], pids[1]}}
	b.looks(9, 4, "")
	b.looks(1, 2, "")
	if left := b.allReady(2); !slices.Equal(left, pids[2:]) || b.hosts.Status()[0].Restarts != 0 {
		t.Errorf("%v are left of %v: %+v", left, pids, b.hosts.Status())
	}
}

func TestSetOfFailingHostsDoesNotGrow(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	b := newScaleBench(t, app)
	check(os.WriteFile(filepath.Join(app, broken), nil, 0o600))
	b.load.Backlog = 1
	b.looks(2, 2, "")
	b.await("the new host has failed", func(s HostStatus) bool { return s.Restarts > 0 })
	b.load.Backlog = 100
	b.looks(3, 2, HeldByFailures)

	// The place that fails is given up, and the host that works stays.
	good := b.load.Working[0]
	b.load = link.Load{Idle: []int{good}}
	for late := time.Now().Add(patience); b.hosts.Status()[0].Wanted > 1 && time.Now().Before(late); {
		b.await("no host starts", func(s HostStatus) bool { return len(s.Hosts) == 1 })
		b.clock.Advance(lookEvery)
	}
	if now := b.allReady(1); now[0] != good {
		t.Errorf("%v, was %d", now, good)
	}
}

func TestReadyHostDoesNotGiveWayToOneThatStarts(t *testing.T) {
	t.Parallel()
	g := newGate(t)
	b := &scaleBench{}
	b.room.Store(100)
	b.hostBench = newHostBench(t, "", g.hold, b.scaled)
	g.arrived()()
	good := b.ready(0)
	b.load = link.Load{Backlog: 1, Working: []int{good}}
	b.looks(2, 2, "")
	g.arrived() // and hangs

	b.load = link.Load{Idle: []int{good}}
	b.looks(20, 2, "")
}

func TestReloadKeepsTheSizeThatMemoryAllows(t *testing.T) {
	t.Parallel()
	b := newScaleBench(t, "")
	b.looks(2, 4, "")
	b.allReady(4)
	for _, room := range []int{100, 2, 0} {
		b.room.Store(int64(room))
		if err := b.hosts.Reload(t.Context()); err != nil {
			t.Fatal(err)
		}
		b.load.Working = b.allReady(min(max(room, 1), 4))
	}

	b.room.Store(100)
	b.hosts.Drain()
	b.looks(3, 1, "")
}
