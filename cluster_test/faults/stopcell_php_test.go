//go:build php

package faults_test

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/raftfsm/wal"
)

// stopEndsWithin is how long a stop may go on after the disk has failed, whatever shutdown_timeout is. The manual
// promises 40 seconds, and the rest is for a busy machine.
const stopEndsWithin = 45 * time.Second

// The phases of a stop in which a fault can begin.
const (
	beforeStop = "before"      // the node has met the fault already
	draining   = "draining"    // it waits for jobs, and one of them ends
	givingBack = "giving-back" // a second signal interrupts the jobs
	closing    = "closing"     // no job runs: it hands over, ends its session, shuts raft down, and flushes
	departing  = "departing"   // it was asked to leave its cluster, and its last job ends
)

// stopWrite is a kind of write that a stop can meet.
type stopWrite struct {
	name     string
	files    string   // see harness.DiskFault
	phases   []string // in which it happens
	unsynced bool
	optional bool // nothing is lost if it is refused, so the node only warns
	ofGrowth bool // it happens when the log has grown
}

var everyPhase = []string{beforeStop, draining, givingBack, closing, departing}

var (
	logWrite     = stopWrite{name: "log", files: ".wal", phases: everyPhase}
	dataWrite    = stopWrite{name: "data-file", files: "state.db", phases: everyPhase}
	historyWrite = stopWrite{name: "history", files: "data/history", phases: []string{closing}}
	outputWrite  = stopWrite{name: "output", files: "output", phases: []string{closing}, unsynced: true, optional: true}
)

// stopCell is a node with PHP whose disk fails while it stops.
type stopCell struct {
	role    string // single, leader or follower
	phase   string
	write   stopWrite
	failure diskFailure

	t        *testing.T
	node     *harness.Node
	others   []*harness.Node
	disk     *harness.FaultyDisk
	leave    *exec.Cmd // the command that has asked the node to depart
	accepted int       // jobs in the queue that nobody works
	held     int       // jobs that have begun
}

const keptQueue = "kept"

func (c stopCell) name() string {
	return c.role + "-" + c.phase + "/" + c.write.name + "-" + c.failure.name
}

// TestAStopEndsOnAFailingDisk has the quick cells of TestStops.
func TestAStopEndsOnAFailingDisk(t *testing.T) {
	t.Parallel()
	full, syncFails := diskFailures[0], diskFailures[1]
	for _, c := range []stopCell{
		{role: "single", phase: draining, write: logWrite, failure: full},
		{role: "single", phase: closing, write: dataWrite, failure: syncFails},
		{role: "single", phase: closing, write: historyWrite, failure: full},
		{role: "leader", phase: givingBack, write: logWrite, failure: syncFails},
	} {
		t.Run(c.name(), func(t *testing.T) {
			t.Parallel()
			c.run(t)
		})
	}
}

func (c stopCell) run(t *testing.T) {
	c.t = t
	c.start()
	for range 3 {
		c.push("x")
	}

	c.stop()
	began := time.Now()
	select {
	case <-c.node.Exited:
	case <-time.After(stopEndsWithin):
		t.Fatalf("the node has not ended %s after its disk failed", stopEndsWithin)
	}
	t.Logf("it has ended after %s: %s", time.Since(began).Round(time.Millisecond), c.node.LastLine())

	c.requireReported(c.node.Ended())
	harness.Until(t, func() bool { return len(c.processes()) == 0 },
		func() string { return fmt.Sprintf("processes are left: %q", c.processes()) })
	if c.write.name == dataWrite.name {
		c.requireUnclosedLog()
	}
	c.requireJobs()
}

