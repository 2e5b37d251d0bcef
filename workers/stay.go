package workers

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"syscall"
	"time"

	"pogod/queue"
	"pogod/workers/attempts"
)

// Some programs are meant to run for days, as Symfony's Scheduler is. Such a run must not reach its time-out, but must
// end for a reload, a stop and a pause. So each run inherits a socket, on which it may ask whether to stay. It sends a
// newline, and reads a line with one of the answers. A program that never asks is an ordinary run.

// stayVariable names the socket's descriptor, which is the first of exec.Cmd.ExtraFiles.
const stayVariable = "POGO_STAY_FD=3"

// The answers. The Symfony bundle of every release reads them. With each, the time-out begins again.
const (
	answerStay   = "stay"   // go on
	answerFinish = "finish" // do what is due, and end
	answerLeave  = "leave"  // the node stops or was reloaded: begin nothing more
)

// touchesPerTimeout bounds how often the time-out begins again, for that is a commit.
const touchesPerTimeout = 60

// Stay is what the node must know to answer the runs of a schedule.
type Stay struct {
	// Reloads returns how often the node has reloaded PHP or its configuration.
	Reloads func() uint64
	// Brief reports whether the schedule wants its run to finish.
	Brief func(ctx context.Context) bool
	Touch func(ctx context.Context, queue, delivery string, run time.Duration) error
}

// stayingRun answers one run.
type stayingRun struct {
	*Stay
	delivery *queue.Delivery
	draining func() bool
	now      func() time.Time
	asked    *atomic.Bool // is set at its first question

	reloads uint64 // before its program was started
	touched time.Time
}

// stayingRun returns nil for a program that cannot stay.
func (e *execution) stayingRun(a *attempts.Attempt) *stayingRun {
	program := e.program
	if program.Stay == nil {
		return nil
	}
	return &stayingRun{
		Stay: program.Stay, delivery: &a.Delivery, draining: e.launcher.rs.roster.drainsAll, now: e.cfg.Clock.Now,
		reloads: program.Stay.Reloads(), touched: a.Began, asked: &e.stays,
	}
}

// listen returns the program's end of a new socket, and answers on the other until stop is called.
func (r *stayingRun) listen(ctx context.Context) (theirs *os.File, stop func(), err error) {
	pair, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, nil, os.NewSyscallError("socketpair", err)
	}
	_ = syscall.SetNonblock(pair[0], true) // so that Close ends a read; it cannot fail for a new socket
	ours := os.NewFile(uintptr(pair[0]), "stay")
	theirs = os.NewFile(uintptr(pair[1]), "stay")

	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	go func() { // ended by stop
		defer close(ended)
		r.serve(ctx, ours)
	}()

	return theirs, func() {
		cancel()
		_ = ours.Close()
		_ = theirs.Close()
		<-ended
	}, nil
}

func (r *stayingRun) serve(ctx context.Context, socket io.ReadWriter) {
	for questions := bufio.NewScanner(socket); questions.Scan(); {
		// Some scripts log to descriptor 3 if it is open. Answers that nobody reads would block them.
		if len(questions.Bytes()) > 0 {
			continue
		}
		r.asked.Store(true)
		if _, err := fmt.Fprintln(socket, r.answer(ctx)); err != nil {
			return
		}
	}
}

func (r *stayingRun) answer(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()

	r.touch(ctx) // also a run that is to end may have many steps left
	switch {
	case r.draining() || r.Reloads() != r.reloads:
		return answerLeave
	case r.Brief(ctx):
		return answerFinish
	}
	return answerStay
}

// touch lets the time-out begin again. If that fails, the next question repeats it. If the lease is lost, reconcile
// stops the program.
func (r *stayingRun) touch(ctx context.Context) {
	now := r.now()
	due := now.Sub(r.touched) >= r.delivery.Timeout/touchesPerTimeout
	if due && r.Touch(ctx, r.delivery.Queue, r.delivery.ID(), 0) == nil {
		r.touched = now
	}
}
