// Package functions implements each native PHP function: its checks and their order, its result codes and
// its JSON. It serves the node's link, and is the same for every caller: web pages, workers, the
// php command line and tools.
//
// The contract is docs/reference/php.md. All calls of one connection are made one after the
// other, on the goroutine of that connection. Only pogo_lock_acquire has its own, see acquire.go.
package functions

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/kv"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/outbox"
	"pogod/queue/queuejson"
	"pogod/queue/search"
)

// Queue is what the functions need from the queues. *client.Client implements it.
type Queue interface {
	Ack(ctx context.Context, queue, delivery string) error
	Release(ctx context.Context, queue, delivery string, delay time.Duration, reason string) error
	Fail(ctx context.Context, queue, delivery, reason string) error
	RetryFailed(ctx context.Context, queue, id string) (command.JobID, error)
	ForgetFailed(ctx context.Context, queue, id string) (uint64, error)
	PurgeFailed(ctx context.Context, queue string) (uint64, error)
	Failed(ctx context.Context, queue string, limit int) ([]*queue.Job, error)
	Stats(ctx context.Context, name string) ([]queue.Stats, error)
	Reservable(ctx context.Context, queues []string) error

	// For the functions beyond Pogo's.
	StartPush(ctx context.Context, queue string, payload []byte, o client.PushOptions, then func(client.Pushed, error))
	PushMany(ctx context.Context, queue string, payloads [][]byte, o client.PushOptions) (client.Pushed, error)
	Touch(ctx context.Context, queue, delivery string, run time.Duration) error
	Postpone(ctx context.Context, queue, delivery string, delay time.Duration, holds command.Holds) error
	SettleMany(ctx context.Context, all []client.Settlement) []error
	SettleAs(ctx context.Context, s client.Settlement, payload []byte) error
	List(
		ctx context.Context, queue string, which search.Selection, after queue.Position, limit int,
	) ([]*queue.Job, queue.Position, error)
	Delete(ctx context.Context, queue, id string) (running bool, err error)
	Clear(ctx context.Context, queue string) (uint64, error)
	Pause(ctx context.Context, queue string) error
	PauseFor(ctx context.Context, queue string, d time.Duration) error
	Resume(ctx context.Context, queue string) error
	PauseName(ctx context.Context, queue, jobName string, d time.Duration) error
	ResumeName(ctx context.Context, queue, jobName string) error
	Restart(ctx context.Context, queue, id string) (command.JobID, error)
}

// Runners hands jobs to the processes that ask for them. *workers.Runners implements it.
type Runners interface {
	Next(c *link.Conn, worker string) error
	Wait(c *link.Conn, worker string, wait time.Duration, take bool, unstarted uint64) error
	Accept(c *link.Conn, lease uint64) error
	Keep(c *link.Conn, lease uint64) error
	Follow(c *link.Conn, worker string, forwards map[string]string)
	Reserve(c *link.Conn, queues []string, wait time.Duration, most int) error
	ReserveAhead(c *link.Conn, queues []string, inCluster bool) error
	Watch(c *link.Conn, queues []string, wait time.Duration) error
	Fill(c *link.Conn, queues string) error
	AckAsync(c *link.Conn, lease uint64)
	CallOff(c *link.Conn)
	Ended(c *link.Conn, worker string, lease uint64, status int64, text string) error
	Closed(c *link.Conn)
	JobOf(c *link.Conn) (job command.Origin, ok bool)
	Handling(c *link.Conn) context.Context
}

// Hosts stands for the PHP hosts. *hosts.Hosts implements it.
type Hosts interface {
	// Revision notes which revision of the application a process sees. False: its code is outdated.
	Revision(pid int, revision string) (current bool)
	// Serve handles the frames of control connections.
	Serve(c *link.Conn, op link.Op, f *link.Fields) error
}

