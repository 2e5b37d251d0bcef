package admin

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/search"
)

// Queues is what the endpoint needs from the queues. Its methods are called from many goroutines at
// once. Their errors come from package queue and its Proposer.
type Queues interface {
	Limiter
	Trails
	Signals

	// Queues lists the queues that are declared or hold a job, sorted by name.
	Queues(ctx context.Context) ([]Queue, error)
	// Queue returns one of them, and otherwise queue.ErrUnknownQueue.
	Queue(ctx context.Context, name string) (Queue, error)

	// The rest are those of client.Client.

	Job(ctx context.Context, name, id string) (*queue.Job, error)
	List(
		ctx context.Context, name string, which search.Selection, after queue.Position, limit int,
	) (jobs []*queue.Job, next queue.Position, err error)
	Count(ctx context.Context, name string, which search.Selection) (uint64, error)
	FailedReasons(ctx context.Context, name string, f queue.Filter, now time.Time) ([]search.ReasonGroup, error)

	PushWith(ctx context.Context, name string, payload []byte, o client.PushOptions) (client.Pushed, error)
	RetryAll(ctx context.Context, name string, f queue.Filter) (uint64, error)
	Pause(ctx context.Context, name string) error
	Resume(ctx context.Context, name string) error

	Delete(ctx context.Context, name, id string) (running bool, err error)
	DeleteThose(ctx context.Context, name string, which ...search.Selection) (uint64, error)
	Clear(ctx context.Context, name string) (uint64, error)
	ForgetFailed(ctx context.Context, name, id string) (uint64, error)
	PurgeFailed(ctx context.Context, name string) (uint64, error)
	Remove(ctx context.Context, name string) error
}

// QueuesPath is where the queues are; QueuePath makes the paths below it.
const QueuesPath = "/api/v1/queues" // GET

// QueuePath returns the path of a queue (GET, DELETE) and of what is below it:
//
//	QueuePath(name, "jobs")                  GET, POST, DELETE
//	QueuePath(name, "jobs", "batch")         POST
//	QueuePath(name, "jobs", "count")         GET
//	QueuePath(name, "jobs", id)              GET, DELETE
//	QueuePath(name, "jobs", id, "rerun")     POST
//	QueuePath(name, "jobs", id, "correct")   POST
//	QueuePath(name, "pause")                 POST
//	QueuePath(name, "resume")                POST
//	QueuePath(name, "limits")                POST, DELETE
//	QueuePath(name, "groups")                GET
//	QueuePath(name, "failed")                GET, DELETE
//	QueuePath(name, "failed", "reasons")     GET
//	QueuePath(name, "failed", "retry")       POST
//	QueuePath(name, "failed", id)            DELETE
//	QueuePath(name, "failed", id, "retry")   POST
//	QueuePath(name, "failed", id, "restart") POST
//	QueuePath(name, "signals")               POST
func QueuePath(name string, below ...string) string {
	path := QueuesPath
	for _, part := range append([]string{name}, below...) {
		part = url.PathEscape(part)
		if strings.Trim(part, ".") == "" { // "." and ".." are valid names, but special in a path
			part = strings.ReplaceAll(part, ".", "%2E")
		}
		path += "/" + part
	}
	return path
}

// How many entries a page has by default, and at most.
const (
	defaultPage = 100
	maxPage     = 1000
)

// changeTimeout bounds a change, which may need many commands. Each command has its own push_timeout.
const changeTimeout = 2 * time.Minute

// FailedJob is a job that has failed, as in pogo_queue_failed.
type FailedJob struct {
	ID         string    `json:"id"`
	Queue      string    `json:"queue"`
	OriginalID string    `json:"original_id"` // the first of its chain of retries
	Payload    string    `json:"payload"`
	Reason     string    `json:"reason"`
	FailedAt   time.Time `json:"failed_at"`
	Attempts   uint64    `json:"attempts"`
	Output     string    `json:"output"` // the end of its last attempt's output

	Name   string                `json:"name"`
	Group  string                `json:"group"`
	Origin *command.OriginStatus `json:"origin"`
}

// FailedPage is a page of failed jobs, the newest first.
type FailedPage struct {
	Queue      string      `json:"queue"`
	Failed     []FailedJob `json:"failed"`
	NextCursor *string     `json:"next_cursor"` // of the next page; null: there is none
}

// FailedReasons is the answer to GET .../failed/reasons.
type FailedReasons struct {
	Queue   string         `json:"queue"`
	Reasons []FailedReason `json:"reasons"` // the most frequent first
}

