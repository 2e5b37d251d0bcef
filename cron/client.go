package cron

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"pogod/cron/scheduled"
	"pogod/internal/command"
)

// Proposer sends commands to the state machine. Each node has one, from raftfsm.
type Proposer interface {
	// Propose returns when c is committed on a quorum, fsynced and applied, with its result.
	Propose(ctx context.Context, c *command.Command) (command.Result, error)
	// LastIndex returns the latest log entry whose outcome Propose has returned.
	LastIndex() uint64
}

// Reader shows this node's state.
type Reader interface {
	// WaitApplied waits until the log entry with that index is applied on this node.
	WaitApplied(ctx context.Context, index uint64) error
	// Schedules calls f with the schedules and cluster time in unix milliseconds, under the state
	// machine's lock. f must be quick, and must keep no references.
	Schedules(f func(s *State, now int64)) error
}

var (
	// ErrUnknown is returned for a schedule that does not exist.
	ErrUnknown = errors.New("there is no schedule with this name: `pogod cron ls` lists them")
	// ErrChanged is returned when a schedule was redefined during every try of a call.
	ErrChanged = errors.New("the schedule was changed meanwhile, so the request had no effect: try again")
	// ErrRefused is returned when the queue refuses the job of a manual run.
	ErrRefused = errors.New("the job was not pushed")
)

// Status describes a schedule for users.
type Status struct {
	ID         string
	Name       string
	Definition Definition
	Paused     bool
	Next       time.Time // the next slot, due if past; zero: none, paused, or not planned yet
	Refused    string    // why the job of Next could not be pushed yet; "": it was not tried
	Fired      uint64    // slots whose jobs were pushed
	Missed     uint64    // slots that got no job in time
	Skipped    uint64    // slots that got no job because an earlier job had not ended

	Last    time.Time // the last slot that was fired; zero if none, like the next two fields
	FiredAt time.Time
	Job     command.JobID

	LastMissed   time.Time // the slot, or the first of several that were missed together
	MissedReason string
	Unfilled     time.Time // the first slot that Client.Missed returns; zero: there is none
	Backfilled   bool      // all that it returned have got a job

	LastEnded    Run
	Failed       uint64    // runs
	FailingSince time.Time // zero: no run has failed since the last successful one

	Uncomputable string // why this node cannot compute the slots; "": it can

	Tasks scheduled.Counts // only All sets it
}

// Delay is how long after each slot its job is due: a fixed fraction of the schedule's jitter.
func (s *Status) Delay() time.Duration {
	return time.Duration(s.Definition.delay(s.ID)) * time.Millisecond
}

// Late is how long after it was due the last job was pushed.
func (s *Status) Late() time.Duration { return max(s.FiredAt.Sub(s.Last)-s.Delay(), 0) }

func (x *schedule) name() string { return cmp.Or(x.def.Name, x.id) }

func (x *schedule) status() Status {
	st := Status{
		ID: x.id, Name: x.name(), Definition: x.def, Paused: x.paused, Refused: x.refused,
		Fired: x.fired, Missed: x.missed, Skipped: x.skipped,
		LastEnded: x.lastEnded, Failed: x.failed, FailingSince: moment(x.failingSince),
		Last: moment(x.last.slot), FiredAt: moment(x.last.at), Job: x.last.job,
		LastMissed: moment(x.lastMissed.slot), MissedReason: x.lastMissed.reason, Uncomputable: x.uncomputable,
		Backfilled: x.gap.isFilled(),
	}
	if x.gap.has(x.gap.from) {
		st.Unfilled = moment(x.gap.from)
	}
	if x.ahead && !x.paused && x.slot != Never {
		st.Next = moment(x.slot)
	}
	return st
}

func moment(millis int64) time.Time {
	if millis == 0 {
		return time.Time{}
	}
	return time.UnixMilli(millis).UTC()
}

// All returns all schedules, by name.
func (s *State) All() []Status {
	all := make([]Status, 0, len(s.byID))
	byName := func(a, b *schedule) int { return cmp.Compare(a.name(), b.name()) }
	for _, x := range slices.SortedFunc(slices.Values(s.line), byName) {
		status := x.status()
		status.Tasks = s.Tasks.Counts(x.id)
		all = append(all, status)
	}
	return all
}

// Client is a node's typed access to the schedules.
type Client struct {
	proposer Proposer
	reader   Reader
	found    atomic.Pointer[[]Uncomputable] // by the last Survey
}

// NewClient returns a client.
func NewClient(p Proposer, r Reader) *Client { return &Client{proposer: p, reader: r} }

// All returns all schedules, by name. It shows what this node's own calls have done.
func (c *Client) All(ctx context.Context) (all []Status, err error) {
	err = c.read(ctx, func(s *State, _ int64) { all = s.All() })
	return all, err
}