// Server implements link.Handler.
type Server struct {
	// QueueOrder names the queues that pogo_queue_status lists first; nil: none. Set it before the link listens.
	QueueOrder func() []string
	// KV has the locks and values. Set it before the link listens.
	KV kv.Store
	// Steps keeps the steps of jobs. Set it before the link listens.
	Steps Steps
	// Reports takes those of running jobs. Set it before the link listens.
	Reports Reports
	// Parents runs the children of jobs. Set it before the link listens.
	Parents Parents
	// Outbox answers pogo_outbox and pogo_queue_push_each. Set it before the link listens.
	Outbox *outbox.API
	// Budget is that of the node's memory; nil: none. Set it before the link listens.
	Budget *memory.Budget
	// Taker describes who asks for a lock; nil: locks do not keep that. Set it before the link listens.
	Taker func(c *link.Conn, origin command.OriginKind) string

	//nolint:containedctx // the life of the node, for calls that have no context of their own
	ctx     context.Context
	queue   Queue
	runners Runners
	hosts   Hosts
	ready   func() bool
	tasks   Tasks
	hub     Hub // nil: there is none
	options knownOptions
}

// New returns a server. When ctx ends, calls in progress end too. ready is reported by pogo_queue_status.
func New(ctx context.Context, q Queue, r Runners, t Tasks, h Hosts, ready func() bool) *Server {
	return &Server{ctx: ctx, queue: q, runners: r, tasks: t, hosts: h, ready: ready}
}

// Closed implements link.Handler.
func (s *Server) Closed(c *link.Conn) {
	s.closeAcquire(c)
	s.tasks.Closed(c)
	s.runners.Closed(c)
}

// maxDelay of a push or release is ten years. For a longer one, the extension throws ValueError and sends nothing.
const maxDelay = 10 * 365 * 24 * time.Hour

// Serve implements link.Handler. An error ends the connection: the frame was malformed.
func (s *Server) Serve(c *link.Conn, op link.Op, f *link.Fields) error {
	if c.Peer.Role == link.RoleHost {
		return s.hosts.Serve(c, op, f)
	}

	if c.Peer.Guest && namesOwnWorker(op, *f) {
		return errors.New("only the node's own processes may run its schedules and webhooks")
	}

	switch op {
	case link.Push:
		return s.push(c, f)
	case link.PushWith:
		return s.pushWith(c, f)
	case link.PushMany:
		return s.pushMany(c, f)

	case link.Next:
		return s.next(c, f)
	case link.Wait:
		return s.wait(c, f)
	case link.Accept:
		return s.acceptTentative(c, f)
	case link.Keep:
		return s.keep(c, f)
	case link.Revision:
		return s.revision(c, f)
	case link.Follow:
		return s.follow(c, f)
	case link.Reserve, link.ReserveMany, link.ReserveAhead, link.Watch:
		return s.reserve(c, op, f)
	case link.Fill:
		return s.fill(c, f)
	case link.AckAsync:
		return s.ackAsync(c, f)
	case link.SettleMany:
		return s.settleMany(c, f)
	case link.Ack, link.Release, link.Fail, link.Touch:
		return s.settle(c, op, f)
	case link.ReleaseAs, link.FailAs:
		return s.settleAs(c, op, f)
	case link.Postpone:
		return s.postpone(c, f)
	case link.CallOff:
		return s.callOff(c, f)
	case link.Ended:
		return s.ended(c, f)

	case link.Steps, link.KeepStep, link.Sleep, link.WaitFor, link.Signal,
		link.PushChildren, link.Offspring, link.AwaitChildren:
		return stepCall{s, c}.serve(op, f)
	case link.Report:
		return s.report(c, f)
	case link.PushEach:
		return outboxCall{s, c}.pushEach(f)
	case link.Outbox:
		return outboxCall{s, c}.answer(f)

	case link.Status:
		return s.status(c, f)
	case link.List:
		return s.list(c, f)
	case link.Failed:
		return s.failed(c, f)
	case link.Delete:
		return s.delete(c, f)
	case link.RetryFailed, link.RestartFailed, link.ForgetFailed:
		return s.onFailedJob(c, op, f)
	case link.PurgeFailed, link.Clear:
		return s.onQueue(c, op, f)
	case link.Pause:
		return s.pause(c, f)
	case link.Resume:
		return s.resume(c, f)

	case link.Publish, link.Broadcast, link.PublishWith:
		return s.publish(c, op, f)
	case link.Dispatch, link.Await, link.Abandon, link.NextTask, link.TaskEnded:
		return s.task(c, op, f)

	case link.LockAcquire:
		return s.acquire(c, f)
	case link.LockAbandon:
		return s.abandonAcquire(c, f)
	case link.LockRelease, link.LockForceRelease, link.LockRefresh:
		return s.changeLock(c, op, f)
	case link.LockGet:
		return s.getLock(c, f)
	case link.LockLook:
		return s.lookAtLock(c, f)

	case link.KVGet:
		return s.getValue(c, f)
	case link.KVSet, link.KVAdd:
		return s.putValue(c, op, f)
	case link.KVIncrement:
		return s.increment(c, f)
	case link.KVDelete, link.KVExtend:
		return s.changeValue(c, op, f)
	case link.KVClear:
		return s.clearValues(c, f)
	case link.KVGetMany:
		return s.getValues(c, f)
	case link.KVSetMany:
		return s.setValues(c, f)
	}
	return fmt.Errorf("%w: operation %d", link.ErrFrame, op)
}

