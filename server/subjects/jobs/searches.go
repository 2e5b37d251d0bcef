package jobs

import (
	"context"
	"time"

	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/queue/reason"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/call"
)

// Searcher is what the handlers need of search.Searcher.
type Searcher interface {
	Search(ctx context.Context, q search.Query, from *search.Cursor, limit int) ([]search.Found, search.Progress, error)
	Count(ctx context.Context, q search.Query, from *search.Cursor) (uint64, search.Progress, error)
	Contents(ctx context.Context, q search.Query, from *search.Cursor) (search.Contents, search.Progress, error)
	Reasons(ctx context.Context, of search.Query) (search.Reasons, error)
	Change(
		ctx context.Context, a search.Action, q search.Query, from *search.Cursor,
	) (search.Changed, search.Progress, error)
}

// searches finds and changes the jobs of all queues.
type searches struct {
	searcher Searcher
	queues   Queues
	filters  filters
	views    *call.Views
}

func (h searches) handlers() []call.Handler {
	return []call.Handler{
		call.Encoded(api.SearchJobs, h.searchJobs),
		call.Answer(api.CountAllJobs, h.countJobs),
		call.Answer(api.ListAllReasons, h.jobReasons),
		h.changing(api.RetryJobs, retryJobs),
		h.changing(api.DeleteFoundJobs, deleteJobs),
		h.changing(api.RunJobs, runJobs),
	}
}

// A search must find its place in each queue, and a dashboard asks for its first page again and again.
const (
	fewQueues   = 100 // up to so many, each asker gets a page of their own, which is never old
	goodPerCost = 200 // a page is shared so many times as long as it took
	goodAtMost  = 10 * time.Second
)

// mostShares limits each list of JobContents.
const mostShares = 50

func (h searches) searchJobs(c *call.Call) (call.JSON[api.FoundJobs], error) {
	given := c.Parameters()
	asked, err := h.filters.readSearch(given, "order", "limit", "cursor")
	if err != nil {
		return nil, err
	}

	build := func() (_ api.FoundJobs, good time.Duration, _ error) {
		began := time.Now()
		jobs, progress, err := h.searcher.Search(c.Ctx, asked.Query, asked.from, int(asked.limit))
		doc := api.FoundJobs{Jobs: lists.Map(jobs, foundJob), SearchProgress: searchProgress(progress)}
		doc.DeadLettersLeftOut = progress.DeadLetters
		if err == nil && (progress.Next == nil || len(jobs) == int(asked.limit)) {
			doc.Reach, err = h.reach(c.Ctx, &asked.Query)
		}
		if progress.Queues > fewQueues {
			good = min(max(time.Since(began)*goodPerCost, call.FreshFor), goodAtMost)
		}
		return doc, good, call.Refused(searched(asked.Queue), err)
	}

	// Whoever looks for an id may just have pushed that job.
	if asked.from != nil || asked.ID.Seq != 0 || asked.Queue != "" || asked.limit > defaultFound {
		doc, _, err := build()
		return call.Encode(doc, err)
	}
	return call.Show(c, h.views, call.View{Search: given.Encode(), Version: h.views.Changes()}, build)
}

func (h searches) countJobs(c *call.Call) (api.CountedJobs, error) {
	asked, err := h.filters.readSelection(c.Parameters(), "cursor", "contents")
	if err != nil {
		return api.CountedJobs{}, err
	}

	doc := api.CountedJobs{Period: periodOf(&asked.Filter)}
	var progress search.Progress
	if asked.contents {
		var found search.Contents
		found, progress, err = h.searcher.Contents(c.Ctx, asked.Query, asked.from)
		doc.Count, doc.Contents = found.Count, api.ContentsOf(&found, mostShares)
	} else {
		doc.Count, progress, err = h.searcher.Count(c.Ctx, asked.Query, asked.from)
	}

	doc.LeftOut = progress.LeftOut
	doc.SearchProgress, doc.Until = searchProgress(progress), progress.Until.String()
	return doc, call.Refused(searched(asked.Queue), err)
}

func (h searches) jobReasons(c *call.Call) (api.JobReasons, error) {
	asked, err := h.filters.readSearch(c.Parameters())
	if err != nil {
		return api.JobReasons{}, err
	}
	if len(asked.States) > 0 && asked.States[0] != queue.IsFailed {
		return api.JobReasons{}, call.BadRequest("state must be failed: only failed jobs are grouped by reason")
	}

	r, err := h.searcher.Reasons(c.Ctx, asked.Query)
	doc := api.JobReasons{Reasons: []api.JobReason{}, Other: r.Other, At: r.At.UTC(), Complete: r.Complete}
	for _, g := range r.Groups {
		oldest, newest := time.UnixMilli(g.Oldest).UTC(), time.UnixMilli(g.Newest).UTC()
		doc.Reasons = append(doc.Reasons, api.JobReason{
			Key: g.Key, Reason: g.Line, Count: g.Count, OldestAt: oldest, NewestAt: newest, Label: g.Label,
		})
	}
	return doc, call.Refused(searched(asked.Queue), err)
}

func searchProgress(p search.Progress) api.SearchProgress {
	doc := api.SearchProgress{Scanned: p.Scanned, Total: p.Total}
	if p.Next != nil {
		doc.NextCursor = new(p.Next.String())
	}
	return doc
}

func foundJob(f search.Found) api.FoundJob {
	j := queuejson.OfJob(f.Job, f.Queue)
	doc := api.FoundJob{
		ID: j.ID, Queue: j.Queue, State: j.State, Name: f.Name(), Tags: j.Tags, Priority: j.Priority,
		Payload: j.Payload, PayloadBytes: j.PayloadBytes,
		PushedAt: j.PushedAt, DueAt: j.DueAt, ReservedAt: j.ReservedAt, EndedAt: j.EndedAt,
		Attempts: j.Attempts, MaxAttempts: f.MaxAttempts, Reason: reason.Line(j.Reason), Stopping: j.Stopping,
		Group: j.Group, WaitsFor: j.WaitsFor, Stopped: j.Stopped, OriginalID: j.OriginalID,
		StepCount: j.StepCount, Awaits: j.Awaits, Worker: j.Worker, UncountedAttempts: j.UncountedAttempts,
		DeadLetter: j.DeadLetter, Progress: j.Progress, Children: j.Children, Parent: j.Parent,
		Predecessor: j.Predecessor, Version: j.Version,
	}

	if f.State == queue.IsReady {
		doc.ReadyAt = queuejson.Moment(f.ReadySince())
	}
	for _, a := range f.History {
		doc.LastAttempt = &api.LastAttempt{
			StartedAt: time.UnixMilli(a.StartedAt).UTC(), EndedAt: time.UnixMilli(a.EndedAt).UTC(),
			Outcome: a.Outcome.String(),
		}
	}
	return doc
}

func periodOf(f *queue.Filter) api.Period {
	return api.Period{Since: queuejson.Moment(f.Since), Before: queuejson.Moment(f.Before)}
}

// searched names a queue, or all, in an error.
func searched(name string) string {
	if name == "" {
		return "the jobs"
	}
	return "queue " + name
}
