package jobs

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

func (h *jobs) listChildren(c *call.Call) (api.ChildPage, error) {
	asked, err := readChildQuery(c)
	if err != nil {
		return api.ChildPage{}, err
	}
	f, all, err := h.readFamily(c, asked.step)
	if err != nil {
		return api.ChildPage{}, err
	}

	page := api.ChildPage{Queue: c.Name, Counts: *queuejson.OfFamily(f), Children: []api.ListedChild{}}
	for _, child := range queuejson.OfChildren(asked.choose(all)) {
		if !asked.withResults {
			child.Result = ""
		}
		listed, err := h.withJob(c.Ctx, child)
		if err != nil {
			return api.ChildPage{}, call.Refused(c.Subject, err)
		}
		page.Children = append(page.Children, listed)
	}
	return page, nil
}

// withJob adds the state and the times of a child's job, unless that is gone.
func (h *jobs) withJob(ctx context.Context, child queuejson.ChildStatus) (api.ListedChild, error) {
	j, err := h.Client.Job(ctx, child.Queue, child.ID)
	switch {
	case call.IsAny(err, queue.ErrNoJob, queue.ErrUnknownQueue):
		return api.ListedChild{ChildStatus: child}, nil
	case err != nil:
		return api.ListedChild{}, err
	}

	started := j.ReservedAt
	if len(j.History) > 0 {
		started = j.History[0].StartedAt
	}
	return api.ListedChild{
		ChildStatus: child, JobState: j.State.String(),
		StartedAt: queuejson.Moment(started), EndedAt: queuejson.Moment(j.EndedAt),
	}, nil
}

func (h *jobs) retryChildren(c *call.Call, asked api.ChildrenRetry) (api.Removed, error) {
	f, all, err := h.readFamily(c, asked.Name)
	if err != nil {
		return api.Removed{}, err
	}
	if f.Closed {
		return api.Removed{}, call.Fail(fasthttp.StatusConflict,
			"%s: it no longer waits for these children: if it has failed, its own retry runs them again", c.Subject)
	}

	n, err := h.retryFailedChildren(c.Ctx, all)
	return removed(c, n, "failed children were retried", err)
}

// retryFailedChildren returns the first error. A queue that is full does not hold up the others.
func (h *jobs) retryFailedChildren(ctx context.Context, all []queue.Child) (retried uint64, first error) {
	byQueue := map[string][]command.JobID{}
	for _, child := range all {
		if child.State == queue.ChildFailed {
			byQueue[child.Queue] = append(byQueue[child.Queue], child.Job)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(byQueue)) {
		n, _, err := h.Client.RetryThese(ctx, name, byQueue[name])
		retried += n
		if !errors.Is(err, queue.ErrUnknownQueue) { // its jobs went with it
			first = cmp.Or(first, err)
		}
	}
	return retried, first
}

func (h *jobs) readFamily(c *call.Call, step string) (*queue.Family, []queue.Child, error) {
	if step == "" {
		return nil, nil, call.BadRequest("name must be the name of a step")
	}

	f, all, err := h.Parents.Children(c.Ctx, c.Name, c.ID, step)
	if errors.Is(err, queue.ErrNoChildren) { // only for a worker is that a conflict
		return nil, nil, call.Fail(fasthttp.StatusNotFound, "%s: %v", c.Subject, err)
	}
	return f, all, call.Refused(c.Subject, err)
}

// childQuery is the query of api.ListChildren.
type childQuery struct {
	step          string
	states        []queue.ChildState // in the order of the list
	offset, limit uint64
	withResults   bool
}

var worstFirst = []queue.ChildState{queue.ChildFailed, queue.ChildCancelled, queue.ChildOpen, queue.ChildCompleted}

func readChildQuery(c *call.Call) (childQuery, error) {
	parseState := func(text string) ([]queue.ChildState, bool) {
		named := slices.DeleteFunc(slices.Clone(worstFirst), func(s queue.ChildState) bool { return s.String() != text })
		return named, len(named) > 0
	}

	q := childQuery{states: worstFirst, limit: call.MaxPage}
	err := cmp.Or(c.ReadText("name", &q.step), call.ReadLimit(c, &q.limit), c.ReadBool("results", &q.withResults),
		call.ReadOnce(c, "state", "failed, cancelled, open or completed", &q.states, parseState),
		call.ReadOffset(c, &q.offset),
		call.CheckParameters(c.Parameters(), []string{"name", "state", "limit", "offset", "results"}))
	return q, err
}

func (q childQuery) choose(all []queue.Child) (chosen []queue.Child) {
	for _, state := range q.states {
		for _, child := range all {
			if child.State == state {
				chosen = append(chosen, child)
			}
		}
	}
	chosen = chosen[min(q.offset, uint64(len(chosen))):]
	return chosen[:min(q.limit, uint64(len(chosen)))]
}