// FailedReason is a group of failed jobs whose reasons are alike, as package reason defines it.
type FailedReason struct {
	Reason   string    `json:"reason"` // the first line of the newest; "": all remaining jobs
	Count    uint64    `json:"count"`
	OldestAt time.Time `json:"oldest_at"`
	NewestAt time.Time `json:"newest_at"`
	NewestID string    `json:"newest_id"`
	Key      string    `json:"key"`   // for the filter "reason"; "": all remaining jobs
	Label    string    `json:"label"` // what the reasons share, with ‹…› where they differ
}

// Pushed is the answer to a push and to a retry.
type Pushed struct {
	Queue     string `json:"queue"`
	ID        string `json:"id"`                  // of the new job
	Duplicate bool   `json:"duplicate,omitempty"` // nothing was pushed: that job had the key already
}

// Removed is the answer to a deletion.
type Removed struct {
	Queue    string `json:"queue"`
	Count    uint64 `json:"count"`              // jobs that were removed, or would be
	Stopping bool   `json:"stopping,omitempty"` // the one job runs, and was asked to stop
}

func (s *Server) queue(c *call) (any, error) {
	q, err := s.service.Queue(c.ctx, c.name)
	return q, refused(c.subject, err)
}

// Gone is the answer to the removal of a queue.
type Gone struct {
	Queue   string `json:"queue"`
	Removed bool   `json:"removed"`
}

func (s *Server) removeQueue(c *call) (any, error) {
	return Gone{c.name, true}, refused(c.subject, s.service.Remove(c.ctx, c.name))
}

func (s *Server) failed(c *call) (any, error) {
	limit, after := uint64(defaultPage), queue.Position{}
	var f queue.Filter
	err := cmp.Or(s.readFilter(c, &f, "limit", "cursor"), c.readLimit(&limit),
		readOnce(c, "cursor", aCursor, &after.Place, upTo(1<<63)))
	if err != nil {
		return nil, err
	}

	jobs, next, err := s.service.List(c.ctx, c.name, selection(queue.IsFailed, f), after, int(limit))
	if err != nil {
		return nil, refused(c.subject, err)
	}

	page := FailedPage{Queue: c.name, Failed: make([]FailedJob, 0, len(jobs))}
	for _, j := range jobs {
		page.Failed = append(page.Failed, FailedJob{
			ID: j.ID.String(), Queue: c.name, OriginalID: j.FirstID().String(), Payload: string(j.Payload),
			Reason: j.Reason, FailedAt: time.UnixMilli(j.EndedAt).UTC(), Attempts: j.Attempts, Output: j.Output,
			Name: j.Name(), Group: j.Group(), Origin: command.StatusOfOrigin(j.PushedBy),
		})
	}
	if next.Place != 0 {
		page.NextCursor = new(strconv.FormatUint(next.Place, 10))
	}
	return page, nil
}

func (s *Server) reasons(c *call) (any, error) {
	var f queue.Filter
	if err := s.readFilter(c, &f); err != nil {
		return nil, err
	}

	groups, err := s.service.FailedReasons(c.ctx, c.name, f, time.Now())
	doc := FailedReasons{Queue: c.name, Reasons: make([]FailedReason, 0, len(groups))}
	for _, g := range groups {
		oldest, newest := time.UnixMilli(g.Oldest).UTC(), time.UnixMilli(g.Newest).UTC()
		doc.Reasons = append(doc.Reasons,
			FailedReason{g.Reason, g.Count, oldest, newest, g.Job.String(), g.Key, g.Label})
	}
	return doc, refused(c.subject, err)
}

func (s *Server) forget(c *call) (any, error) {
	n, err := s.service.ForgetFailed(c.ctx, c.name, c.id)
	if err == nil && n == 0 {
		err = queue.ErrUnknownJob
	}
	return Removed{Queue: c.name, Count: n}, s.trailAPI().refusedChange(c, err)
}

func (s *Server) purge(c *call) (any, error) {
	var f queue.Filter
	err := s.readFilter(c, &f)
	if err != nil {
		return nil, err
	}

	var n uint64
	if f == (queue.Filter{}) {
		n, err = s.service.PurgeFailed(c.ctx, c.name)
	} else {
		n, err = s.service.DeleteThose(c.ctx, c.name, selection(queue.IsFailed, f))
	}
	return c.removed(n, "failed jobs were deleted", err)
}

// removed answers a change that needs many commands. An error says how far it got.
func (c *call) removed(n uint64, what string, err error) (any, error) {
	c.record("count", n)
	doc := Removed{Queue: c.name, Count: n}
	if err == nil || n == 0 {
		return doc, refused(c.subject, err)
	}

	p := refusal(fmt.Sprintf("%s, after %d %s", c.subject, n, what), err)
	p.partial, p.more["count"] = true, n
	return nil, p
}
