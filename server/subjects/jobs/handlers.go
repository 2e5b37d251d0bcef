package jobs

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/call"
)

type jobClient interface {
	follower
	Job(ctx context.Context, name, id string) (*queue.Job, error)
	List(
		ctx context.Context, name string, which search.Selection, after queue.Position, limit int,
	) (jobs []*queue.Job, next queue.Position, err error)
	Count(ctx context.Context, name string, which search.Selection) (uint64, error)
	FailedReasons(ctx context.Context, name string, f queue.Filter, now time.Time) ([]search.ReasonGroup, error)

	RunNow(ctx context.Context, name string, ids []command.JobID) (uint64, error)
	RunOrTimeOut(ctx context.Context, name string, ids []command.JobID) (uint64, error)
	Delete(ctx context.Context, name, id string) (running bool, err error)
	DeleteThose(ctx context.Context, name string, which ...search.Selection) (uint64, error)
	Clear(ctx context.Context, name string) (uint64, error)
	ForgetFailed(ctx context.Context, name, id string) (uint64, error)
	PurgeFailed(ctx context.Context, name string) (uint64, error)
}

// jobs shows and deletes the jobs of one queue.
type jobs struct {
	client  jobClient
	filters filters
}

func (h jobs) handlers() []call.Handler {
	return []call.Handler{
		call.WithPayloads(api.ListJobs, h.jobs, func(page *api.JobPage) []*string {
			return queuejson.Payloads(page.Jobs, func(j *api.ListedJob) *string { return &j.Payload })
		}),
		call.Answer(api.CountJobs, h.count),
		call.Answer(api.DeleteJobs, h.clear),
		call.WithPayloads(api.GetJob, h.job, func(j *api.JobWithTrail) []*string { return []*string{&j.Payload} }),
		call.WithPayloads(api.GetJobSteps, h.steps, func(j *api.JobSteps) []*string { return []*string{&j.Payload} }),
		call.Answer(api.DeleteJob, h.deleteJob),
		call.WithReader(api.RunJob, call.FromBody(readEarlyRun), h.runJob),
	}
}

func (h jobs) jobs(c *call.Call) (api.JobPage, error) {
	limit, state := uint64(call.DefaultPage), queue.IsReady
	var after queue.Position
	var f queue.Filter
	err := cmp.Or(h.filters.readFilter(c, &f, "state", "limit", "cursor"), call.ReadLimit(c, &limit),
		readState(c, &state),
		call.ReadOnce(c, "cursor", call.ACursor, &after, queue.ParsePosition))
	if err != nil {
		return api.JobPage{}, err
	}

	jobs, next, err := h.client.List(c.Ctx, c.Name, selection(state, f), after, int(limit))
	if err != nil {
		return api.JobPage{}, call.Refused(c.Subject, err)
	}

	page := api.JobPage{Queue: c.Name, State: state.String(), Jobs: make([]api.ListedJob, 0, len(jobs))}
	for _, j := range jobs {
		page.Jobs = append(page.Jobs, queuejson.OfJob(j, c.Name))
	}
	if next != (queue.Position{}) {
		page.NextCursor = new(next.String())
	}
	return page, nil
}

// count says how many jobs clear would delete with the same query.
func (h jobs) count(c *call.Call) (api.Removed, error) {
	which, err := h.filters.readSelections(c)
	if err != nil {
		return api.Removed{}, err
	}

	doc := api.Removed{Queue: c.Name}
	for _, w := range which {
		n, err := h.client.Count(c.Ctx, c.Name, w)
		if err != nil {
			return api.Removed{}, call.Refused(c.Subject, err)
		}
		doc.Count += n
	}
	return doc, nil
}

func (h jobs) clear(c *call.Call) (api.Removed, error) {
	which, err := h.filters.readSelections(c)
	if err != nil {
		return api.Removed{}, err
	}

	var n uint64
	if c.HTTP.QueryArgs().Len() == 0 {
		n, err = h.client.Clear(c.Ctx, c.Name)
	} else {
		n, err = h.client.DeleteThose(c.Ctx, c.Name, which...)
	}
	return removed(c, n, "jobs were deleted", err)
}

func (h jobs) job(c *call.Call) (api.JobWithTrail, error) {
	j, trail, err := h.client.Follow(c.Ctx, c.Name, c.ID)
	if err != nil {
		return api.JobWithTrail{}, call.Refused(c.Subject, err)
	}
	return api.JobWithTrail{
		ListedJob: queuejson.OfJob(j, c.Name), Steps: queuejson.OfSteps(j.Steps), Result: string(j.Result),
		Trail: queuejson.OfTrail(trail), TrailOmitted: trail.Omitted, PayloadCorrected: trail.Corrected,
	}, nil
}

func (h jobs) steps(c *call.Call) (api.JobSteps, error) {
	j, err := h.job(c)
	return api.JobSteps{
		ID: j.ID, State: j.State, Payload: j.Payload, Steps: j.Steps, Parent: j.Parent, Handled: j.Handled,
	}, err
}

func (h jobs) deleteJob(c *call.Call) (api.Removed, error) {
	running, err := h.client.Delete(c.Ctx, c.Name, c.ID)
	return api.Removed{Queue: c.Name, Count: 1, Stopping: running}, refusedChange(c, h.client, err)
}

func readEarlyRun(body []byte) (asked api.EarlyRun, err error) {
	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	if len(body) > 0 && (!json.Valid(body) || d.Decode(&asked) != nil) {
		return asked, errors.New(`the body must be empty, or {"time_out_waits":true}`)
	}
	return asked, nil
}

// runJob makes one delayed job ready. It may be asked for again: a job that is ready already is no error.
func (h jobs) runJob(c *call.Call, asked api.EarlyRun) (api.Pushed, error) {
	run := h.client.RunNow
	if asked.TimeOutWaits {
		c.Record(api.TimeOutWaits, true)
		run = h.client.RunOrTimeOut
	}

	id, _ := command.ParseJobID(c.ID) // an invalid id matches no job
	n, err := run(c.Ctx, c.Name, []command.JobID{id})
	if err != nil || n > 0 {
		return api.Pushed{Queue: c.Name, ID: c.ID}, call.Refused(c.Subject, err)
	}

	j, err := h.client.Job(c.Ctx, c.Name, c.ID)
	switch {
	case err != nil:
		return api.Pushed{}, call.Refused(c.Subject, err)
	case j.Awaits.Kind == queue.ChildrenStep:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict,
			"%s: it waits for its children, and cannot be run before they have ended", c.Subject)
	case j.Awaits.Kind == queue.SignalStep:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict,
			"%s: it waits for a signal: send that, or ask for %s", c.Subject, api.TimeOutWaits)
	case j.State != queue.IsReady:
		return api.Pushed{}, call.Fail(fasthttp.StatusConflict, "%s: it is %s, and only a delayed job can be run early",
			c.Subject, j.State)
	}
	return api.Pushed{Queue: c.Name, ID: c.ID}, nil
}

// removed answers a change that needs many commands. An error says how far it got.
func removed(c *call.Call, n uint64, what string, err error) (api.Removed, error) {
	c.Record("count", n)
	doc := api.Removed{Queue: c.Name, Count: n}
	if err == nil || n == 0 {
		return doc, call.Refused(c.Subject, err)
	}

	p := call.Refusal(fmt.Sprintf("%s, after %d %s", c.Subject, n, what), err)
	p.Partial, p.Count = true, &n
	return doc, p
}
