//go:build php

package phpext

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/dunglas/frankenphp"

	"pogod/internal/link"
	"pogod/internal/proctree"
	"pogod/phpext/ext"
)

// ErrNodeGone is returned by RunHost when the control connection has ended. PHP may still run: the
// process must exit at once.
var ErrNodeGone = errors.New("phpext: the node has gone")

// leaveWithin is how long a script may keep running without a job after it was told to leave. The
// extension interrupts it after 5 s, so a script that still runs then is stuck in C.
const leaveWithin = 7 * time.Second

// RunHost runs the PHP host that spec describes: one script, or the pages that come from listener,
// which is nil without them. It changes the process's working directory and environment, and does
// not shut PHP down, so the process must exit when it returns.
//
// It returns nil when the script has ended, or the node has told the host to stop; ErrNodeGone when
// the control connection ended; ctx's error when ctx ended; or what went wrong at the start.
func RunHost(ctx context.Context, spec link.HostSpec, listener net.Listener, log *slog.Logger) error {
	if (spec.Job == nil) == (spec.Pages == nil) || (spec.Pages != nil) != (listener != nil) {
		return fmt.Errorf("host %q: it needs either a script, or pages and their listener", spec.Name)
	}

	if err := prepare(spec); err != nil {
		return err
	}
	node, err := link.Dial(ctx, spec.Socket, link.RoleHost, spec.Name)
	if err != nil {
		return err
	}
	defer node.Close()
	gate, err := ext.Install(spec.Socket)
	if err != nil {
		return err
	}

	h := &host{
		spec: spec, log: log, gate: gate, out: newSender(node, log),
		begin: make(chan struct{}), leave: make(chan struct{}), gone: make(chan struct{}),
	}
	go h.receive(node) // ended by node.Close
	var sending sync.WaitGroup
	sending.Go(func() { h.out.run(h.gone) }) // ended by its close below, or with the node
	defer sending.Wait()
	defer close(h.out.closed)
	defer h.interrupt(0) // waits for a running interrupt: a script may end before its children are killed

	if spec.Job != nil {
		return h.job(ctx)
	}
	return h.pages(ctx, listener)
}

// host is a running PHP host.
type host struct {
	spec link.HostSpec
	log  *slog.Logger
	gate *ext.Gate
	out  *sender

	interrupting sync.Mutex  // held by interrupt
	drained      atomic.Bool // the node stops

	begin chan struct{} // closed by receive: work may come
	leave chan struct{} // closed by receive: no new work
	gone  chan struct{} // closed by receive: the node has gone
}

// startPHP starts PHP with one thread.
func startPHP(log *slog.Logger, opts ...frankenphp.Option) error {
	// Go preempts a thread with SIGURG, also PHP's while that calls into Go, as for an echo. The signal may arrive when
	// the thread is back in PHP, and would end a sleep there. Without it, Go still preempts at function calls.
	signal.Ignore(syscall.SIGURG)
	// Go drops these on its own threads, but on PHP's they would end the process. Children would inherit an Ignore.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGALRM, syscall.SIGUSR1, syscall.SIGUSR2)

	log = slog.New(withoutNeedless{log.Handler()})
	usual := []frankenphp.Option{frankenphp.WithNumThreads(1), frankenphp.WithLogger(log)}
	if err := frankenphp.Init(append(usual, opts...)...); err != nil {
		return fmt.Errorf("start PHP: %w", err)
	}
	return nil
}

// needless has the beginnings of FrankenPHP's warnings that are meant for its own server. A host wants one thread,
// counts the crashes of a worker script, and has the node replace a full opcache.
var needless = []string{"ZTS is not enabled", "unexpected termination", "opcache restart scheduled"}

// withoutNeedless drops those warnings.
type withoutNeedless struct{ slog.Handler }

// Handle implements slog.Handler.
func (w withoutNeedless) Handle(ctx context.Context, r slog.Record) error {
	if slices.ContainsFunc(needless, func(begin string) bool { return strings.HasPrefix(r.Message, begin) }) {
		return nil
	}
	return w.Handler.Handle(ctx, r)
}

// ready tells the node that work may come, and waits for Begin. If begin is false, the host must exit with err.
func (h *host) ready() (begin bool, err error) {
	h.out.send(link.Request(nil, link.Ready).String(frankenphp.Version().Version))
	select {
	case <-h.begin:
		return true, nil
	case <-h.leave:
		return false, nil
	case <-h.gone:
		return false, ErrNodeGone
	}
}

// prepare sets the working directory and the environment, which PHP copies at its start. Programs that
// PHP starts need the node's socket. The variables that mark a worker script must not come from outside.
func prepare(spec link.HostSpec) error {
	if err := os.Chdir(spec.App); err != nil {
		return fmt.Errorf("the application's directory: %w", err)
	}

	if spec.Pages != nil {
		for name, value := range spec.Pages.Env {
			if err := os.Setenv(name, value); err != nil {
				return fmt.Errorf("[web] env: %s: %w", name, err)
			}
		}
	}

	for _, name := range []string{link.HostSpecEnv, "POGO_WORKER", "POGO_POOL", "POGO_ENV", "POGO_INI"} {
		if err := os.Unsetenv(name); err != nil {
			return err
		}
	}
	return errors.Join(os.Setenv("POGOD_SOCKET", spec.Socket), os.Setenv(link.NodeEnv, spec.Node))
}

// receive does what the node says over the control connection until it ends.
func (h *host) receive(node *link.Client) {
	defer close(h.gone)
	begin, leave := sync.OnceFunc(func() { close(h.begin) }), sync.OnceFunc(func() { close(h.leave) })
	for {
		op, f, err := node.Receive()
		if err != nil {
			h.log.Debug("the control connection ended", "error", err)
			return
		}

		if op == link.AskStack || op == link.AskLocking {
			if err := answerQuestion(node, op, f); err != nil {
				h.log.Error("the node sent an invalid question: exiting", "error", err)
				return
			}
			continue
		}

		var number int64
		if op == link.Interrupt || op == link.TimeOut || op == link.Synced {
			number = f.Int()
		}
		switch err = f.Done(); {
		case err != nil:
		case op == link.Begin:
			begin()
		case op == link.Interrupt:
			h.interrupt(uint64(number))
		case op == link.TimeOut:
			h.timeOut(uint64(number))
		case op == link.Stopping:
			ext.Stopping()
		case op == link.Wake:
			ext.Wake()
		case op == link.Synced:
			h.out.synced(number)
		case op == link.Drain, op == link.Retire, op == link.Hurry:
			if op == link.Drain {
				h.drained.Store(true)
			}
			leave()
		default:
			err = fmt.Errorf("%w: operation %d to a host", link.ErrFrame, op)
		}

		if err != nil {
			h.log.Error("the node sent an invalid control frame: exiting", "error", err)
			return
		}
	}
}

// interrupt stops an attempt, and kills the processes that it has started.
func (h *host) interrupt(lease uint64) {
	h.interrupting.Lock()
	defer h.interrupting.Unlock()
	if ext.Interrupt(lease) {
		proctree.Kill(os.Getpid(), lease)
	}
}
