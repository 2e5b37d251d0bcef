package jobs

import (
	"cmp"
	"strconv"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

func (h *jobs) failed(c *call.Call) (api.FailedPage, error) {
	limit := uint64(call.DefaultPage)
	var after queue.Position
	var f queue.Filter
	err := cmp.Or(h.filters.readFilter(c, &f, "limit", "cursor"), call.ReadLimit(c, &limit),
		call.ReadOnce(c, "cursor", call.ACursor, &after.Place, call.UpTo(1<<63)))
	if err != nil {
		return api.FailedPage{}, err
	}

	jobs, next, err := h.Client.List(c.Ctx, c.Name, selection(queue.IsFailed, f), after, int(limit))
	if err != nil {
		return api.FailedPage{}, call.Refused(c.Subject, err)
	}

	page := api.FailedPage{Queue: c.Name, Failed: make([]api.FailedJob, 0, len(jobs))}
	for _, j := range jobs {
		page.Failed = append(page.Failed, api.FailedJob{
			ID: j.ID.String(), Queue: c.Name, OriginalID: j.FirstID().String(), Payload: string(j.Payload),
			Reason: j.Reason, FailedAt: time.UnixMilli(j.EndedAt).UTC(), Attempts: j.Attempts, Output: j.Output,
			Name: j.Name(), Group: j.Group(), Origin: command.StatusOfOrigin(j.PushedBy),
		})
	}
	if next.Place != 0 {
		page.NextCursor = new(strconv.FormatUint(next.Place, 10))
	}
	return page, nil
}

func (h *jobs) reasons(c *call.Call) (api.FailedReasons, error) {
	var f queue.Filter
	if err := h.filters.readFilter(c, &f); err != nil {
		return api.FailedReasons{}, err
	}

	groups, err := h.Client.FailedReasons(c.Ctx, c.Name, f, time.Now())
	doc := api.FailedReasons{Queue: c.Name, Reasons: make([]api.FailedReason, 0, len(groups))}
	for _, g := range groups {
		oldest, newest := time.UnixMilli(g.Oldest).UTC(), time.UnixMilli(g.Newest).UTC()
		doc.Reasons = append(doc.Reasons, api.FailedReason{
			Reason: g.Reason, Count: g.Count, OldestAt: oldest, NewestAt: newest,
			NewestID: g.Job.String(), Key: g.Key, Label: g.Label,
		})
	}
	return doc, call.Refused(c.Subject, err)
}

func (h *jobs) forget(c *call.Call) (api.Removed, error) {
	n, err := h.Client.ForgetFailed(c.Ctx, c.Name, c.ID)
	if err == nil && n == 0 {
		err = queue.ErrUnknownJob
	}
	return api.Removed{Queue: c.Name, Count: n}, h.refusedChange(c, err)
}

func (h *jobs) purge(c *call.Call) (api.Removed, error) {
	var f queue.Filter
	err := h.filters.readFilter(c, &f)
	if err != nil {
		return api.Removed{}, err
	}

	var n uint64
	if f == (queue.Filter{}) {
		n, err = h.Client.PurgeFailed(c.Ctx, c.Name)
	} else {
		n, err = h.Client.DeleteThose(c.Ctx, c.Name, selection(queue.IsFailed, f))
	}
	return removed(c, n, "failed jobs were deleted", err)
}
