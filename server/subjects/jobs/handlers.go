package jobs

import (
	"cmp"
	"fmt"

	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

// jobs serves the routes of one queue's jobs.
type jobs struct {
	Config
	filters filters
}

func (h *jobs) handlers() []call.Handler {
	return []call.Handler{
		call.WithReader(api.PushJob, call.FromBody(readJob), h.push),
		call.WithReader(api.PushJobs, readBatch, h.pushMany),
		call.WithReader(api.SignalJob, call.FromBody(readSignal), h.signal),

		call.WithPayloads(api.ListJobs, h.list, func(page *api.JobPage) []*string {
			return queuejson.Payloads(page.Jobs, func(j *api.ListedJob) *string { return &j.Payload })
		}),
		call.Answer(api.CountJobs, h.count),
		call.Answer(api.DeleteJobs, h.clear),
		call.WithPayloads(api.GetJob, h.job, func(j *api.JobWithTrail) []*string { return []*string{&j.Payload} }),
		call.WithPayloads(api.GetJobSteps, h.steps, func(j *api.JobSteps) []*string { return []*string{&j.Payload} }),
		call.Answer(api.GetJobOutput, h.output),
		call.Answer(api.GetJobStack, h.stack),
		call.Answer(api.ListChildren, h.listChildren),
		call.Answer(api.DeleteJob, h.deleteJob),
		call.WithReader(api.RunJob, call.FromBody(readEarlyRun), h.runJob),

		call.WithPayloads(api.ListFailed, h.failed, func(page *api.FailedPage) []*string {
			return queuejson.Payloads(page.Failed, func(j *api.FailedJob) *string { return &j.Payload })
		}),
		call.Answer(api.ListReasons, h.reasons),
		call.Answer(api.ForgetFailed, h.forget),
		call.Answer(api.PurgeFailed, h.purge),

		call.WithReader(api.RetryAllFailed, h.readRetryAll, h.retryAll),
		call.Answer(api.RetryFailed, h.retry),
		call.Answer(api.RestartFailed, h.restart),
		call.Answer(api.RerunJob, h.rerun),
		call.WithReader(api.CorrectJob, call.FromBody(readCorrection), h.correct),
		call.WithBody(api.RetryChildren, h.retryChildren),
	}
}

func (h *jobs) list(c *call.Call) (api.JobPage, error) {
	limit, state := uint64(call.DefaultPage), queue.IsReady
	var after queue.Position
	var f queue.Filter
	err := cmp.Or(h.filters.readFilter(c, &f, "state", "limit", "cursor"), call.ReadLimit(c, &limit),
		readState(c, &state),
		call.ReadOnce(c, "cursor", call.ACursor, &after, queue.ParsePosition))
	if err != nil {
		return api.JobPage{}, err
	}

	jobs, next, err := h.Client.List(c.Ctx, c.Name, selection(state, f), after, int(limit))
	if err != nil {
		return api.JobPage{}, call.Refused(c.Subject, err)
	}

	listed := func(j *queue.Job) api.ListedJob { return queuejson.OfJob(j, c.Name) }
	page := api.JobPage{Queue: c.Name, State: state.String(), Jobs: lists.Map(jobs, listed)}
	if next != (queue.Position{}) {
		page.NextCursor = new(next.String())
	}
	return page, nil
}

// count says how many jobs clear would delete with the same query.
func (h *jobs) count(c *call.Call) (api.Removed, error) {
	which, err := h.filters.readSelections(c)
	if err != nil {
		return api.Removed{}, err
	}

	doc := api.Removed{Queue: c.Name}
	for _, w := range which {
		n, err := h.Client.Count(c.Ctx, c.Name, w)
		if err != nil {
			return api.Removed{}, call.Refused(c.Subject, err)
		}
		doc.Count += n
	}
	return doc, nil
}

func (h *jobs) clear(c *call.Call) (api.Removed, error) {
	which, err := h.filters.readSelections(c)
	if err != nil {
		return api.Removed{}, err
	}

	var n uint64
	if c.HTTP.QueryArgs().Len() == 0 {
		n, err = h.Client.Clear(c.Ctx, c.Name)
	} else {
		n, err = h.Client.DeleteThose(c.Ctx, c.Name, which...)
	}
	return removed(c, n, "jobs were deleted", err)
}

func (h *jobs) job(c *call.Call) (api.JobWithTrail, error) {
	j, trail, err := h.Client.Follow(c.Ctx, c.Name, c.ID)
	if err != nil {
		return api.JobWithTrail{}, call.Refused(c.Subject, err)
	}
	return api.JobWithTrail{
		ListedJob: queuejson.OfJob(j, c.Name), Steps: queuejson.OfSteps(j.Steps), Result: string(j.Result),
		Trail: queuejson.OfTrail(trail), TrailOmitted: trail.Omitted, PayloadCorrected: trail.Corrected,
	}, nil
}

func (h *jobs) steps(c *call.Call) (api.JobSteps, error) {
	j, err := h.job(c)
	return api.JobSteps{
		ID: j.ID, State: j.State, Payload: j.Payload, Steps: j.Steps, Parent: j.Parent, Handled: j.Handled,
		Version: j.Version,
	}, err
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
