package kv

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
)

// Proposer sends commands to the state machine. *proposer.Proposer implements it.
type Proposer interface {
	// Propose returns when c is committed and applied. A node's commands are applied in the order of the calls, or never.
	Propose(ctx context.Context, c *command.Command) (command.Result, error)
	// ProposeAll is Propose for commands that share a log entry.
	ProposeAll(ctx context.Context, all []*command.Command, applied func([]command.Result)) ([]command.Result, error)
	// LastIndex returns the latest log entry whose outcome Propose has returned.
	LastIndex() uint64
	// Age returns the greatest possible age of a state that has applied up to that index, if that is known.
	Age(applied uint64) (age time.Duration, ok bool)
	// InDoubt reports whether a command whose outcome was unknown may still be applied.
	InDoubt() bool
	// Session returns the node's session, or 0.
	Session() uint64
}

// Reader shows this node's state. *raftfsm.FSM implements it.
type Reader interface {
	// Applied returns the entry that was applied last.
	Applied() uint64
	// WaitApplied waits until the entry with that index is applied on this node.
	WaitApplied(ctx context.Context, index uint64) error
	// ViewKV calls f under the state machine's lock. f must be quick, and must keep no references.
	ViewKV(f func(v View) error) error
	// WatchLocks sets the state's Watcher. awaited reports whether other nodes should hear at once that a lock is free.
	WatchLocks(w Watcher, awaited func(name string) bool)
}

// Config configures a Client.
type Config struct {
	Proposer Proposer
	Reader   Reader
	Alone    bool         // the node is not in a cluster, so its own state is never behind
	Space    func() error // returns why the disk has no space for values, or nil; may be nil
	Clock    clock.Clock
	Log      *slog.Logger

	// CatchUp returns true once a member has applied all that was committed before the call, unless a change of its own
	// is in doubt. It may be nil.
	CatchUp func(ctx context.Context) bool
}

// Client is a node's access to locks and values. Beside the errors that its methods name, they fail with ErrTooLarge,
// ErrInvalid and the errors of Proposer. Any goroutine may call them.
type Client struct {
	cfg   Config
	lines *lines
	owed  owed

	contended atomic.Uint64 // tries that it has refused, and not yet counted

	mu   sync.Mutex // guards ties
	ties map[any]tie
}

// NewClient returns a client. Call Run beside it.
func NewClient(cfg Config) *Client {
	c := &Client{
		cfg: cfg, lines: newLines(cfg.Clock), ties: map[any]tie{},
		owed: owed{added: make(chan struct{}, 1), tickets: map[string][]uint64{}},
	}
	cfg.Reader.WatchLocks(c.lines, c.lines.awaited)
	return c
}

// Answer is what the state machine says of a key, also when it refuses for code 7.
type Answer struct {
	Life
	Fence uint64 // of a lock: its holder's fencing number, or 0 if it was free
	Count int64  // of Increment: the counter's value
}

// propose proposes a command for one key. unmet is the error for a condition that does not hold.
func (c *Client) propose(ctx context.Context, cmd *command.Command, unmet error) (Answer, error) {
	r, err := c.cfg.Proposer.Propose(ctx, cmd)
	if err != nil {
		return Answer{}, err
	}

	a := Answer{Life: Life{Clock: int64(r.To), Expires: int64(r.Next)}, Fence: r.Count}
	if cmd.Op == command.Increment {
		a.Fence, a.Count = 0, int64(r.Count)
	}
	switch r.Code {
	case command.Accepted:
		return a, nil
	case command.Unmet:
		return a, unmet
	case command.Full:
		if cmd.Op == command.Lock {
			return Answer{}, errFull("locks")
		}
		return Answer{}, errFull("values")
	case command.Failure:
		if cmd.Op == command.Lock {
			return Answer{}, ErrLeaseEnded
		}
		return Answer{}, ErrNotInteger
	}
	return Answer{}, ErrTooLarge
}

// readWithin bounds how long a read waits for this node to apply what is committed.
const readWithin = 10 * time.Second

// view calls f with this node's state, once that has everything that the node has answered.
func (c *Client) view(ctx context.Context, f func(v View) error) error {
	if index := c.cfg.Proposer.LastIndex(); c.cfg.Reader.Applied() < index {
		ctx, cancel := context.WithTimeout(ctx, readWithin)
		defer cancel()
		if err := c.cfg.Reader.WaitApplied(ctx, index); err != nil {
			return err
		}
	}
	return c.cfg.Reader.ViewKV(f)
}

// age returns at most how much cluster time has passed since the last entry that is applied here. Ask before reading.
//
// It is not known while a change of this node is in doubt: only an entry comes after that, as its caller expects.
func (c *Client) age() (age time.Duration, known bool) {
	if c.cfg.Proposer.InDoubt() {
		return 0, false
	}
	age, known = c.cfg.Proposer.Age(c.cfg.Reader.Applied())
	return age + time.Millisecond, known // stamps are whole milliseconds
}

// outlives reports whether something has certainly not expired, if the state that shows it has that age.
func (l Life) outlives(age time.Duration) bool { return l.Expires == 0 || l.ExpiresIn() > age }

// read is a linearizable read: f sees everything that any node has answered before. f may be called twice.
//
// It needs an entry of the log if the node cannot prove that otherwise, or if the time matters: when an expiry may be
// near, or the last entry is old.
func (c *Client) read(ctx context.Context, f func(v View) (Life, error)) error {
	var life Life
	look := func(v View) (err error) {
		life, err = f(v)
		return err
	}
	return c.readFresh(ctx, look, func(age time.Duration) bool { return life.isCertain(age) })
}

// readFresh is read for a caller that says itself whether a state of some age is fresh enough.
func (c *Client) readFresh(ctx context.Context, look func(v View) error, isEnough func(age time.Duration) bool) error {
	if age, ok := c.catchUp(ctx); ok {
		if err := c.view(ctx, look); err != nil || isEnough(age) {
			return err
		}
	}
	if _, err := c.propose(ctx, &command.Command{Op: command.Read}, nil); err != nil {
		return err
	}
	return c.view(ctx, look)
}

// catchUp reports whether this node's state has all that was committed before the call, and is of a known age.
func (c *Client) catchUp(ctx context.Context) (age time.Duration, ok bool) {
	if !c.cfg.Alone && (c.cfg.CatchUp == nil || !c.cfg.CatchUp(ctx)) {
		return 0, false
	}
	return c.age()
}

// isCertain reports whether a state of that age is enough to tell of a life.
func (l Life) isCertain(age time.Duration) bool {
	return l.Expires == 0 || age < freshFor && l.outlives(age)
}

// freshFor is how old a state may be whose times to live are reported without a new entry.
const freshFor = time.Second

// Stats returns the sizes and totals, as this node has them.
func (c *Client) Stats(ctx context.Context) (s Stats, err error) {
	err = c.view(ctx, func(v View) error {
		s = v.stats()
		return nil
	})
	s.Waiters = c.lines.count()
	return s, err
}

// IsUsed reports whether there is a value, or a lock was ever taken. It waits for nothing.
func (c *Client) IsUsed() (used bool, err error) {
	err = c.cfg.Reader.ViewKV(func(v View) error {
		s := v.stats()
		used = s.Totals.Acquired > 0 || s.Values.Keys > 0
		return nil
	})
	return used, err
}