// namesOwnWorker reports whether a call is for a worker that the node has made itself. No [[worker]] has a slash.
func namesOwnWorker(op link.Op, f link.Fields) bool {
	namesWorker := op == link.Next || op == link.Wait || op == link.Follow || op == link.Ended
	return namesWorker && bytes.ContainsRune(f.Bytes(), '/')
}

func (s *Server) push(c *link.Conn, f *link.Fields) error {
	name, payload, delay := f.String(), f.Bytes(), seconds(f.Int())
	origin := s.origin(c, f)
	if err := check(f, delay); err != nil {
		return err
	}
	s.startPush(c, name, payload, client.PushOptions{Delay: delay, Origin: origin})
	return nil
}

// startPush pushes one job. The goroutine that learns of the commit answers.
func (s *Server) startPush(c *link.Conn, name string, payload []byte, o client.PushOptions) {
	promise := c.Promise()
	s.queue.StartPush(s.ctx, name, payload, o, func(pushed client.Pushed, err error) {
		_ = s.answerJob(promise, pushed, err) // a promise has no errors
	})
}

// caller is a *link.Conn, a link.Promise or a link.Holding.
type caller interface {
	Answer(code int32, body []byte) error
}

// origin reads the last field of a push or of an acquire, which is optional. Only the node knows the job
// that a script works on.
func (s *Server) origin(c *link.Conn, f *link.Fields) (said command.Origin) {
	if f.More() {
		said = client.ParseOrigin(f.String())
	}
	if said.Kind == command.FromPage {
		return said
	}
	if job, ok := s.runners.JobOf(c); ok {
		return job
	}
	return said
}

func (s *Server) next(c *link.Conn, f *link.Fields) error {
	worker := f.String()
	if err := f.Done(); err != nil {
		return err
	}
	return s.runners.Next(c, worker)
}

func (s *Server) ended(c *link.Conn, f *link.Fields) error {
	worker, lease, status, text := f.String(), f.Int(), f.Int(), f.String()
	if err := f.Done(); err != nil {
		return err
	}
	return s.runners.Ended(c, worker, uint64(lease), status, text)
}

// onFailedJob retries or forgets one failed job.
func (s *Server) onFailedJob(c *link.Conn, op link.Op, f *link.Fields) error {
	name, id := f.String(), f.String()
	if err := f.Done(); err != nil {
		return err
	}

	if op == link.ForgetFailed {
		n, err := s.queue.ForgetFailed(s.ctx, name, id)
		return s.answerCount(c, n, err)
	}

	retry := s.queue.RetryFailed
	if op == link.RestartFailed {
		retry = s.queue.Restart
	}
	job, err := retry(s.ctx, name, id)
	if err != nil {
		why := refusal{Gone: errors.Is(err, queue.ErrUnknownJob), KeyTaken: errors.Is(err, queue.ErrKeyTaken)}
		return s.refuseAs(c, why, err)
	}
	return s.answerJob(c, client.Pushed{ID: job}, nil)
}

