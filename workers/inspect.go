package workers

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"pogod/internal/link"
	"pogod/queue"
	"pogod/workers/joblog"
)

// Why an attempt shows no stack, or no output. People read these.
var (
	errNotRunning = errors.New("its attempt has not begun yet, or has just ended")
	errOutside    = errors.New("it runs in a PHP that pogod has not started")
	errProgram    = errors.New("it is a schedule's script or command, which runs as a program of its own")
	errInNode     = errors.New("the node does this work itself, without PHP")
	errHeld       = errors.New("its script holds it while it works on other jobs")
	errOwnLoop    = errors.New("its script takes jobs with pogo_queue_reserve, so its output goes only to the log")
	errNoFrames   = errors.New("no PHP code could be seen at that moment: try again")
)

// Stacks asks the PHP hosts. hosts.Asker implements it.
type Stacks interface {
	IsHost(pid int) bool
	Stack(ctx context.Context, pid int, lease uint64) (link.StackReply, error)
}

// Inspector shows what the attempts on this node do now. It changes nothing. Its errors say why there is nothing to
// show.
type Inspector struct {
	Runners *Runners
	Hosts   Stacks
	Printed func(lease uint64) string // what an attempt has printed so far
}

// setting is how an attempt runs.
type setting struct {
	delivery *queue.Delivery
	conn     *link.Conn // of its script
	pid      int
	program  *Program // nil: a script runs it
	reserved bool     // its script has taken it with pogo_queue_reserve, or has kept it
	current  bool     // its script works on no other job
	stays    bool     // it is a run that has asked to stay
}

func (in Inspector) find(lease uint64) (setting, error) {
	rs := in.Runners
	rs.mu.Lock()
	defer rs.mu.Unlock()

	a := rs.attempts.Find(lease)
	if a == nil || rs.attempts.State(a).Tentative {
		return setting{}, errNotRunning
	}

	s := ownerOf(a).setting()
	s.delivery = &a.Delivery
	return s, nil
}

// Output returns the end of what an attempt has printed so far.
func (in Inspector) Output(lease uint64) (string, error) {
	s, err := in.find(lease)
	if err != nil {
		return "", err
	}

	text := in.Printed(lease)
	switch {
	case text != "" || s.program != nil:
		return text, nil
	case !in.Hosts.IsHost(s.pid):
		return "", errOutside
	case s.reserved && s.current:
		return "", errOwnLoop
	case s.reserved:
		return "", errHeld
	}
	return "", nil
}

// Stack returns the PHP stack of an attempt.
func (in Inspector) Stack(ctx context.Context, lease uint64) (link.Stack, error) {
	s, err := in.find(lease)
	switch {
	case err != nil:
		return link.Stack{}, err
	case s.program != nil && s.program.Func != nil:
		return link.Stack{}, errInNode
	case s.program != nil:
		return link.Stack{}, errProgram
	case !s.current:
		return link.Stack{}, errHeld
	case !in.Hosts.IsHost(s.pid):
		return link.Stack{}, errOutside
	}

	known := lease
	if s.reserved {
		known = 0 // the host knows no such attempt, so only the check below tells whose stack it is
	}
	reply, err := in.Hosts.Stack(ctx, s.pid, known)

	after, gone := in.find(lease)
	switch {
	case gone != nil || reply.Ended:
		return link.Stack{}, errNotRunning
	case err != nil:
		return link.Stack{}, err
	case !after.current:
		return link.Stack{}, errHeld
	case len(reply.Frames) == 0:
		return link.Stack{}, errNoFrames
	}
	return reply.Stack, nil
}

// LogSlow logs an attempt that has run for so long, with its stack or with why there is none. It leaves out those that
// are meant to last: a job that waits in its script for others, and a run that stays.
func (in Inspector) LogSlow(lease uint64, after time.Duration) {
	s, err := in.find(lease)
	if err != nil || !s.current || s.stays {
		return
	}

	stack, err := in.Stack(context.Background(), lease)
	where := stack.Attr()
	if err != nil {
		where = slog.String("no_stack", err.Error())
	}

	d := s.delivery
	log := joblog.For(in.Runners.cfg.Log, d)
	if d.Name != "" {
		log = log.With("name", d.Name)
	}
	log.Warn("a job is slow", "worker", d.Worker, "after", after.String(), where)
}

// WorkOf returns a number for the handler that a connection runs, or 0 outside of one.
func (in Inspector) WorkOf(c *link.Conn) uint64 {
	rs := in.Runners
	rs.mu.Lock()
	defer rs.mu.Unlock()

	_, work := rs.handlerOf(c)
	return work
}

// Works reports whether a process still runs the handler that WorkOf has named. known is false if the process has not
// asked for a job on any open connection: it may have lost its node, and go on all the same.
func (in Inspector) Works(pid int, work uint64) (works, known bool) {
	rs := in.Runners
	rs.mu.Lock()
	defer rs.mu.Unlock()

	if a := rs.attempts.Find(work); a != nil && a.PID == pid {
		return true, true
	}
	for c, res := range rs.reservers {
		if c.Peer.PID == pid && work != 0 && res.work == work {
			return true, true
		}
		known = known || c.Peer.PID == pid
	}
	for c := range rs.loops {
		known = known || c.Peer.PID == pid
	}
	return false, known
}
