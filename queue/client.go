package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/storage"
)

// Proposer sends commands to the state machine. Each node has one, from raftfsm.
type Proposer interface {
	// Propose returns when c is committed on a quorum, fsynced and applied, with its
	// result. Its errors are command.ErrNotAccepted, ErrOutcomeUnknown, ErrTooLarge
	// and ErrClosed. c and what it points to must not change until then.
	Propose(ctx context.Context, c *command.Command) (command.Result, error)
	// ProposeAll is Propose for commands that share one log entry. Do not change its results. applied, unless nil, gets
	// them first, even after ErrOutcomeUnknown, and before any later call gets its own. It must not block.
	ProposeAll(ctx context.Context, all []*command.Command, applied func([]command.Result)) ([]command.Result, error)
	// Start is Propose without the wait: it copies c, and calls then once, which must not block.
	Start(ctx context.Context, c *command.Command, then func(command.Result, error))
	// Post is Start without a time limit.
	Post(c *command.Command, when command.Urgency, then func(command.Result, error))
	// LastIndex returns the latest log entry whose outcome Propose has returned.
	LastIndex() uint64
}

// Reader shows this node's state.
type Reader interface {
	// WaitApplied waits until the log entry with that index is applied on this node.
	WaitApplied(ctx context.Context, index uint64) error
	// Queues lists the queues without waiting for anything.
	Queues() *Table
	// Inspect calls f with the state and the transaction it was applied to, under the state
	// machine's lock. f must be quick, and must keep no references.
	Inspect(f func(s *State, tx *storage.Tx) error) error
	// View calls f with a view of the data file that includes everything applied so far.
	View(f func(tx *storage.Tx) error) error
}

var (
	// ErrFull is returned when the queue's max_messages or max_bytes would be
	// exceeded. Code 0.
	ErrFull = errors.New("the queue is full")
	// ErrPayloadTooLarge is returned for a payload over the queue's
	// max_payload_bytes, or over 16 MiB once quoted as JSON. Code 3.
	ErrPayloadTooLarge = errors.New("the payload is over the queue's max_payload_bytes")
	// ErrShuttingDown is returned for a push when the node has drained. Code 4.
	ErrShuttingDown = errors.New("the queue is shutting down on this node")
	// ErrPayloadNotUTF8 is returned for a payload that is not UTF-8. Code 5.
	ErrPayloadNotUTF8 = errors.New("payload is not UTF-8: base64-encode it")
	// ErrUnknownQueue is returned for a queue that is not declared, and wrapped for an invalid name. Code 6.
	ErrUnknownQueue = errors.New("the queue is not declared: add it to [queue] or turn auto_create on")
	// ErrNotHeld is returned when a delivery's lease is not the job's current lease. The job was
	// settled, went to another worker after its time-out, or never existed. Code 5.
	ErrNotHeld = errors.New("this delivery is not held: " +
		"it was settled already, its lease was lost, or the id is not a delivery id")
	// ErrUnknownJob is returned for a failed job that does not exist. Code 5.
	ErrUnknownJob = errors.New("there is no failed job with this id")
	// ErrKeyTaken is returned for the retry of a failed job whose unique key another job has. Code 5.
	ErrKeyTaken = errors.New("another job has its unique key")
)

// MaxReason is how much of a reason is kept, in bytes.
const MaxReason = 8 << 10

// Client is a node's typed access to the queues.
type Client struct {
	// OnFail is called when a handler's own call has failed its job. It is optional; set it before the first Begin.
	OnFail func(d *Delivery, reason string)
	// Now estimates cluster time, in unix milliseconds, for reads that say what jobs wait for. Set it before them.
	Now func() int64
	// Features returns those of the cluster's level. By default there are all. Set it before the first call.
	Features func() *command.Features

	proposer Proposer
	reader   Reader
	draining atomic.Bool
	refused  *unreported

	mu       sync.Mutex          // guards the rest; held for map operations only
	attempts map[uint64]*running // by lease: attempts that run on this node
	unheard  []*running          // ended ones, oldest first; see rememberUnheard
}

// running is an attempt on this node.
type running struct {
	delivery *Delivery
	verdict  verdict
	settling int    // calls of its script in progress
	unheard  bool   // the last of them has ended before the verdict was decided
	posted   bool   // AckAsync was called: the proposer keeps that ack until it has an outcome
	before   func() // called before a settling call is proposed; nil: nothing
	printed  tail   // what it printed last
}

// NewClient returns a client over p and r.
func NewClient(p Proposer, r Reader) *Client {
	return &Client{
		Now:      func() int64 { return clock.System().Now().UnixMilli() },
		Features: func() *command.Features { return command.At(command.MaxLevel()) },
		proposer: p, reader: r, attempts: map[uint64]*running{}, refused: newUnreported(),
	}
}

// Touch lets an attempt run for the duration run from now on. 0 means its whole time-out again. It
// never shortens an attempt. Errors as with Ack; ErrNotHeld also when the job was asked to stop.
func (c *Client) Touch(ctx context.Context, queue, delivery string, run time.Duration) error {
	cmd := &command.Command{Op: command.Touch, Queue: queue, Delay: uint64(run.Milliseconds())}
	if id, lease, ok := ParseDeliveryID(delivery); ok {
		cmd.Job, cmd.Lease = id, lease
	}

	r, err := c.operate(ctx, cmd)
	switch {
	case err != nil:
		return err
	case r.Code != command.Accepted:
		return ErrNotHeld
	}
	return c.ownWrites(ctx) // this node times the attempt by its own state
}