// seconds returns -1 for a delay that is out of bounds, which check refuses.
func seconds(n int64) time.Duration {
	if n < 0 || n > int64(maxDelay/time.Second) {
		return -1
	}
	return time.Duration(n) * time.Second
}

func check(f *link.Fields, delay time.Duration) error {
	if delay < 0 {
		return fmt.Errorf("%w: a delay below 0 or over ten years", link.ErrFrame)
	}
	return f.Done()
}

// settle answers the functions that name a delivery.
func (s *Server) settle(c *link.Conn, op link.Op, f *link.Fields) (err error) {
	name, delivery, reason, duration := f.String(), f.String(), "", time.Duration(0)
	switch op {
	case link.Release, link.Touch:
		duration = seconds(f.Int())
		if op == link.Release && f.More() {
			reason = f.String()
		}
	case link.Fail:
		reason = f.String()
	}
	if err := check(f, duration); err != nil {
		return err
	}

	switch {
	case name == "" || delivery == "":
		err = queue.ErrNotHeld
	case op == link.Ack:
		err = s.queue.Ack(s.ctx, name, delivery)
	case op == link.Release:
		err = s.queue.Release(s.ctx, name, delivery, duration, reason)
	case op == link.Touch:
		err = s.queue.Touch(s.ctx, name, delivery, duration)
	default:
		err = s.queue.Fail(s.ctx, name, delivery, reason)
	}
	return c.Answer(int32(client.Code(err)), nil)
}

// refusal is the JSON of every call that did not succeed.
type refusal struct {
	OK      bool        `json:"ok"`
	Code    int32       `json:"code"`
	Step    string      `json:"step,omitempty"` // which of several steps was refused
	Message string      `json:"message"`
	Failed  []failedJob `json:"failed,omitzero"` // empty for pogo_queue_failed: applications read it unchecked

	HeldBack    bool `json:"held_back,omitzero"`    // the feature level is too low, so nothing was done
	NotAccepted bool `json:"not_accepted,omitzero"` // see command.IsNotAccepted

	// Why a call has done nothing. These have the code of an unknown outcome.
	Gone     bool `json:"gone,omitzero"`      // there is no such job to retry, or to signal
	KeyTaken bool `json:"key_taken,omitzero"` // another job has the unique key of the one to retry
	NotHeld  bool `json:"not_held,omitzero"`  // the delivery of a step has lost its job
}

func (s *Server) refuse(c caller, err error) error { return s.refuseAs(c, refusal{}, err) }

// Refuse implements link.Refuser.
func (s *Server) Refuse(c *link.Conn, why error) error {
	return s.refuse(c, fmt.Errorf("%w: %w", command.ErrNotAccepted, why))
}

// refuseAs fills a refusal from err, and answers with it.
func (s *Server) refuseAs(c caller, r refusal, err error) error {
	if _, is := errors.AsType[client.OptionError](err); is {
		return c.Answer(link.BadArgument, []byte(err.Error()))
	}
	r.Code, r.Message = int32(client.Code(err)), err.Error()
	r.HeldBack = errors.Is(err, command.ErrHeldBack)
	r.NotAccepted = command.IsNotAccepted(err)
	return s.answerOr(c, r.Code, r, refusal{})
}

func (s *Server) accept(c *link.Conn, v any) error {
	return s.answerOr(c, int32(command.Accepted), v, refusal{})
}

// answerOr answers with v as JSON, or with the refusal when that is too large. payloads are for queuejson.Append.
func (s *Server) answerOr(c caller, code int32, v any, r refusal, payloads ...*string) error {
	err := answerJSON(c, code, v, payloads...)
	if errors.Is(err, link.ErrTooLong) {
		return s.refuseAs(c, r, errors.New("the answer is too large: ask for fewer at once"))
	}
	return err
}

