package admin

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"pogod/internal/typed"
	"pogod/queue"
	"pogod/queue/search"
)

// The parameters of a query. Each reader leaves its target as it is if the parameter is absent.

func (c *call) query(name string) string { return string(c.http.QueryArgs().Peek(name)) }

// readOnce reads a parameter that may appear only once. allowed describes its values for the error.
func readOnce[T any](c *call, name, allowed string, to *T, parse func(string) (T, bool)) error {
	values := c.http.QueryArgs().PeekMulti(name)
	if len(values) == 0 {
		return nil
	}

	value, ok := parse(string(values[0]))
	if !ok || len(values) > 1 {
		return badArgument(fmt.Errorf("%s must be %s, and be given only once", name, allowed))
	}
	*to = value
	return nil
}

func (c *call) readBool(name string, to *bool) error {
	parse := func(text string) (value, ok bool) {
		value, err := typed.Bool(text)
		return value, err == nil
	}
	if err := readOnce(c, name, "1 or 0 (or true or false)", to, parse); err != nil {
		return badRequest("%v: as in ?%s=1", err, name)
	}
	return nil
}

// upTo parses a number from 1 to most.
func upTo(most uint64) func(string) (uint64, bool) {
	return func(text string) (uint64, bool) {
		n, err := strconv.ParseUint(text, 10, 64)
		return n, err == nil && n > 0 && n <= most && strconv.FormatUint(n, 10) == text
	}
}

func (c *call) readLimit(to *uint64) error {
	return readOnce(c, "limit", fmt.Sprintf("a number from 1 to %d", maxPage), to, upTo(maxPage))
}

func (c *call) readState(to *queue.JobState) error {
	parse := func(text string) (queue.JobState, bool) { return queue.ParseJobState(strings.ToLower(text)) }
	return readOnce(c, "state", "ready, delayed, reserved, failed or completed", to, parse)
}

const aCursor = "the next_cursor of a page, which is null on the last page"

// readBefore reads "before", the minimum age of jobs: seconds, a duration, or a past time, by default in UTC.
func readBefore(text string) (time.Duration, error) {
	const form = "before must be a number of seconds from 0 to %d (ten years), a duration such as 7d, or a past time"

	seconds, err := strconv.ParseFloat(text, 64)
	if err != nil {
		age, err := ageOf(text)
		if err != nil {
			return 0, fmt.Errorf(form+": if not seconds, it %w", maxDelay, err)
		}
		seconds = age.Seconds()
	}

	if !(seconds >= 0 && seconds <= maxDelay) {
		return 0, fmt.Errorf(form+": the minimum age of jobs", maxDelay)
	}
	return time.Duration(math.Round(seconds*1000)) * time.Millisecond, nil
}

func ageOf(text string) (time.Duration, error) {
	if !typed.LooksLikeTime(text) {
		return typed.Duration(text)
	}
	at, err := typed.Time(text)
	return time.Since(at.In(time.UTC)), err
}

// readFilter reads a filter for the jobs of one queue. The query may also have the parameters in others.
func (s *Server) readFilter(c *call, f *queue.Filter, others ...string) (err error) {
	if args := c.http.QueryArgs(); args.Len() > 0 {
		c.record("filter", args.String())
	}

	given := c.parameters()
	for _, name := range others {
		given.Del(name) // their readers say what they allow
	}
	if err := checkParameters(given, slices.Concat(jobFilters, others)); err != nil {
		return err
	}
	*f, err = s.filterOf(given)
	return err
}

func selection(state queue.JobState, f queue.Filter) search.Selection {
	return search.Selection{State: state, Filter: f, Now: time.Now()}
}

// readSelections reads a filter and a state. Without a state it selects the waiting jobs. Delayed
// jobs come first, so that a job that becomes due meanwhile is not missed.
func (s *Server) readSelections(c *call) ([]search.Selection, error) {
	var f queue.Filter
	var state queue.JobState
	err := cmp.Or(s.readFilter(c, &f, "state"), c.readState(&state))
	if c.http.QueryArgs().Has("state") {
		return []search.Selection{selection(state, f)}, err
	}
	return []search.Selection{selection(queue.IsDelayed, f), selection(queue.IsReady, f)}, err
}

// readRetry reads the body of a retry of many jobs.
func (s *Server) readRetry(body []byte) (f queue.Filter, err error) {
	form := "the body must be empty or an object with any of the members " + strings.Join(jobFilters, ", ")
	if len(body) == 0 {
		return f, nil
	}
	members, ok := membersOf(body)
	if !ok {
		return f, badRequest("%s", form)
	}

	given := url.Values{}
	for _, m := range members {
		var text string
		isText := json.Unmarshal(m.value, &text) == nil && text != ""
		switch {
		case isFormerNoFilter(m.name, m.value):
			continue
		case !slices.Contains(jobFilters, m.name):
			return f, badRequest("unknown member %.40q: %s", m.name, form)
		case m.name == "before":
			text = cmp.Or(text, string(m.value)) // a number
		case !isText:
			return f, badRequest("%s must be a string that is not empty", m.name)
		}
		given.Add(m.name, text)
	}

	if err := checkParameters(given, jobFilters); err != nil {
		return f, err
	}
	return s.filterOf(given)
}
