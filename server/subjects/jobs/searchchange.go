package jobs

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"

	"pogod/queue"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/call"
)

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
	runJobs    = jobChange{search.RunJobs, "made ready", []queue.JobState{queue.IsDelayed}, []string{api.TimeOutWaits}}
)

// changing returns the handler of a change.
func (h searches) changing(op api.Operation[api.JobChange, api.ChangedJobs], how jobChange) call.Handler {
	return call.WithReader(op,
		func(c *call.Call) (searchRequest, error) { return h.readChange(c, how) },
		func(c *call.Call, asked searchRequest) (api.ChangedJobs, error) { return h.change(c, how, asked) })
}

func (h searches) change(c *call.Call, how jobChange, asked searchRequest) (api.ChangedJobs, error) {
	action := how.action
	if asked.fromStart {
		c.Record(fromStart, true)
		action = search.RestartJobs
	}
	if asked.timeOutWaits {
		c.Record(api.TimeOutWaits, true)
		action = search.TimeOutJobs
	}

	n, progress, err := h.searcher.Change(c.Ctx, action, asked.Query, asked.from)
	c.Record("count", n.Count, "skipped", n.Skipped)
	doc := api.ChangedJobs{
		Count: n.Count, Skipped: n.Skipped, LeftOut: progress.LeftOut, SearchProgress: searchProgress(progress),
		Until: progress.Until.String(), Period: periodOf(&asked.Filter),
	}
	hasBegun := progress.Until != queue.Mark{}
	if err == nil || !hasBegun {
		return doc, call.Refused(searched(asked.Queue), err)
	}

	p := call.Refusal(fmt.Sprintf("after %d jobs were %s", n.Count, how.done), err)
	p.Count, p.Skipped = &n.Count, &n.Skipped
	p.Until = doc.Until
	return doc, p
}

// readChange reads the body of a change, and notes its filter for the log.
func (h searches) readChange(c *call.Call, how jobChange) (asked searchRequest, err error) {
	if c.HTTP.QueryArgs().Len() > 0 {
		return asked, call.BadRequest("this request takes its filter in the body, not in the query")
	}
	given, err := bodyAsParameters(c)
	if err != nil {
		return asked, err
	}
	asked, err = h.filters.readSelection(given, append([]string{"until", "cursor"}, how.options...)...)
	if err != nil {
		return asked, err
	}

	switch {
	case len(asked.States) == 0:
		return asked, call.BadRequest("state is required: say which jobs are to be %s", how.done)
	case how.states != nil && !slices.Contains(how.states, asked.States[0]):
		return asked, call.BadRequest("state must be %s: other jobs cannot be %s", how.states[0], how.done)
	case asked.until == nil:
	case asked.from == nil:
		asked.from = &search.Cursor{State: asked.States[0], Until: *asked.until}
	case asked.from.Until != *asked.until:
		return asked, call.BadRequest("cursor must be the next_cursor of this change, with the same until")
	}

	given.Del("until")
	given.Del("cursor")
	given.Del(fromStart)
	given.Del(api.TimeOutWaits)
	c.Record("filter", given.Encode())
	return asked, nil
}

// changeFlags are the members of a change that may also be booleans.
var changeFlags = []string{"unnamed", fromStart, api.TimeOutWaits, api.Wide, api.DeadLetter, api.AwaitsSignal}

// bodyAsParameters returns the body of a call, an object of strings, as parameters.
func bodyAsParameters(c *call.Call) (url.Values, error) {
	const form = `the body must be an object of strings, such as {"state":"failed","queue":"mail"}`
	members, ok := membersOf(c.Body)
	if !ok {
		return nil, call.BadRequest(form)
	}

	all := url.Values{}
	for _, m := range members {
		var text string
		switch raw := string(m.value); {
		case m.name == "cursor" && raw == "null": // a loop may begin with the null that ends it
			continue
		case slices.Contains(changeFlags, m.name) && (raw == "true" || raw == "false"):
			text = raw
		case raw == "null" || json.Unmarshal(m.value, &text) != nil:
			return nil, call.BadRequest("%.40q is no string: %s", m.name, form)
		}
		all.Add(m.name, text)
	}
	return all, nil
}
