package workers

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"pogod/internal/command"
	"pogod/internal/proctree"
	"pogod/internal/wake"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/leader"
	"pogod/workers/attempts"
	"pogod/workers/hosts"
	"pogod/workers/joblog"
)

// Program is what a worker starts for each job: the script or the command of a schedule. Its exit
// code settles the job. It gets only the job's payload, which is the slot.
type Program struct {
	Args  []string
	Dir   string
	Env   []string // overrides the node's environment
	Most  int      // how many may run at once
	Extra int      // how many more may, while memory allows
	Stay  *Stay    `json:"-"` // nil: it cannot ask to stay

	// Func is called in the node instead, if it is set. Its error releases the job, and may be a retryLater.
	Func func(ctx context.Context, payload []byte) error `json:"-"`
}

// retryLater is an error that says how long the job must wait at least. The job's backoff applies if that is longer.
type retryLater interface {
	error
	RetryAfter() time.Duration
}

// launcher is the runner of a worker with a Program. It starts that for each job, and bounds how many run at once.
type launcher struct {
	rs      *Runners
	worker  string
	running int

	roomFor  int       // how many programs may run at once, by the last look at the memory
	lookedAt time.Time // when that was
}

// addLaunchers gives one to each worker with a Program. mu is held.
func (rs *Runners) addLaunchers() {
	for _, w := range rs.roster.workers() {
		if w.Program != nil && rs.launchers[w.Name] == nil {
			rs.launchers[w.Name] = &launcher{rs: rs, worker: w.Name}
			rs.matcher.add(rs.launchers[w.Name])
		}
	}
}

// free returns how many more programs may start.
func (l *launcher) free() int {
	if w := l.rs.roster.find(l.worker); w != nil && w.Program != nil {
		most := min(max(w.Program.Most, l.roomFor), w.Program.Most+w.Program.Extra)
		return max(most-l.running, 0)
	}
	return 0
}

func (l *launcher) credits(time.Time) leader.Worker {
	return leader.Worker{Name: l.worker, Free: l.free()}
}

func (l *launcher) take(d *queue.Delivery) bool {
	if l.free() <= 0 {
		return false
	}
	l.running++

	rs := l.rs
	ctx, stop := context.WithCancel(context.Background())
	e := &execution{cfg: &rs.cfg, launcher: l, program: rs.roster.find(l.worker).Program}
	a := &attempts.Attempt{Delivery: *d, Began: rs.cfg.Clock.Now(), Stop: stop, Owner: e}
	rs.attempts.Add(a)
	rs.attempts.StartTimeout(a)

	rs.wg.Go(func() { // ended with the program, by its time-out or by InterruptAll
		cause, reason := e.execute(ctx, a)
		stop()
		rs.finish(a, cause, reason)
	})
	return true
}

func (*launcher) beginRound() {}

// A launcher adds at most growBy programs between two looks at the memory, because new ones have not taken theirs yet.
const (
	growBy    = 4
	growEvery = time.Second
)

// endRound looks at the memory while all usual places are taken.
func (l *launcher) endRound(now time.Time) time.Duration {
	w := l.rs.roster.find(l.worker)
	if w == nil || w.Program == nil || w.Program.Extra == 0 || l.running < w.Program.Most {
		l.roomFor = 0
		return 0
	}

	if left := growEvery - now.Sub(l.lookedAt); left > 0 {
		return left
	}
	l.lookedAt = now
	running := l.running
	l.rs.mu.afterwards(func() { l.lookAtMemory(running) })
	return growEvery
}

// lookAtMemory reads files, so Runners.mu is not held.
func (l *launcher) lookAtMemory(running int) {
	room := min(l.rs.cfg.Room(), growBy)

	l.rs.mu.Lock()
	defer l.rs.mu.Unlock()
	l.roomFor = running + room
	l.rs.signal()
}

// dismiss forgets a launcher whose Program is gone.
func (l *launcher) dismiss() {
	if l.running == 0 && l.free() == 0 {
		delete(l.rs.launchers, l.worker)
		l.rs.matcher.remove(l)
	}
}

// execution is one start of a Program.
type execution struct {
	cfg      *Config
	launcher *launcher
	program  *Program
	pid      atomic.Int64 // 0 until it has started
	stays    atomic.Bool  // it has asked whether it may stay
}

func (*execution) settles(*attempts.Attempt, bool, time.Time) bool { return false }

func (e *execution) vacate(*attempts.Attempt, command.Cause) handling {
	e.launcher.running--
	return handling{}
}

func (e *execution) setting() setting {
	return setting{pid: int(e.pid.Load()), program: e.program, current: true, stays: e.stays.Load()}
}

// execute runs the program of an attempt and acks the job, or says why the job must be released.
func (e *execution) execute(ctx context.Context, a *attempts.Attempt) (command.Cause, string) {
	if !recordBegun(e.cfg.Progress, e.cfg.Log, a) {
		return command.Unstarted, ""
	}
	if err := e.call(ctx, a); err != nil {
		if later, ok := errors.AsType[retryLater](err); ok && later.RetryAfter() > a.Delivery.Backoff {
			e.releaseFor(&a.Delivery, later.RetryAfter(), err.Error())
		}
		return command.Broke, err.Error()
	}

	ctx, cancel := settleContext()
	defer cancel()
	if err := e.cfg.Ack(ctx, a.Delivery.Queue, a.Delivery.ID()); err != nil {
		// If the ack was proposed, the node owes it, and does not release the job.
		return command.Interrupted, "it ended well, but the cluster could not be told: " + err.Error()
	}
	return command.Unsettled, "" // nothing is left to release
}

// releaseFor releases a job with a delay. If that is not committed, the end of the attempt repeats it.
func (e *execution) releaseFor(d *queue.Delivery, delay time.Duration, reason string) {
	ctx, cancel := settleContext()
	defer cancel()

	release := client.Settlement{Op: command.Release, Queue: d.Queue, Delivery: d.ID(), Delay: delay, Reason: reason}
	errs := e.cfg.Settle(ctx, []client.Settlement{release})
	if errs[0] == nil {
		joblog.Release(e.cfg.Log, d, command.Asked, reason)
	}
}

func (e *execution) call(ctx context.Context, a *attempts.Attempt) error {
	program, d := e.program, &a.Delivery
	if program.Func != nil {
		payload, err := e.cfg.Payloads.PayloadOf(ctx, d)
		if err != nil {
			return err
		}
		return program.Func(ctx, []byte(payload))
	}

	printed := func(text string) { e.cfg.Output(d.Worker, d.Lease, text) }
	state, err := program.run(ctx, string(d.Payload), printed, &e.pid, e.stayingRun(a))
	switch {
	case state == nil:
		return fmt.Errorf("it could not be started in %s: %w", program.Dir, err)
	case !state.Success() || ctx.Err() != nil:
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

	family, err := proctree.StartRun(cmd, printed)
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