func (c *stopCell) start() {
	bin := harness.PHPBuild(c.t)
	if c.write.ofGrowth {
		bin = harness.SeededWithPHP(c.t)
	}
	prepare := func(n *harness.Node) {
		n.NoScripts, n.PHP = true, "\n[web]\nenabled = false\n[queue."+keptQueue+"]\n[queue.held]\n"
		if c.node == nil {
			c.prepare(n)
		}
	}

	if c.role == "single" {
		prepare(harness.NewNode(c.t, bin, ""))
		c.node.Up()
		return
	}
	cluster := harness.NewLoopbackCluster(c.t, bin, prepare)
	makeLeader(cluster, slices.Index([]string{"leader", "follower"}, c.role))
	c.others = cluster.Nodes[1:]
}

// prepare makes n the node that is stopped. Only that one runs jobs.
func (c *stopCell) prepare(n *harness.Node) {
	c.node, c.disk = n, onFaultyDisk(n)
	c.t.Cleanup(c.disk.Heal)
	n.Env = []string{shortLog, c.mark(), "HELD_PHP=" + filepath.Join(filepath.Dir(harness.PHPBuild(c.t)), "pogod-php")}
	n.Settings = "shutdown_timeout = '10m'\n"
	n.PHP += fmt.Sprintf("[php]\napp = %q\n[[worker]]\nscript = 'held.php'\nqueues = ['held']\nprocesses = 2\n", n.Home)
	harness.WriteFile(c.t, filepath.Join(n.Home, "held.php"), harness.ReadFile(c.t, "../testdata/held.php"))

	if c.write.name == outputWrite.name { // a node whose log hangs is ended only after shutdown_timeout
		n.Settings = "shutdown_timeout = '1s'\n"
		script := fmt.Sprintf("#!/bin/sh\n[ $1 != serve ] || exec 2>>%q\nexec %q \"$@\"\n",
			filepath.Join(n.Dir, "..", outputWrite.files), n.Bin)
		n.Bin = filepath.Join(n.Home, "pogod")
		harness.WriteFile(c.t, n.Bin, []byte(script))
		if err := os.Chmod(n.Bin, 0o700); err != nil {
			c.t.Fatal(err)
		}
	}
}

// mark is in the environment of the node, and of all that it starts.
func (c *stopCell) mark() string { return "STOPPED_NODE=" + c.node.Home }

// processes returns the command lines of those that have the mark.
func (c *stopCell) processes() (left []string) {
	all, _ := filepath.Glob("/proc/[0-9]*") // the pattern is well-formed
	for _, process := range all {
		if env, _ := os.ReadFile(process + "/environ"); bytes.Contains(env, []byte(c.mark()+"\x00")) {
			command, _ := os.ReadFile(process + "/cmdline") // it may have ended
			left = append(left, string(command))
		}
	}
	return left
}

func (c *stopCell) push(payload string) {
	c.node.Caller(link.RoleTool, "test").MustPush(keptQueue, payload)
	c.accepted++
}

// hold returns when a job runs. It goes on until release.
func (c *stopCell) hold(job string) {
	c.node.Caller(link.RoleTool, "test").MustPush("held", job)
	c.held++
	harness.Eventually(c.t, "the job has begun", func() bool {
		_, err := os.Stat(filepath.Join(c.node.Home, job+".began"))
		return err == nil
	})
}

func (c *stopCell) release(job string) {
	harness.WriteFile(c.t, filepath.Join(c.node.Home, job+".end"), nil)
}

func (c *stopCell) strike() {
	fault := c.failure.fault
	fault.Files = c.write.files
	c.disk.Strike(fault)
}

// pushUntilStruck lets the log grow until a write has met the fault.
func (c *stopCell) pushUntilStruck(k *harness.Caller) {
	answered := make(chan bool, 1)
	answered <- false
	harness.Eventually(c.t, "a write has met the fault", func() bool {
		struck := c.disk.Struck.Load() > 0
		select {
		case accepted := <-answered:
			if accepted {
				c.accepted++
			}
			if !struck {
				go func() { // ended by the answer, or with the node
					code, _, _ := k.C.Call(link.Request(nil, link.Push).String(keptQueue).
						String(strings.Repeat("x", 64<<10)).Int(0))
					answered <- code == 1
				}()
			}
		default:
		}
		return struck
	})
}

