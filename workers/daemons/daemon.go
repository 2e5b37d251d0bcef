package daemons

import (
	"context"
	"fmt"
	"log/slog"
	"os/exec"
	"sync"
	"time"

	"pogod/internal/proctree"
	"pogod/internal/wake"
	"pogod/workers/crashes"
	"pogod/workers/hosts"
)

const (
	killedWithin = 2 * time.Second // a process that outlives SIGKILL for longer is reported
	readWithin   = time.Second     // for the rest of the output, whose pipe may have been passed to a stranger
)

const (
	shortLife   = time.Second // an exit before this is a crash, even with exit code 0
	steadyAfter = time.Minute // a process that runs for this long ends a row of crashes
)

// exit is the end of a process that the node has not asked for, or a failed start.
type exit struct {
	how     string // "SIGSEGV", "exit code 3"
	well    bool   // with exit code 0
	lived   time.Duration
	printed string // the end of its output
}

func (e exit) isCrash() bool { return !e.well || e.lived < shortLife }

// State is what a daemon does now.
type State string

// Values of State.
const (
	Waiting  State = "waiting" // for the node to serve, or for the end of the pause after an exit
	Running  State = "running"
	Stopping State = "stopping" // its process, or a descendant, has not ended yet
)

// Status is the status of a daemon. Counters are since the node started.
type Status struct {
	Name      string
	State     State
	PID       int       // 0 while it waits
	StartedAt time.Time // zero while it waits
	Failing   bool      // it keeps crashing, or cannot be killed

	Restarts   uint64 // after exits that the node had not asked for, and failed starts
	LastExit   string // how the last of these ended; "" if none has
	LastExitAt time.Time
	LastOutput string // the end of what it had printed by then

	DroppedLines uint64 // that were not logged
}

// daemon is one name, through all its processes and reloads. Only its own goroutine calls next and run.
type daemon struct {
	name   string
	owner  proctree.Owner
	log    *slog.Logger
	output *output

	mu      sync.Mutex         // guards the rest
	spec    *Spec              // nil: it is no longer wanted
	outdate context.CancelFunc // ends the context that next has returned
	shown   Status
	crashes crashes.Row
}

func newDaemon(name string, owner proctree.Owner, log *slog.Logger) *daemon {
	log = log.With("daemon", name)
	return &daemon{
		name: name, owner: owner, log: log, output: &output{log: log, now: time.Now},
		outdate: func() {}, shown: Status{Name: name, State: Waiting}, crashes: crashes.Row{SteadyAfter: steadyAfter},
	}
}

// want stops the process that runs. The next one starts from spec, unless that is nil.
func (d *daemon) want(spec *Spec) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.spec = spec
	d.outdate()
}

// next returns what is wanted now, and a context that ends at the next call of want.
func (d *daemon) next() (spec *Spec, wanted context.Context) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.crashes.End() // the reload may have brought the fix
	wanted, d.outdate = context.WithCancel(context.Background())
	return d.spec, wanted
}

// run runs one process until it exits or wanted ends, and returns the pause before the next. By then its descendants
// are gone too, unless grace has ended and they cannot be killed.
func (d *daemon) run(wanted, grace context.Context, spec *Spec) (pause time.Duration) {
	cmd, tree, err := d.start(spec)
	if err != nil {
		return d.ended(exit{how: "it could not be started: " + err.Error()})
	}

	pid := cmd.Process.Pid
	began := time.Now()
	d.show(func(s *Status) { s.State, s.PID, s.StartedAt = Running, pid, began })
	d.log.Info("a daemon was started", "pid", pid)

	byItself := wake.Wait(wanted, tree.Exited)
	lived := time.Since(began)
	d.stop(grace, tree, pid, spec)
	tree.Release(readWithin)
	printed := d.output.tail.Take()
	d.show(func(s *Status) { s.State, s.PID, s.StartedAt, s.Failing = Waiting, 0, time.Time{}, false })

	if !byItself {
		d.log.Info("a daemon was stopped", "pid", pid)
		return 0
	}
	well := cmd.ProcessState != nil && cmd.ProcessState.Success()
	return d.ended(exit{how: hosts.ExitReason(cmd.ProcessState, ""), well: well, lived: lived, printed: printed})
}

func (d *daemon) start(spec *Spec) (*exec.Cmd, *proctree.Tree, error) {
	cmd := exec.Command(spec.Args[0], spec.Args[1:]...)
	cmd.Dir = spec.Dir
	cmd.Env = append(hosts.Environment(), spec.Env...)
	if spec.StdinOpen {
		if _, err := cmd.StdinPipe(); err != nil { // it is closed when the command has exited
			return nil, nil, err
		}
	}

	tree, err := proctree.StartDaemon(cmd, d.owner, d.output.print)
	return cmd, tree, err
}

// stop ends a process and its descendants: by the stop signal, and after the time-out by SIGKILL.
func (d *daemon) stop(grace context.Context, tree *proctree.Tree, pid int, spec *Spec) {
	d.show(func(s *Status) { s.State = Stopping })
	if tree.Stop(grace, spec.StopSignal, spec.StopTimeout) {
		return
	}

	limit := "its stop_timeout"
	if grace.Err() != nil {
		limit = "the node's time to stop"
	}
	d.log.Warn("a daemon has not stopped within "+limit+", and is killed", "pid", pid)
	killUntilGone(grace, tree.Kill, func(left []int) {
		d.log.Error("processes of a daemon cannot be killed, and it does not start again before they end", "pids", left)
		d.show(func(s *Status) {
			s.Failing = true
			s.LastExit = fmt.Sprintf("process %d cannot be killed", left[0])
			s.LastExitAt = time.Now()
		})
	})
}

// killUntilGone calls kill, and reports the processes that survive it: they hang in the kernel, or are another user's.
// It then goes on until they are gone, or ctx ends.
func killUntilGone(ctx context.Context, kill func(context.Context) (left []int), report func(left []int)) {
	soon, cancel := context.WithTimeout(context.WithoutCancel(ctx), killedWithin)
	defer cancel()
	if left := kill(soon); len(left) > 0 {
		report(left)
		kill(ctx)
	}
}

// ended records an exit that the node has not asked for, and returns the pause before the next start.
func (d *daemon) ended(e exit) (pause time.Duration) {
	d.mu.Lock()
	if e.isCrash() {
		d.crashes.Add(e.lived)
	} else {
		d.crashes.End()
	}
	pause = d.crashes.Pause()
	d.shown.Restarts++
	d.shown.LastExit = e.how
	d.shown.LastExitAt = time.Now()
	d.shown.LastOutput = e.printed
	d.mu.Unlock()

	if e.isCrash() {
		d.log.Error("a daemon has crashed, and is restarted after a pause", "by", e.how, "pause", pause)
	} else {
		d.log.Info("a daemon has exited, and is restarted")
	}
	return pause
}

func (d *daemon) show(change func(*Status)) {
	d.mu.Lock()
	defer d.mu.Unlock()
	change(&d.shown)
}

func (d *daemon) status() Status {
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.shown
	s.DroppedLines = d.output.dropped.Load()

	var lived time.Duration
	if !s.StartedAt.IsZero() {
		lived = time.Since(s.StartedAt)
	}
	s.Failing = s.Failing || d.crashes.IsFailing(lived)
	return s
}