func answerJSON(c caller, code int32, v any, payloads ...*string) error {
	body, err := queuejson.Append(nil, v, payloads...)
	if err != nil {
		return err
	}
	return c.Answer(code, body)
}

func (s *Server) answerJob(c caller, job client.Pushed, err error) error {
	if err != nil {
		return s.refuse(c, err)
	}
	b := make([]byte, 0, 64)
	b = append(b, `{"ok":true,"id":"`...)
	b = append(job.ID.Append(b), '"')
	if job.Duplicate {
		b = append(b, `,"duplicate":true`...)
	}
	if job.Replaced {
		b = append(b, `,"replaced":true`...)
	}
	b = append(b, `,"code":1}`...)
	return c.Answer(int32(command.Accepted), b)
}

func (s *Server) answerCount(c *link.Conn, n uint64, err error) error {
	if err != nil {
		return s.refuse(c, err)
	}
	return c.Answer(int32(command.Accepted), fmt.Appendf(nil, `{"ok":true,"count":%d,"code":1}`, n))
}

func rfc3339(t time.Time) string { return t.UTC().Format("2006-01-02T15:04:05.000Z07:00") }

// SortAs puts the queues that order names first: applications treat the first as their main queue.
func SortAs(all []queue.Stats, order []string) {
	if len(all) < 2 {
		return
	}

	rank := map[string]int{"default": -len(order) - 1} // first, unless the order has it
	for i, name := range order {
		rank[name] = i - len(order) // below the 0 of all others
	}
	slices.SortStableFunc(all, func(a, b queue.Stats) int { return rank[a.Name] - rank[b.Name] })
}

// failedJob is one entry of pogo_queue_failed.
type failedJob struct {
	ID         string `json:"id"`
	Queue      string `json:"queue"`
	OriginalID string `json:"original_id"` // the first of its chain of retries
	Payload    string `json:"payload"`
	Reason     string `json:"reason"`
	FailedAt   string `json:"failed_at"` // RFC 3339
	Attempts   uint64 `json:"attempts"`
	Output     string `json:"output"` // the end of its last attempt's output

	Name   string                `json:"name"`
	Group  string                `json:"group"`
	Origin *command.OriginStatus `json:"origin"`
}

// maxLimit is the greatest limit of pogo_queue_failed and pogo_queue_list.
const maxLimit = 1000

func clamp(limit int64) int { return int(min(max(limit, 1), maxLimit)) }

func (s *Server) failed(c *link.Conn, f *link.Fields) error {
	name, limit := f.String(), f.Int()
	if err := f.Done(); err != nil {
		return err
	}

	claim := s.Budget.For(memory.Answer)
	defer claim.Free()
	jobs, err := s.queue.Failed(memory.WithAnswer(s.ctx, &claim), name, clamp(limit))
	none := refusal{Failed: []failedJob{}}
	if err != nil {
		return s.refuseAs(c, none, err)
	}

	doc := struct {
		OK     bool        `json:"ok"`
		Queue  string      `json:"queue"`
		Failed []failedJob `json:"failed"`
		Code   int32       `json:"code"`
	}{true, name, make([]failedJob, 0, len(jobs)), int32(command.Accepted)}
	for _, j := range jobs {
		doc.Failed = append(doc.Failed, failedJob{
			ID: j.ID.String(), Queue: name, OriginalID: j.FirstID().String(), Payload: string(j.Payload),
			Reason: j.Reason, FailedAt: rfc3339(time.UnixMilli(j.EndedAt)), Attempts: j.Attempts,
			Output: j.Output, Name: j.Name(), Origin: command.StatusOfOrigin(j.PushedBy), Group: j.Group(),
		})
	}
	payloads := queuejson.Payloads(doc.Failed, func(j *failedJob) *string { return &j.Payload })
	return s.answerOr(link.Holding{Conn: c, Claim: &claim}, doc.Code, doc, none, payloads...)
}