// Begin notes that an attempt starts on this node. Every Begin needs an End. If settling is not
// nil, it is called before each ack, release or fail of the handler is proposed.
func (c *Client) Begin(d *Delivery, settling func()) {
	c.mu.Lock()
	c.attempts[d.Lease] = &running{delivery: d, before: settling}
	c.mu.Unlock()
}

// Settling reports whether the attempt's handler has settled, or is settling, it.
func (c *Client) Settling(lease uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	a := c.attempts[lease]
	return a != nil && (a.verdict.accepted() || a.settling > 0)
}

// RetryFailed turns a failed job into a new job, and returns the new id. Errors: ErrUnknownQueue,
// ErrUnknownJob, ErrKeyTaken, ErrFull, those of Proposer.
func (c *Client) RetryFailed(ctx context.Context, queue, id string) (command.JobID, error) {
	r, err := c.onFailed(ctx, command.RetryFailed, queue, id)
	switch {
	case err != nil:
		return command.JobID{}, err
	case r.Code == command.Full:
		return command.JobID{}, ErrFull
	case r.Duplicate:
		return command.JobID{}, fmt.Errorf("%w: retry it when %s has ended, or forget it", ErrKeyTaken, r.Job)
	case r.Code == command.Failure:
		return command.JobID{}, ErrUnknownJob
	}
	return r.Job, nil
}

// ForgetFailed deletes a failed job and returns how many it deleted: 0 or 1.
func (c *Client) ForgetFailed(ctx context.Context, queue, id string) (uint64, error) {
	r, err := c.onFailed(ctx, command.ForgetFailed, queue, id)
	return r.Count, err
}

func (c *Client) onFailed(ctx context.Context, op command.Op, queue, id string) (command.Result, error) {
	job, _ := command.ParseJobID(id) // an invalid id matches no job
	largest, _ := c.reader.Queues().Declared(queue)
	moves := int(cmp.Or(largest, command.MaxPayload))
	return c.operate(ctx, &command.Command{Op: op, Queue: queue, Job: job, Moves: moves})
}

// readTimeout bounds how long a read waits for this node to apply its own writes.
const readTimeout = 5 * time.Second

// ownWrites waits until this node has applied every write that it has confirmed to a caller.
func (c *Client) ownWrites(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return c.reader.WaitApplied(ctx, c.proposer.LastIndex())
}

// CatchUp commits a command without effect, and waits until this node has applied it, and so all before it.
func (c *Client) CatchUp(ctx context.Context) error {
	if _, err := c.proposer.Propose(ctx, &command.Command{Op: command.Count}); err != nil {
		return err
	}
	return c.ownWrites(ctx)
}

// Stats of one queue, or of all when name is empty. An unknown queue has zeros. The counters include refusals that this
// node has not reported yet. It waits for this node's own writes, and fails when the node does not catch up.
func (c *Client) Stats(ctx context.Context, name string) (all []Stats, err error) {
	if err := c.ownWrites(ctx); err != nil {
		return nil, err
	}
	return c.Seen(name)
}

// Seen is Stats without the wait: a node that lags may not show its latest writes.
func (c *Client) Seen(name string) (all []Stats, err error) {
	if name == "" {
		return c.seeAll()
	}
	err = c.reader.Inspect(func(s *State, tx *storage.Tx) error {
		st, err := s.Stats(tx, name)
		c.refused.complete(&st)
		all = s.withWaits([]Stats{st}, c.Now())
		return err
	})
	return all, err
}

// seenAtOnce is how many queues are read at a time under the state machine's lock. Each takes a few
// microseconds, and pushes wait meanwhile.
const seenAtOnce = 100

// seeAll is Seen for all queues. Each queue's statistics are consistent, but with many queues they
// are not all from the same moment.
func (c *Client) seeAll() (all []Stats, err error) {
	for names := range slices.Chunk(c.reader.Queues().Names(), seenAtOnce) {
		err := c.reader.Inspect(func(s *State, tx *storage.Tx) error {
			some, err := s.StatsOf(tx, names)
			for i := range some {
				c.refused.complete(&some[i])
			}
			all = append(all, s.withWaits(some, c.Now())...)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// Drain makes pushes fail with ErrShuttingDown from now on.
func (c *Client) Drain() { c.draining.Store(true) }

// ParseDeliveryID reads "<job id>:<lease>"; ok is false for anything else.
func ParseDeliveryID(s string) (id command.JobID, lease uint64, ok bool) {
	job, digits, _ := strings.Cut(s, ":")
	id, ok = command.ParseJobID(job)
	if !ok {
		return id, 0, false
	}
	lease, err := strconv.ParseUint(digits, 10, 64)
	return id, lease, err == nil && strconv.FormatUint(lease, 10) == digits // only the canonical form
}

// CutReason returns at most MaxReason bytes of reason, as valid UTF-8.
func CutReason(reason string) string { return validPrefix(reason, MaxReason) }

// validPrefix returns at most n bytes of text, as valid UTF-8.
func validPrefix(text string, n int) string {
	// Cut twice, because the replacement for an invalid byte is longer than that byte.
	return firstBytes(strings.ToValidUTF8(firstBytes(text, n), "\uFFFD"), n)
}