// stop brings the node into the cell's phase, and lets the disk fail there.
func (c *stopCell) stop() {
	k := c.node.Caller(link.RoleTool, "test")
	if c.phase != closing {
		c.hold("short")
	}
	if c.phase != closing && c.phase != departing {
		c.hold("long") // a node that has failed must not wait for it
	}

	switch c.phase {
	case draining, givingBack:
		terminate(c.node)
		c.node.Logged(c.t, "shutting down")
	case departing:
		c.leave = c.node.Command("cluster", "leave", "--yes")
		if err := c.leave.Start(); err != nil {
			c.t.Fatal(err)
		}
		c.node.Logged(c.t, "shutting down")
	}

	c.strike()
	switch c.phase {
	case beforeStop:
		c.pushUntilStruck(k)
		c.node.Logged(c.t, "the disk failed")
		terminate(c.node)
	case draining:
		c.release("short")
		if c.write.ofGrowth {
			c.pushUntilStruck(k)
		}
		if c.isTolerated() {
			c.release("long")
		}
	case givingBack, closing:
		terminate(c.node)
	case departing:
		c.release("short")
	}
}

func (c *stopCell) isTolerated() bool { return c.write.optional && !c.failure.hangs() }

// isMember reports whether the cluster still has three members.
func (c *stopCell) isMember() bool { return len(statusOf(c.others[0]).Raft.Members) == voters }

// requireReported checks the node's exit, and that its last line names the cause.
func (c *stopCell) requireReported(end error) {
	if c.disk.Struck.Load() == 0 {
		c.t.Error("no write has met the fault")
	}
	c.disk.Heal()

	exit, _ := errors.AsType[*exec.ExitError](end)
	if c.isTolerated() && end != nil || !c.isTolerated() && (exit == nil || exit.ExitCode() != 1) {
		c.t.Errorf("the node has ended with %v", end)
	}

	if c.leave != nil && c.leave.Wait() == nil && c.isMember() {
		c.t.Error("the node is still a member, but the command to leave has succeeded")
	}

	switch {
	case c.write.name == outputWrite.name: // it can say nothing
	case c.isTolerated():
		c.node.Logged(c.t, c.failure.said)
	default:
		_, said, _ := strings.Cut(string(harness.ReadFile(c.t, c.node.LogPath())), "did not stop cleanly")
		if !strings.Contains(said, c.failure.said) {
			c.t.Errorf("the node does not say %q, but %q", c.failure.said, said)
		}
	}
}

// requireUnclosedLog checks that the next start will write again what may be only in the page cache.
func (c *stopCell) requireUnclosedLog() {
	dir := c.t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(c.node.Dir, "log"))); err != nil {
		c.t.Fatal(err)
	}
	log, err := wal.Open(dir, wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		c.t.Fatal(err)
	}
	defer log.Close()

	if end, err := log.ClosedAt(); err != nil || end != 0 {
		c.t.Errorf("the log records a clean stop at entry %d: %v", end, err)
	}
}

// requireJobs starts the node again, unless it has left. It must have each accepted job, and finish those that it held.
func (c *stopCell) requireJobs() {
	c.release("short")
	c.release("long")
	nodes := c.others
	restarts := c.phase != departing || c.isMember()
	if restarts {
		c.node.Up()
		nodes = append(nodes, c.node)
	}

	for _, n := range nodes {
		var kept, done harness.QueueStatus
		harness.Until(c.t, func() bool {
			doc := statusOf(n)
			kept, done = doc.Queue(keptQueue), doc.Queue("held")
			return kept.Pending >= c.accepted && done.Enqueued == c.held && (done.Acked == c.held || !restarts)
		}, func() string { return fmt.Sprintf("%d and %d were accepted: %+v, %+v", c.accepted, c.held, kept, done) })
	}
}
