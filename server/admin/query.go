package admin

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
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

// textOf returns the text field of a filter that has this name, or nil.
func textOf(f *queue.Filter, name string) *string {
	return map[string]*string{
		"name": &f.Name, "tag": &f.Tag, "group": &f.InGroup, "text": &f.Text, "error": &f.Reason,
	}[name]
}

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

// readFilter reads a filter for jobs. The query may also have the parameters in others. A misspelt or empty
// filter is refused, because ignoring it would select all jobs, even for a request that deletes them.
func (c *call) readFilter(f *queue.Filter, others ...string) error {
	args := c.http.QueryArgs()
	if args.Len() > 0 {
		c.record("filter", args.String())
	}

	for key, value := range args.All() {
		var err error
		switch name := string(key); {
		case slices.Contains(others, name):
		case name != "before" && textOf(f, name) == nil:
			known := append([]string{"name", "tag", "group", "text", "error", "before"}, others...)
			err = fmt.Errorf("unknown parameter %.40q: the parameters are %s", name, strings.Join(known, ", "))
		case len(value) == 0 || len(args.PeekMulti(name)) > 1:
			err = fmt.Errorf("%s must not be empty, and must be given only once", name)
		case name == "before":
			f.Age, err = readBefore(string(value))
		default:
			*textOf(f, name) = string(value)
		}

		if err != nil {
			return badRequest("%v", err)
		}
	}
	return nil
}

func selection(state queue.JobState, f queue.Filter) search.Selection {
	return search.Selection{State: state, Filter: f, Now: time.Now()}
}

// readSelections reads a filter and a state. Without a state it selects the waiting jobs. Delayed
// jobs come first, so that a job that becomes due meanwhile is not missed.
func (c *call) readSelections() ([]search.Selection, error) {
	var f queue.Filter
	var state queue.JobState
	err := cmp.Or(c.readFilter(&f, "state"), c.readState(&state))
	if c.http.QueryArgs().Has("state") {
		return []search.Selection{selection(state, f)}, err
	}
	return []search.Selection{selection(queue.IsDelayed, f), selection(queue.IsReady, f)}, err
}

// readRetry reads the body of a retry of many jobs.
func readRetry(body []byte) (f queue.Filter, err error) {
	const form = `the body must be empty or an object {"name":"...","tag":"...","group":"...","text":"...",` +
		`"error":"...","before":seconds}, where each member is optional`
	var parts map[string]json.RawMessage
	if len(body) > 0 && (json.Unmarshal(body, &parts) != nil || parts == nil) {
		return f, errors.New(form)
	}

	for key, raw := range parts {
		switch text := textOf(&f, key); {
		case key == "before":
			var quoted string
			_ = json.Unmarshal(raw, &quoted) // a number leaves it empty
			if f.Age, err = readBefore(cmp.Or(quoted, string(raw))); err != nil {
				return f, err
			}
		case isFormerNoFilter(key, raw):
		case text == nil:
			return f, fmt.Errorf("unknown member %q: %s", key, form)
		case json.Unmarshal(raw, text) != nil || *text == "":
			return f, fmt.Errorf("%s must be a string that is not empty", key)
		}
	}
	return f, nil
}
