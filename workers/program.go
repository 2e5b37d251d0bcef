package workers

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"pogod/internal/children"
	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/workers/attempts"
	"pogod/workers/hosts"
	"pogod/workers/joblog"
	"pogod/workers/progress"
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

// programs runs the Program of each worker that has one, and bounds how many run at once.
type programs struct {
	roster *roster
	ack    func(ctx context.Context, queue, delivery string) error
	settle func(ctx context.Context, all []client.Settlement) []error
	output func(worker string, lease uint64, text string)
	clock  clock.Clock
	log    *slog.Logger

	payloads Payloads
	progress *progress.Record

	mu      sync.Mutex     // guards running; nothing else is called while it is held
	running map[string]int // by worker
}

// execution is one start of a Program.
type execution struct {
	worker  string
	program *Program
	ctx     context.Context //nolint:containedctx // stop may be called before the program starts
	stop    context.CancelFunc
	pid     atomic.Int64 // 0 until it has started
	stays   atomic.Bool  // it has asked whether it may stay
}

// free returns how many more programs a worker may start.
func (p *programs) free(w *Worker) int {
	if w.Program == nil {
		return 0
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	return w.Program.Most - p.running[w.Name]
}

// claim takes a place for one more program of a worker, and returns nil if there is none. The caller must pass the
// result to execute.
func (p *programs) claim(worker string) *execution {
	w := p.roster.find(worker)
	if w == nil || w.Program == nil || p.roster.isDraining() {
		return nil
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if p.running[worker] >= w.Program.Most {
		return nil
	}
	p.running[worker]++

	ctx, stop := context.WithCancel(context.Background())
	return &execution{worker: worker, program: w.Program, ctx: ctx, stop: stop}
}

// vacate frees the place of a program that has ended.
func (p *programs) vacate(e *execution) {
	e.stop()

	p.mu.Lock()
	defer p.mu.Unlock()
	p.running[e.worker]--
	if p.running[e.worker] == 0 {
		delete(p.running, e.worker)
	}
}

// execute runs the program of an attempt and acks the job, or says why the job must be released.
func (p *programs) execute(e *execution, a *attempts.Attempt) (command.Cause, string) {
	defer p.vacate(e)

	if !recordBegun(p.progress, p.log, a) {
		return command.Unstarted, ""
	}
	if err := p.call(e, a); err != nil {
		if later, ok := errors.AsType[retryLater](err); ok && later.RetryAfter() > a.Delivery.Backoff {
			p.releaseFor(&a.Delivery, later.RetryAfter(), err.Error())
		}
		return command.Broke, err.Error()
	}

	ctx, cancel := settleContext()
	defer cancel()
	if err := p.ack(ctx, a.Delivery.Queue, a.Delivery.ID()); err != nil {
		// If the ack was proposed, the node owes it, and does not release the job.
		return command.Interrupted, "it ended well, but the cluster could not be told: " + err.Error()
	}
	return command.Unsettled, "" // nothing is left to release
}

// releaseFor releases a job with a delay. If that is not committed, the end of the attempt repeats it.
func (p *programs) releaseFor(d *queue.Delivery, delay time.Duration, reason string) {
	ctx, cancel := settleContext()
	defer cancel()

	release := client.Settlement{Op: command.Release, Queue: d.Queue, Delivery: d.ID(), Delay: delay, Reason: reason}
	errs := p.settle(ctx, []client.Settlement{release})
	if errs[0] == nil {
		joblog.Release(p.log, d, command.Asked, reason)
	}
}

func (p *programs) call(e *execution, a *attempts.Attempt) error {
	program, d := e.program, &a.Delivery
	if program.Func != nil {
		payload, err := p.payloads.PayloadOf(e.ctx, d)
		if err != nil {
			return err
		}
		return program.Func(e.ctx, []byte(payload))
	}

	printed := func(text string) { p.output(e.worker, d.Lease, text) }
	state, err := program.run(e.ctx, string(d.Payload), printed, &e.pid, p.stayingRun(e, a))
	switch {
	case state == nil:
		return fmt.Errorf("it could not be started in %s: %w", program.Dir, err)
	case !state.Success() || e.ctx.Err() != nil:
		return errors.New(hosts.ExitReason(state, ""))
	}
	return nil
}

// afterKill is how long a run waits for the processes that it has killed, and then for the rest of their output.
const afterKill = 500 * time.Millisecond

// run runs the program and waits for it to exit. state is nil if it did not start. When ctx ends,
// its family gets SIGTERM, and then SIGKILL before the cluster may give the job to another
// node. If the program exits by itself, its children keep running.
func (g *Program) run(
	ctx context.Context, slot string, printed func(string), pid *atomic.Int64, staying *stayingRun,
) (state *os.ProcessState, err error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}

	cmd := exec.Command(g.Args[0], g.Args[1:]...)
	cmd.Dir = g.Dir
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

	family, err := children.StartRun(cmd, printed)
	if err != nil {
		return nil, err
	}
	pid.Store(int64(cmd.Process.Pid))
	if wake.Wait(ctx, family.Exited) {
		family.Release(hosts.MinGrace)
		return cmd.ProcessState, nil
	}

	family.Stop(context.WithoutCancel(ctx), syscall.SIGTERM, hosts.MinGrace)
	soon, cancel := context.WithTimeout(context.WithoutCancel(ctx), afterKill)
	defer cancel()
	family.Kill(soon)
	_ = cmd.Process.Kill() // it has exited, unless it has left the family itself
	<-family.Exited
	family.Release(afterKill)
	return cmd.ProcessState, nil
}
