package admin

import (
	"context"

	"github.com/valyala/fasthttp"

	"pogod/queue"
)

// ListedJob is a job with all that is known of it.
type ListedJob = queue.JobStatus

// JobPage is a page of the jobs of one state: of ready ones the next first,
// of delayed ones the first due, of reserved ones the oldest, of the others the newest.
type JobPage struct {
	Queue      string      `json:"queue"`
	State      string      `json:"state"`
	Jobs       []ListedJob `json:"jobs"`
	NextCursor *string     `json:"next_cursor"` // of the next page; null: there is none
}

// Paused is the answer to a pause and to a resumption.
type Paused struct {
	Queue  string `json:"queue"`
	Paused bool   `json:"paused"`
}

// Retry is the body of a retry of many jobs; empty: of all.
type Retry struct {
	Tag    string  `json:"tag,omitempty"`    // one of the job's tags
	Text   string  `json:"text,omitempty"`   // a part of its payload, as it is written
	Error  string  `json:"error,omitempty"`  // a part of the job's reason, as it is written
	Before float64 `json:"before,omitempty"` // seconds since it failed, at least, to the millisecond
}

func (s *Server) jobs(ctx *fasthttp.RequestCtx, name string) {
	limit, state, after := uint64(pageOf), queue.IsReady, queue.Position{}
	var f queue.Filter
	if !readFilter(ctx, &f, "state", "limit", "cursor") ||
		!limited(ctx, &limit) || !readState(ctx, &state) || !position(ctx, &after) {
		return
	}

	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()
	jobs, next, err := s.queues.List(bounded, name, selection(state, f), after, int(limit))
	if err != nil {
		refuse(ctx, "queue "+name, err)
		return
	}

	page := JobPage{Queue: name, State: state.String(), Jobs: make([]ListedJob, 0, len(jobs))}
	for _, j := range jobs {
		page.Jobs = append(page.Jobs, j.Status(name))
	}
	if next != (queue.Position{}) {
		page.NextCursor = new(next.String())
	}
	write(ctx, page)
}

func (s *Server) job(ctx *fasthttp.RequestCtx, name, id string) {
	bounded, cancel := context.WithTimeout(s.ctx, statusTimeout)
	defer cancel()
	j, err := s.queues.Job(bounded, name, id)
	if err != nil {
		refuse(ctx, "queue "+name+", job "+id, err)
		return
	}
	write(ctx, j.Status(name))
}

// count says how many jobs clear would delete with the same query.
func (s *Server) count(ctx *fasthttp.RequestCtx, name string) {
	which, ok := readSelections(ctx)
	if !ok {
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()

	doc := Removed{Queue: name}
	for _, w := range which {
		n, err := s.queues.Count(bounded, name, w)
		if err != nil {
			refuse(ctx, "queue "+name, err)
			return
		}
		doc.Count += n
	}
	write(ctx, doc)
}

// position reads where the page before ended, as number does.
func position(ctx *fasthttp.RequestCtx, after *queue.Position) bool {
	values := ctx.QueryArgs().PeekMulti("cursor")
	if len(values) == 0 {
		return true
	}
	at, ok := queue.ParsePosition(string(values[0]))
	if !ok || len(values) > 1 {
		problem(ctx, fasthttp.StatusBadRequest, "cursor is the next_cursor of a page, which is null behind the last one, and stands once", nil)
		return false
	}
	*after = at
	return true
}

func (s *Server) pause(ctx *fasthttp.RequestCtx, name string) {
	s.setPaused(ctx, name, true, s.queues.Pause)
}

func (s *Server) resume(ctx *fasthttp.RequestCtx, name string) {
	s.setPaused(ctx, name, false, s.queues.Resume)
}

func (s *Server) setPaused(ctx *fasthttp.RequestCtx, name string, paused bool, do func(context.Context, string) error) {
	if !permitted(ctx) {
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()
	if err := do(bounded, name); err != nil {
		refuse(ctx, "queue "+name, err)
		return
	}
	write(ctx, Paused{name, paused})
}

func (s *Server) clear(ctx *fasthttp.RequestCtx, name string) {
	if !permitted(ctx) {
		return
	}
	which, ok := readSelections(ctx)
	if !ok {
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()

	var n uint64
	var err error
	if ctx.QueryArgs().Len() == 0 {
		n, err = s.queues.Clear(bounded, name)
	} else {
		n, err = s.queues.DeleteThose(bounded, name, which...)
	}
	removed(ctx, name, n, "jobs were deleted", err)
}

func (s *Server) deleteJob(ctx *fasthttp.RequestCtx, name, id string) {
	if !permitted(ctx) {
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()
	running, err := s.queues.Delete(bounded, name, id)
	if err != nil {
		refuse(ctx, "queue "+name+", job "+id, err)
		return
	}
	write(ctx, Removed{name, 1, running})
}

func (s *Server) retryAll(ctx *fasthttp.RequestCtx, name string) {
	if status, why := foreign(&ctx.Request.Header); status != 0 {
		problem(ctx, status, why, nil)
		return
	}
	if ctx.QueryArgs().Len() > 0 {
		problem(ctx, fasthttp.StatusBadRequest, "a retry takes its filter in the body, not in the query", nil)
		return
	}
	filter, err := readRetry(ctx.PostBody())
	if err != nil {
		problem(ctx, fasthttp.StatusBadRequest, err.Error(), nil)
		return
	}
	bounded, cancel := context.WithTimeout(s.ctx, changeTimeout)
	defer cancel()
	n, err := s.queues.RetryAll(bounded, name, filter)
	removed(ctx, name, n, "failed jobs were retried", err)
}
