package client

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// Pusher pushes jobs. It makes the checks that need no log.
type Pusher struct {
	// IsTimeoutChosen reports whether the configuration sets a queue's visibility_timeout. Set it before the first push.
	IsTimeoutChosen func(queue string) bool

	replica  *Replica
	refused  *unreported
	draining atomic.Bool
	caughtUp atomic.Bool // once, so that the replica's level is not one of long ago
}

// Pushed is the answer to a push.
type Pushed struct {
	ID        command.JobID // of the first job
	Count     int           // jobs
	Duplicate bool          // nothing was pushed: these jobs had the key already
	Replaced  bool          // no job was added: this one has the payload now
}

// IDs returns the ids of all jobs, in the order of their payloads.
func (p Pushed) IDs() []string {
	ids := make([]string, p.Count)
	for i := range ids {
		ids[i] = command.JobID{Millis: p.ID.Millis, Seq: p.ID.Seq + uint64(i)}.String()
	}
	return ids
}

// PayloadError names the payload that made PushMany push nothing.
type PayloadError struct {
	Index int
	Err   error
}

func (e *PayloadError) Error() string { return fmt.Sprintf("payload %d: %v", e.Index, e.Err) }
func (e *PayloadError) Unwrap() error { return e.Err }

// maxTagged is how many tags the jobs of one PushMany may have together. bbolt splits no page
// before a commit, so the time to add index entries grows with the square of their number.
const maxTagged = 4000

// ErrTooMany is returned when one commit cannot hold the payloads of PushMany. Code 3.
var ErrTooMany = fmt.Errorf("one call pushes at most %d jobs, with %d MiB and %d tags in total: use several calls",
	command.MaxRecords, command.MaxPayload>>20, maxTagged)

// Push adds a job, to be ready after delay (whole milliseconds, 0 for at once), and
// returns its id. It fails with ErrShuttingDown, ErrPayloadTooLarge,
// ErrPayloadNotUTF8, ErrUnknownQueue, ErrTooManyQueues, ErrFull, or an error of Proposer; checked in
// that order.
func (p *Pusher) Push(ctx context.Context, name string, payload []byte, delay time.Duration) (command.JobID, error) {
	pushed, err := p.PushWith(ctx, name, payload, PushOptions{Delay: delay})
	return pushed.ID, err
}

// Drain makes pushes fail with ErrShuttingDown from now on.
func (p *Pusher) Drain() { p.draining.Store(true) }

// PushWith is Push with options.
func (p *Pusher) PushWith(ctx context.Context, name string, payload []byte, o PushOptions) (Pushed, error) {
	if err := p.checkOne(name, payload, &o); err != nil {
		return Pushed{}, err
	}
	return p.push(ctx, &command.Command{Op: command.Push, Queue: name, Payload: payload}, &o)
}

// startedPushes has commands for StartPush to use again, because one is larger than most payloads.
var startedPushes = sync.Pool{New: func() any { return new(command.Command) }}

// StartPush is PushWith for a caller that need not be woken. It copies the payload, and calls then once, which must
// not block.
func (p *Pusher) StartPush(ctx context.Context, name string, payload []byte, o PushOptions, then func(Pushed, error)) {
	if err := p.checkOne(name, payload, &o); err != nil {
		then(Pushed{}, err)
		return
	}

	answer := func(r command.Result, err error) { then(p.pushed(name, r, err)) }
	cmd := startedPushes.Get().(*command.Command)
	*cmd = command.Command{Op: command.Push, Queue: name, Payload: payload}
	defer func() {
		*cmd = command.Command{} // it would keep the payload in memory
		startedPushes.Put(cmd)
	}()

	if err := p.prepare(ctx, cmd, &o); err != nil {
		answer(command.Result{}, err)
		return
	}
	p.replica.proposer.Start(ctx, cmd, answer)
}

const errEachForOne = OptionError("each is for a push of several jobs: use name, group and tags")

const errLockForOne = OptionError("lock is for the push of one job, outside a step")

