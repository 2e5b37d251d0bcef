package admin

import (
	"cmp"

	"pogod/queue"
	"pogod/queue/queuejson"
)

// ListedJob is a job with all its details.
type ListedJob = queuejson.JobStatus

// JobPage is a page of the jobs in one state. Ready jobs are in the order of delivery, delayed jobs
// by due time, reserved jobs the oldest first, and the others the newest first.
type JobPage struct {
	Queue      string      `json:"queue"`
	State      string      `json:"state"`
	Jobs       []ListedJob `json:"jobs"`
	NextCursor *string     `json:"next_cursor"` // of the next page; null: there is none
}

// Retry is the filter in the body of a retry of many jobs. An empty one matches all.
type Retry struct {
	Name   string  `json:"name,omitempty"`   // the job's name
	Tag    string  `json:"tag,omitempty"`    // one of the job's tags
	Group  string  `json:"group,omitempty"`  // the job's group
	Text   string  `json:"text,omitempty"`   // an exact part of its payload
	Error  string  `json:"error,omitempty"`  // an exact part of its reason
	Before float64 `json:"before,omitempty"` // the least seconds since it failed, to the millisecond
}

func (s *Server) jobs(c *call) (any, error) {
	limit, state, after := uint64(defaultPage), queue.IsReady, queue.Position{}
	var f queue.Filter
	err := cmp.Or(s.readFilter(c, &f, "state", "limit", "cursor"), c.readLimit(&limit), c.readState(&state),
		readOnce(c, "cursor", aCursor, &after, queue.ParsePosition))
	if err != nil {
		return nil, err
	}

	jobs, next, err := s.service.List(c.ctx, c.name, selection(state, f), after, int(limit))
	if err != nil {
		return nil, refused(c.subject, err)
	}

	page := JobPage{Queue: c.name, State: state.String(), Jobs: make([]ListedJob, 0, len(jobs))}
	for _, j := range jobs {
		page.Jobs = append(page.Jobs, queuejson.OfJob(j, c.name))
	}
	if next != (queue.Position{}) {
		page.NextCursor = new(next.String())
	}
	return page, nil
}

// count says how many jobs clear would delete with the same query.
func (s *Server) count(c *call) (any, error) {
	which, err := s.readSelections(c)
	if err != nil {
		return nil, err
	}

	doc := Removed{Queue: c.name}
	for _, w := range which {
		n, err := s.service.Count(c.ctx, c.name, w)
		if err != nil {
			return nil, refused(c.subject, err)
		}
		doc.Count += n
	}
	return doc, nil
}

func (s *Server) clear(c *call) (any, error) {
	which, err := s.readSelections(c)
	if err != nil {
		return nil, err
	}

	var n uint64
	if c.http.QueryArgs().Len() == 0 {
		n, err = s.service.Clear(c.ctx, c.name)
	} else {
		n, err = s.service.DeleteThose(c.ctx, c.name, which...)
	}
	return c.removed(n, "jobs were deleted", err)
}

func (s *Server) deleteJob(c *call) (any, error) {
	running, err := s.service.Delete(c.ctx, c.name, c.id)
	return Removed{c.name, 1, running}, s.trailAPI().refusedChange(c, err)
}

func (s *Server) retryAll(c *call) (any, error) {
	if c.http.QueryArgs().Len() > 0 {
		return nil, badRequest("a retry takes its filter in the body, not in the query")
	}
	filter, err := s.readRetry(c.body)
	if err != nil {
		return nil, err
	}
	if filter != (queue.Filter{}) {
		c.record("filter", string(c.body))
	}

	n, err := s.service.RetryAll(c.ctx, c.name, filter)
	return c.removed(n, "failed jobs were retried", err)
}
