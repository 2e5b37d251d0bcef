package admin

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/queue"
)

// Which jobs a request means. A filter that is misspelt or empty is refused: left out, it would
// mean all jobs, also to a request that deletes them.

// textOf returns the part of a filter that takes a text of that name, or nil.
func textOf(f *queue.Filter, name string) *string {
	return map[string]*string{"tag": &f.Tag, "text": &f.Text, "error": &f.Reason}[name]
}

// readBefore reads "before".
func readBefore(text []byte) (time.Duration, error) {
	seconds, err := strconv.ParseFloat(string(text), 64)
	if err != nil || !(seconds >= 0 && seconds <= maxDelay) {
		return 0, fmt.Errorf("before must be a number of seconds from 0 to %d (ten years): the least age of the jobs", maxDelay)
	}
	return time.Duration(math.Round(seconds*1000)) * time.Millisecond, nil
}

// readFilter reads the filter of a query, which may have the other parameters too. It says whether there
// is more to do, and has answered otherwise.
func readFilter(ctx *fasthttp.RequestCtx, f *queue.Filter, others ...string) bool {
	args := ctx.QueryArgs()
	for key, value := range args.All() {
		var err error
		switch name := string(key); {
		case slices.Contains(others, name):
		case name != "before" && textOf(f, name) == nil:
			known := append([]string{"tag", "text", "error", "before"}, others...)
			err = fmt.Errorf("unknown parameter %.40q: there are %s", name, strings.Join(known, ", "))
		case len(value) == 0 || len(args.PeekMulti(name)) > 1:
			err = fmt.Errorf("%s must not be empty, and stands once", name)
		case name == "before":
			f.Age, err = readBefore(value)
		default:
			*textOf(f, name) = string(value)
		}

		if err != nil {
			problem(ctx, fasthttp.StatusBadRequest, err.Error(), nil)
			return false
		}
	}
	return true
}

// readState reads the state of the jobs, as number does.
func readState(ctx *fasthttp.RequestCtx, state *queue.JobState) (ok bool) {
	values := ctx.QueryArgs().PeekMulti("state")
	if len(values) == 0 {
		return true
	}
	if *state, ok = queue.ParseJobState(string(values[0])); ok && len(values) == 1 {
		return true
	}
	problem(ctx, fasthttp.StatusBadRequest, "state is ready, delayed, reserved, failed or completed, and stands once", nil)
	return false
}

func selection(state queue.JobState, f queue.Filter) queue.Selection {
	return queue.Selection{State: state, Filter: f, Now: time.Now()}
}

// readSelections reads a filter and a state. Without a state it means the jobs that wait: the delayed ones
// first, so that none is missed that comes due meanwhile.
func readSelections(ctx *fasthttp.RequestCtx) (which []queue.Selection, ok bool) {
	var f queue.Filter
	var state queue.JobState
	switch {
	case !readFilter(ctx, &f, "state") || !readState(ctx, &state):
		return nil, false
	case ctx.QueryArgs().Has("state"):
		return []queue.Selection{selection(state, f)}, true
	}
	return []queue.Selection{selection(queue.IsDelayed, f), selection(queue.IsReady, f)}, true
}

// readRetry reads the body of a retry of many jobs.
func readRetry(body []byte) (f queue.Filter, err error) {
	const form = `the body must be empty or an object {"tag":"...","text":"...","error":"...","before":seconds}, each as you like`
	var parts map[string]json.RawMessage
	if len(body) > 0 && (json.Unmarshal(body, &parts) != nil || parts == nil) {
		return f, errors.New(form)
	}

	for key, raw := range parts {
		switch text := textOf(&f, key); {
		case key == "before":
			if f.Age, err = readBefore(raw); err != nil {
				return f, err
			}
		case text == nil:
			return f, fmt.Errorf("unknown member %q: %s", key, form)
		case json.Unmarshal(raw, text) != nil || *text == "":
			return f, fmt.Errorf("%s must be a string that is not empty", key)
		}
	}
	return f, nil
}