func (p *Pusher) checkOne(name string, payload []byte, o *PushOptions) error {
	if o.Each != nil {
		return errEachForOne
	}
	if err := p.checkOpen(name); err != nil {
		return err
	}
	_, err := p.checkPush(name, payload)
	return err
}

// checkOpen fails once the node has drained.
func (p *Pusher) checkOpen(name string) error {
	if !p.draining.Load() {
		return nil
	}
	p.refused.add(name, refusals{shutdown: 1})
	return queue.ErrShuttingDown
}

// PushMany pushes one job for each payload, all in one commit or none. All have the same options but for o.Each, and
// an idempotency key applies to the whole call. It fails as Push does, and wraps the error in a PayloadError if one
// payload caused it. It also fails with ErrTooMany, and with an OptionError for a unique key or an unfit o.Each.
func (p *Pusher) PushMany(ctx context.Context, name string, payloads [][]byte, o PushOptions) (Pushed, error) {
	if err := p.checkOpen(name); err != nil {
		return Pushed{}, err
	}
	cmd, err := p.commandForMany(name, payloads, &o)
	if cmd == nil {
		return Pushed{}, err
	}
	return p.push(ctx, cmd, &o)
}

// commandForMany checks a push of several jobs. It returns no command for an error, and for no payloads.
func (p *Pusher) commandForMany(name string, payloads [][]byte, o *PushOptions) (*command.Command, error) {
	if o.UniqueKey != "" {
		return nil, OptionError("unique_key is for one job: push each with its own, or use idempotency_key")
	}
	if o.Lock.Name != "" {
		return nil, errLockForOne
	}
	each, tags, err := o.encodeEach(len(payloads))
	if err != nil {
		return nil, err
	}
	switch blamed, err := p.checkPush(name, payloads...); {
	case blamed >= 0:
		return nil, &PayloadError{blamed, err}
	case err != nil || len(payloads) == 0:
		return nil, err
	}

	size := 0
	for _, payload := range payloads {
		size += len(payload)
	}
	if len(payloads) > command.MaxRecords || size > command.MaxPayload || tags > maxTagged {
		p.refused.add(name, refusals{tooLarge: 1})
		return nil, ErrTooMany
	}

	items := make([]byte, 0, size+len(payloads)*binary.MaxVarintLen32)
	for _, payload := range payloads {
		items = tagged.Item(items, payload)
	}
	return &command.Command{Op: command.PushMany, Queue: name, Items: items, Each: each}, nil
}

// encodeEach returns Command.Each for a push of so many jobs, and how many tags they have together.
func (o *PushOptions) encodeEach(jobs int) (list []byte, tags int, err error) {
	if o.Each == nil || jobs > command.MaxRecords { // those are refused anyway
		return nil, jobs * len(o.Tags), nil
	}
	if len(o.Each) != jobs {
		return nil, 0, OptionError(fmt.Sprintf("each must have as many entries as there are payloads: %d", jobs))
	}

	for i := range o.Each {
		all := o.With(&o.Each[i]).Tags
		if len(all) > command.MaxTags {
			return nil, 0, OptionError(fmt.Sprintf(
				"each gives payload %d over %d tags, together with the shared ones", i, command.MaxTags))
		}
		own := o.Each[i]
		own.Tags = all[len(o.Tags):] // without repeats of the shared ones, which would count as records
		list = tagged.Item(list, own.Encode())
		tags += len(all)
	}
	return list, tags, nil
}

// checkPush makes the checks that need no log. blamed is the payload that fails one, or -1.
func (p *Pusher) checkPush(name string, payloads ...[]byte) (blamed int, err error) {
	limit, declared := p.replica.Queues().Declared(name)
	for i, payload := range payloads {
		if err := checkPayload(payload, limit); err != nil {
			if errors.Is(err, queue.ErrPayloadTooLarge) {
				p.refused.add(name, refusals{tooLarge: 1})
			}
			return i, err
		}
	}

	// This node may lag, for example when it has just joined. So a queue that is not declared here may
	// exist, or have another limit. The state machine decides.
	if !declared && !queue.ValidName(name) {
		return -1, queue.Unknown(name)
	}
	return -1, nil
}

