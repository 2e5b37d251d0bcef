package admin

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/search"
)

// ChangedJobs is the answer of one request of a change of many jobs.
type ChangedJobs struct {
	Count   uint64 `json:"count"`   // of this request alone
	Skipped uint64 `json:"skipped"` // they had left their state, or another job has their unique key
	SearchProgress
	Until string `json:"until"` // later jobs stay
	Period
}

// jobChange is a change of many jobs.
type jobChange struct {
	action  search.Action
	done    string           // as in "3 jobs were retried"
	states  []queue.JobState // that it applies to; nil: all
	options []string         // members of its body that are no filters
}

var (
	retryJobs  = jobChange{search.RetryJobs, "retried", []queue.JobState{queue.IsFailed}, []string{fromStart}}
	deleteJobs = jobChange{search.DeleteJobs, "deleted", nil, nil}
	runJobs    = jobChange{search.RunJobs, "made ready", []queue.JobState{queue.IsDelayed}, nil}
)

// changeJobs returns the handler of a change.
func (s *Server) changeJobs(how jobChange) handler {
	return func(c *call) (any, error) {
		asked, err := s.readChange(c, how)
		if err != nil {
			return nil, err
		}

		action := how.action
		if asked.fromStart {
			c.record(fromStart, true)
			action = search.RestartJobs
		}

		n, progress, err := s.service.ChangeJobs(c.ctx, action, asked.Query, asked.from)
		c.record("count", n.Count, "skipped", n.Skipped)
		switch {
		case err == nil:
			until := progress.Until.String()
			return ChangedJobs{n.Count, n.Skipped, searchProgress(progress), until, periodOf(&asked.Filter)}, nil
		case progress.Until == queue.Mark{}: // it has not come to a change
			return nil, refused(searched(asked.Queue), err)
		}

		p := refusal(fmt.Sprintf("after %d jobs were %s", n.Count, how.done), err)
		p.more["count"], p.more["skipped"], p.more["until"] = n.Count, n.Skipped, progress.Until.String()
		return nil, p
	}
}

// readChange reads the body of a change, and notes its filter for the log.
func (s *Server) readChange(c *call, how jobChange) (asked searchRequest, err error) {
	if c.http.QueryArgs().Len() > 0 {
		return asked, badRequest("this request takes its filter in the body, not in the query")
	}
	given, err := c.members()
	if err != nil {
		return asked, err
	}
	asked, err = s.readSearch(given, append([]string{"until", "cursor"}, how.options...)...)
	if err := cmp.Or(err, checkPinned(given)); err != nil {
		return asked, err
	}

	switch {
	case len(asked.States) == 0:
		return asked, badRequest("state is required: say which jobs are to be %s", how.done)
	case how.states != nil && !slices.Contains(how.states, asked.States[0]):
		return asked, badRequest("state must be %s: other jobs cannot be %s", how.states[0], how.done)
	case asked.until == nil:
	case asked.from == nil:
		asked.from = &search.Cursor{State: asked.States[0], Until: *asked.until}
	case asked.from.Until != *asked.until:
		return asked, badRequest("cursor must be the next_cursor of this change, with the same until")
	}

	given.Del("until")
	given.Del("cursor")
	given.Del(fromStart)
	c.record("filter", given.Encode())
	return asked, nil
}

// runJob makes one delayed job ready. It may be asked for again: a job that is ready already is no error.
func (s *Server) runJob(c *call) (any, error) {
	id, _ := command.ParseJobID(c.id) // an invalid id matches no job
	n, err := s.service.RunNow(c.ctx, c.name, []command.JobID{id})
	if err != nil || n > 0 {
		return Pushed{Queue: c.name, ID: c.id}, refused(c.subject, err)
	}

	j, err := s.service.Job(c.ctx, c.name, c.id)
	switch {
	case err != nil:
		return nil, refused(c.subject, err)
	case j.State != queue.IsReady:
		return nil, fail(fasthttp.StatusConflict, "%s: it is %s, and only a delayed job can be run early",
			c.subject, j.State)
	}
	return Pushed{Queue: c.name, ID: c.id}, nil
}
