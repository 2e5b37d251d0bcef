package jobs

import (
	"context"
	"errors"
	"strconv"
	"sync/atomic"
	"time"

	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

// Handles is what the handlers need of client.Handles.
type Handles interface {
	Find(ctx context.Context, handle string) (j *queue.Job, name string, err error)
	Peek(ctx context.Context, handle string) (j *queue.Job, name string, err error)
}

const (
	// maxJobWaiters leaves connections to other calls. Further callers get their answer at once.
	maxJobWaiters = 64
	// firstPause is before a waiter's second look. The pauses double up to call.WatchEvery.
	firstPause = 5 * time.Millisecond
)

// handles tells applications what has become of their jobs.
type handles struct {
	jobs    Handles
	leaving func() bool
	waiting atomic.Int64
}

func (h *handles) handlers() []call.Handler { return []call.Handler{call.Answer(api.GetHandle, h.get)} }

func (h *handles) get(c *call.Call) (api.JobOfHandle, error) {
	var wait api.PollWait
	form, _ := wait.Check()
	if err := call.ReadOnce(c, "wait", form, &wait, parseWait); err != nil {
		return api.JobOfHandle{}, err
	}
	until := time.Now().Add(call.Duration(wait))

	j, name, err := h.jobs.Find(c.Ctx, c.Name)
	if err == nil && !hasEnded(j) && wait > 0 {
		j, name, err = h.await(c, until)
	}

	switch {
	case errors.Is(err, client.ErrBadHandle):
		return api.JobOfHandle{}, call.BadArgument(err)
	case err != nil:
		return api.JobOfHandle{}, call.NotNow(1, "this node cannot tell: %v; try again, or try another node", err)
	}
	return jobOfHandle(j, name), nil
}

func parseWait(text string) (api.PollWait, bool) {
	seconds, err := strconv.ParseFloat(text, 64)
	_, ok := api.PollWait(seconds).Check()
	return api.PollWait(seconds), ok && err == nil
}

func hasEnded(j *queue.Job) bool { return j != nil && j.State.Ended() }

// await returns the job when it has ended, or when there is no more reason to wait.
func (h *handles) await(c *call.Call, until time.Time) (*queue.Job, string, error) {
	waiters := h.waiting.Add(1)
	defer h.waiting.Add(-1)

	for pause := firstPause; ; pause = min(2*pause, call.WatchEvery) {
		began := time.Now()
		j, name, err := h.jobs.Peek(c.Ctx, c.Name)
		isOver := waiters > maxJobWaiters || began.After(until) || h.leaving() || c.HasHungUp()
		if err != nil || hasEnded(j) || isOver {
			return j, name, err
		}

		// Until old handles are in the index, a look at thousands of queues takes long. Pushes need the same lock.
		rest := min(10*time.Since(began)*time.Duration(h.waiting.Load()), time.Second)
		time.Sleep(min(max(pause, rest), time.Until(until)))
	}
}

func jobOfHandle(j *queue.Job, name string) api.JobOfHandle {
	if j == nil {
		return api.JobOfHandle{State: "unknown"}
	}

	doc := api.JobOfHandle{
		State: api.StateWord(j.State.String(), j.Stopped), Queue: name, ID: j.ID.String(), Attempts: j.Attempts,
		Progress: queuejson.ProgressOf(j), Result: string(j.Result), EndedAt: queuejson.Moment(j.EndedAt),
		Children: queuejson.OfFamily(j.Children),
	}
	if j.State == queue.IsFailed {
		doc.Reason = j.Reason
	}
	return doc
}