// checkPayload fails for what a queue with that max_payload_bytes cannot store or deliver.
func checkPayload(p []byte, limit uint64) error {
	switch {
	case uint64(len(p)) > limit && limit > 0:
		return overLimit(limit)
	case len(p) > command.MaxPayload || !queuejson.Deliverable(p):
		return errUndeliverable
	case !utf8.Valid(p):
		return queue.ErrPayloadNotUTF8
	}
	return nil
}

var errUndeliverable = fmt.Errorf("%w, or over 16 MiB once quoted as JSON", queue.ErrPayloadTooLarge)

// overLimit is ErrPayloadTooLarge with the value of the limit, unless that is 0.
func overLimit(limit uint64) error {
	if limit == 0 {
		return queue.ErrPayloadTooLarge
	}
	return fmt.Errorf("%w of %d", queue.ErrPayloadTooLarge, limit)
}

func (p *Pusher) push(ctx context.Context, cmd *command.Command, o *PushOptions) (Pushed, error) {
	var r command.Result
	err := p.prepare(ctx, cmd, o)
	if err == nil {
		r, err = p.replica.proposer.Propose(ctx, cmd)
	}
	return p.pushed(cmd.Queue, r, err)
}

// prepare completes a push with its options.
func (p *Pusher) prepare(ctx context.Context, cmd *command.Command, o *PushOptions) error {
	if err := p.knowLevel(ctx, o); err != nil {
		return err
	}

	options := o.Options                                                                // pushes to other queues may share o
	options.FailureNotice = o.FailureNotice && p.replica.Features().HasFailureNotices() // no push fails for it
	if options.Timeout == 0 && o.DefaultTimeout > 0 && !p.IsTimeoutChosen(cmd.Queue) {
		options.Timeout = o.DefaultTimeout
	}

	cmd.Delay = uint64(o.Delay.Milliseconds())
	cmd.Options = options.Encode()
	cmd.Origin = o.Origin.Encode()
	cmd.Lock = o.Lock.Encode()
	return nil
}

// pushed turns what the proposer has answered into the answer to a push.
func (p *Pusher) pushed(name string, r command.Result, err error) (Pushed, error) {
	switch {
	case err != nil:
		p.refused.add(name, refusals{backend: 1})
		return Pushed{}, err
	case r.Code == command.Accepted:
		return Pushed{r.Job, max(int(r.Count), 1), r.Duplicate, r.Replaced}, nil
	case r.Code == command.Unmet && r.LacksLock():
		return Pushed{}, queue.ErrLacksLock
	case r.Code == command.Unmet:
		return Pushed{}, queue.ErrLookAgain
	case r.Code == command.Full && r.OutboxLimit() > 0:
		return Pushed{}, outboxLimit(r)
	case r.Code == command.Full && r.KeyLimit() > 0:
		return Pushed{}, fmt.Errorf("%w of idempotency keys: its max_idempotency_keys is %d", queue.ErrFull,
			r.KeyLimit())
	case r.Code == command.Full:
		return Pushed{}, queue.ErrFull
	case r.Code == command.TooLarge:
		limit, _ := p.replica.Queues().Declared(name)
		return Pushed{}, overLimit(limit)
	}
	return Pushed{}, cmp.Or(queue.Refusal(r), p.replica.Queues().Undeclared(name))
}

// knowLevel makes sure that a push loses failure_notice only if the cluster lacks it. A node that is catching up sees a
// level that the cluster has long left. All pushes of Laravel have that option, so only the first waits.
func (p *Pusher) knowLevel(ctx context.Context, o *PushOptions) error {
	if !o.FailureNotice || p.caughtUp.Load() || p.replica.Features().HasFailureNotices() {
		return nil
	}

	err := p.replica.CatchUp(ctx)
	p.caughtUp.Store(err == nil)
	if err == nil || errors.Is(err, command.ErrNotAccepted) || errors.Is(err, command.ErrClosed) {
		return err
	}
	return fmt.Errorf("%w: this node has not caught up with its cluster", command.ErrNotTaken)
}
