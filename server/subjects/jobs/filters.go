package jobs

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"pogod/queue"
	"pogod/queue/reason"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/call"
	"pogod/server/history"
)

// filters reads the filter of every route that selects jobs. A filter that is misspelt, empty, repeated or misplaced is
// refused. Ignoring it would select more jobs, even for a request that deletes them.
type filters struct {
	history *history.History // knows when the node has reloaded
	remote  Deployments
}

// readFilter reads a filter for the jobs of one queue. The query may also have the parameters in others.
func (h filters) readFilter(c *call.Call, f *queue.Filter, others ...string) (err error) {
	if args := c.HTTP.QueryArgs(); args.Len() > 0 {
		c.Record("filter", args.String())
	}

	given := c.Parameters()
	for _, name := range others {
		given.Del(name) // their readers say what they allow
	}
	if err := call.CheckParameters(given, slices.Concat(api.JobFilters, others)); err != nil {
		return err
	}
	*f, err = h.filterOf(given)
	return err
}

// readSelections reads a filter and a state. Without a state it selects the waiting jobs. Delayed
// jobs come first, so that a job that becomes due meanwhile is not missed.
func (h filters) readSelections(c *call.Call) ([]search.Selection, error) {
	var f queue.Filter
	var state queue.JobState
	err := cmp.Or(h.readFilter(c, &f, "state"), readState(c, &state))
	if c.HTTP.QueryArgs().Has("state") {
		return []search.Selection{selection(state, f)}, err
	}
	return []search.Selection{selection(queue.IsDelayed, f), selection(queue.IsReady, f)}, err
}

func selection(state queue.JobState, f queue.Filter) search.Selection {
	return search.Selection{State: state, Filter: f, Now: time.Now()}
}

// readRetry reads the body of a retry of many jobs.
func (h filters) readRetry(body []byte) (f queue.Filter, err error) {
	form := "the body must be empty or an object with any of the members " + strings.Join(api.JobFilters, ", ")
	if len(body) == 0 {
		return f, nil
	}
	members, ok := membersOf(body)
	if !ok {
		return f, call.BadRequest("%s", form)
	}

	given := url.Values{}
	for _, m := range members {
		var text string
		isText := json.Unmarshal(m.value, &text) == nil && text != ""
		switch {
		case !slices.Contains(api.JobFilters, m.name):
			return f, call.BadRequest("unknown member %.40q: %s", m.name, form)
		case m.name == "before":
			text = cmp.Or(text, string(m.value)) // a number
		case !isText:
			return f, call.BadRequest("%s must be a string that is not empty", m.name)
		}
		given.Add(m.name, text)
	}

	if err := call.CheckParameters(given, api.JobFilters); err != nil {
		return f, err
	}
	return h.filterOf(given)
}

// filterOf reads the api.JobFilters of parameters that have passed checkParameters.
func (h filters) filterOf(given url.Values) (f queue.Filter, err error) {
	for name, field := range map[string]*string{
		"name": &f.Name, "name_contains": &f.NamePart, "tag": &f.Tag, "group": &f.InGroup,
		"text": &f.Text, "error": &f.Reason, "reason": &f.ReasonKey,
	} {
		*field = given.Get(name)
	}
	if given.Has("reason") && !reason.IsKey(f.ReasonKey) {
		return f, call.BadRequest("reason must be a key from a list of reasons: to search in their texts, use error")
	}

	if given.Has("since") {
		f.Since, err = h.readInstant(given.Get("since"))
		if errors.Is(err, errRemoteReload) {
			return f, call.BadRequest("since %v", err)
		} else if err != nil {
			return f, call.BadRequest("since must be %s: it %v", call.APastTime, err)
		}
	}
	if given.Has("before") {
		if err := h.readUpperBound(given.Get("before"), &f); err != nil {
			return f, call.BadRequest("%v", err)
		}
	}
	return f, nil
}

// rawMember is a member of a JSON object.
type rawMember struct {
	name  string
	value json.RawMessage
}

// membersOf reads a JSON object. Unlike a map, it keeps a member that is given twice.
func membersOf(body []byte) (all []rawMember, ok bool) {
	d := json.NewDecoder(bytes.NewReader(body))
	if first, _ := d.Token(); first != json.Delim('{') || !json.Valid(body) {
		return nil, false
	}

	for d.More() { // the body is valid, so nothing fails
		var m rawMember
		name, _ := d.Token()
		m.name, _ = name.(string)
		_ = d.Decode(&m.value)
		all = append(all, m)
	}
	return all, true
}

func readState(c *call.Call, to *queue.JobState) error {
	parse := func(text string) (queue.JobState, bool) { return queue.ParseJobState(strings.ToLower(text)) }
	return call.ReadOnce(c, "state", "ready, delayed, reserved, failed or completed", to, parse)
}