// ByID returns one schedule of All. It fails with ErrUnknown.
func (c *Client) ByID(ctx context.Context, id string) (status Status, err error) {
	unknown := ErrUnknown
	err = c.read(ctx, func(s *State, _ int64) {
		if x := s.byID[id]; x != nil {
			status, unknown = x.status(), nil
		}
	})
	return status, cmp.Or(err, unknown)
}

// read is Reader.Schedules, once this node has applied its own writes.
func (c *Client) read(ctx context.Context, f func(s *State, now int64)) error {
	if err := c.reader.WaitApplied(ctx, c.proposer.LastIndex()); command.UnlessHalted(err) != nil {
		return err
	}
	return c.reader.Schedules(f)
}

// find returns a copy of a schedule, or ErrUnknown.
func (c *Client) find(ctx context.Context, name string) (x schedule, err error) {
	unknown := ErrUnknown
	err = c.read(ctx, func(s *State, _ int64) {
		if i := slices.IndexFunc(s.line, func(x *schedule) bool { return x.name() == name }); i >= 0 {
			x, unknown = *s.line[i], nil
			x.runs, x.taken = slices.Clone(x.runs), slices.Clone(x.taken)
		}
	})
	return x, cmp.Or(err, unknown)
}

// Next returns at most n next slots of a schedule, in its time zone. A paused schedule has none. It
// fails with ErrUnknown.
func (c *Client) Next(ctx context.Context, name string, n int) (list []time.Time, err error) {
	x, err := c.find(ctx, name)
	if err != nil || x.paused {
		return nil, err
	}
	rule, err := x.def.rule(x.id)
	if err != nil {
		return nil, err
	}

	slot := x.slot
	if !x.ahead {
		slot = x.taken.next(rule, slot)
	}
	for ; slot != Never && len(list) < n; slot = x.taken.next(rule, slot) {
		list = append(list, time.UnixMilli(slot).In(rule.Zone()))
	}
	return list, nil
}

// History returns the last runs of a schedule, the newest first, and the queue of its jobs. It fails
// with ErrUnknown.
func (c *Client) History(ctx context.Context, name string) (runs []Run, queue string, err error) {
	x, err := c.find(ctx, name)
	slices.Reverse(x.runs)
	return x.runs, x.def.Queue, err
}

// Run pushes the job of a schedule now, even if it is paused. Its slot is the current second. The
// regular slots are not affected. It fails with ErrRefused, or as Pause does.
func (c *Client) Run(ctx context.Context, name string) (command.JobID, error) {
	return c.operate(ctx, name, command.Command{Op: command.RunSchedule})
}

// Pause stops a schedule from pushing jobs until Resume. It fails with ErrUnknown, ErrChanged, or
// an error of Proposer.
func (c *Client) Pause(ctx context.Context, name string) error {
	_, err := c.operate(ctx, name, command.Command{Op: command.PauseSchedule})
	return err
}

// Resume ends a Pause. The slots that passed meanwhile are not caught up. Errors as with Pause.
func (c *Client) Resume(ctx context.Context, name string) error {
	x, err := c.find(ctx, name)
	if err != nil {
		return err
	}

	// A restore pauses the waiting runs together with their schedule. They come first, so that a call that was cut off
	// can be repeated.
	if x.paused && strings.HasPrefix(x.def.Queue, command.RunQueues) {
		if _, err := c.proposer.Propose(ctx, &command.Command{Op: command.Resume, Queue: x.def.Queue}); err != nil {
			return err
		}
	}
	_, err = c.operate(ctx, name, command.Command{Op: command.ResumeSchedule})
	return err
}

// tries is how often a command is proposed if its schedule keeps being redefined.
const tries = 3

// operate proposes a command for a schedule, and returns the job that it has pushed, if any.
func (c *Client) operate(ctx context.Context, name string, cmd command.Command) (none command.JobID, err error) {
	for range tries {
		x, err := c.find(ctx, name)
		if err != nil {
			return none, err
		}
		if fills(&cmd) && !x.gap.has(int64(cmd.From)) {
			return none, errFilled
		}
		if cmd.Number = x.number; cmd.Op == command.RunSchedule {
			cmd.Queue = x.def.Queue
		}

		switch r, err := c.proposer.Propose(ctx, &cmd); {
		case r.Duplicate:
			return none, fmt.Errorf("%w: job %s has its unique key", ErrRefused, r.Job)
		case err != nil || r.Code == command.Accepted:
			return r.Job, err
		case r.Code != command.Failure:
			return none, fmt.Errorf("%w: %s", ErrRefused, refusal(r.Code, cmd.Queue))
		}
	}
	return none, ErrChanged
}
