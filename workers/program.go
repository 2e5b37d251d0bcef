package workers

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/workers/hosts"
)

// Program is what a worker starts for each job: the script or the command of a schedule. Its exit
// code settles the job. It gets only the job's payload, which is the slot.
type Program struct {
	Args []string
	Dir  string
	Env  []string // overrides the node's environment
	Most int      // how many may run at once
	Stay *Stay    `json:"-"` // nil: it cannot ask to stay

	// Func is called in the node instead, if it is set. Its error releases the job, and may be a retryLater.
	Func func(ctx context.Context, payload []byte) error `json:"-"`
}

// retryLater is an error that says how long the job must wait at least. The job's backoff applies if that is longer.
type retryLater interface {
	error
	RetryAfter() time.Duration
}

// freePrograms is how many more programs a worker may start. mu is held.
func (rs *Runners) freePrograms(worker *Worker) int {
	if worker == nil || worker.Program == nil || rs.draining {
		return 0
	}
	return worker.Program.Most - rs.programs[worker.Name]
}

// programRunner returns a runner for one attempt, nil when no more programs may start. mu is held.
func (rs *Runners) programRunner(name string) *runner {
	worker := rs.worker(name)
	if rs.freePrograms(worker) <= 0 {
		return nil
	}
	rs.programs[name]++

	ctx, stop := context.WithCancel(context.Background())
	return &runner{worker: name, stop: stop, execute: func(a *attempt) {
		defer stop()
		cause, reason := rs.execute(ctx, worker.Program, a)

		rs.mu.Lock()
		if rs.programs[name]--; rs.programs[name] == 0 {
			delete(rs.programs, name)
		}
		rs.mu.Unlock()
		rs.finish(a, cause, reason)
	}}
}

// execute runs the program of an attempt and acks the job, or says why the job must be released.
func (rs *Runners) execute(ctx context.Context, program *Program, a *attempt) (command.Cause, string) {
	if err := rs.call(ctx, program, a); err != nil {
		if later, ok := errors.AsType[retryLater](err); ok && later.RetryAfter() > a.delivery.Backoff {
			rs.releaseFor(&a.delivery, later.RetryAfter(), err.Error())
		}
		return command.Broke, err.Error()
	}

	bounded, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	if err := rs.cfg.Ack(bounded, a.delivery.Queue, a.delivery.ID()); err != nil {
		// If the ack was proposed, the node owes it, and does not release the job.
		return command.Interrupted, "it ended well, but the cluster could not be told: " + err.Error()
	}
	return command.Unsettled, "" // nothing is left to release
}

// releaseFor releases a job with a delay. If that is not committed, the end of the attempt repeats it.
func (rs *Runners) releaseFor(d *queue.Delivery, delay time.Duration, reason string) {
	ctx, cancel := context.WithTimeout(context.Background(), settleTimeout)
	defer cancel()
	release := client.Settlement{Op: command.Release, Queue: d.Queue, Delivery: d.ID(), Delay: delay, Reason: reason}
	if rs.cfg.Settle(ctx, []client.Settlement{release})[0] == nil {
		rs.logRelease(d, command.Asked, reason)
	}
}

func (rs *Runners) call(ctx context.Context, program *Program, a *attempt) error {
	if program.Func != nil {
		return program.Func(ctx, a.delivery.Payload)
	}

	output := &lineWriter{to: func(text string) { rs.cfg.Output(a.runner.worker, a.delivery.Lease, text) }}
	state, err := program.run(ctx, string(a.delivery.Payload), output, &a.runner.programPID, rs.stayingRun(program, a))
	output.pass(len(output.rest))

	switch {
	case state == nil:
		return fmt.Errorf("it could not be started in %s: %w", program.Dir, err)
	case !state.Success() || ctx.Err() != nil:
		return errors.New(hosts.ExitReason(state, ""))
	}
	return nil
}

// lineWriter passes on whole lines, so the log splits only lines longer than longestLine.
type lineWriter struct {
	to   func(text string)
	rest []byte
}

const longestLine = 64 << 10

func (w *lineWriter) Write(p []byte) (int, error) {
	w.rest = append(w.rest, p...)
	w.pass(bytes.LastIndexByte(w.rest, '\n') + 1)
	if len(w.rest) > longestLine {
		w.pass(len(w.rest))
	}
	return len(p), nil
}

func (w *lineWriter) pass(n int) {
	if n > 0 {
		w.to(string(w.rest[:n]))
		w.rest = w.rest[n:]
	}
}

// guardScript kills its process group when its input closes, which happens when the node exits. The
// kernel's parent-death signal would reach the program, but not the program's children.
const guardScript = `trap "" HUP TERM; read -r _; kill -KILL 0`

// run runs the program and waits for it to exit. state is nil if it did not start. When ctx ends,
// the process group gets SIGTERM, and then SIGKILL before the cluster may give the job to another
// node. If the program exits by itself, its children keep running.
func (g *Program) run(
	ctx context.Context, slot string, output io.Writer, pid *atomic.Int64, staying *stayingRun,
) (state *os.ProcessState, err error) {
	cmd := exec.CommandContext(ctx, g.Args[0], g.Args[1:]...)
	cmd.Env = slices.Concat(hosts.Environment(), g.Env, []string{"POGO_SCHEDULED_AT=" + slot})
	if staying != nil {
		socket, stop, err := staying.listen(ctx)
		if err != nil {
			return nil, err
		}
		defer stop()
		cmd.Env = append(cmd.Env, stayVariable)
		cmd.ExtraFiles = []*os.File{socket}
	}

	guard := exec.Command("/bin/sh", "-c", guardScript)
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if _, err := guard.StdinPipe(); err != nil { // open until Wait
		return nil, err
	}
	if err := guard.Start(); err != nil {
		return nil, err
	}
	group := guard.Process.Pid

	cmd.Dir, cmd.Stdout, cmd.Stderr = g.Dir, output, output
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: group}
	cmd.Cancel = func() error { return syscall.Kill(-group, syscall.SIGTERM) }
	cmd.WaitDelay = hosts.MinGrace
	if err = cmd.Start(); err == nil {
		pid.Store(int64(cmd.Process.Pid))
		err = cmd.Wait()
	}

	// These fail only for processes that have exited already.
	if ctx.Err() != nil {
		_ = syscall.Kill(-group, syscall.SIGKILL)
	}
	_ = guard.Process.Kill()
	_ = guard.Wait()
	return cmd.ProcessState, err
}
