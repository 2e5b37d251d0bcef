package jobs

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"pogod/internal/parse"
	"pogod/queue"
	"pogod/queue/search"
	"pogod/server/api"
	"pogod/server/call"
)

// searchFilters are the parameters that select jobs among all queues.
var searchFilters = slices.Concat(
	[]string{"queue", "state", "id", "unnamed", "q", api.DeadLetter, api.AwaitsSignal}, api.JobFilters)

// searchRequest is what a request for jobs of all queues asks for.
type searchRequest struct {
	search.Query
	from  *search.Cursor // nil: the beginning
	until *queue.Mark    // nil: none was given
	limit uint64

	contents     bool // a count also says what the jobs are
	wide         bool // a count or a change takes all that a search finds
	fromStart    bool // a retry drops the steps of the jobs
	timeOutWaits bool // a run also ends waits for signals
}

// defaultFound is how many jobs a search returns by default.
const defaultFound = 50

// readSearch reads filters, and the parameters in others.
func (h filters) readSearch(given url.Values, others ...string) (asked searchRequest, err error) {
	if err := call.CheckParameters(given, slices.Concat(searchFilters, others)); err != nil {
		return asked, err
	}
	f, err := h.filterOf(given)
	if err != nil {
		return asked, err
	}
	if given.Has("before") && f.Before == 0 { // a search has many requests, so it knows only times
		f.Before = time.Now().Add(-f.Age).UnixMilli()
		f.Age = 0
	}

	asked = searchRequest{Query: search.Query{Queue: given.Get("queue"), Filter: f}, limit: defaultFound}
	err = asked.read(given)
	return asked, err
}

// readSelection is readSearch for a change, and for the count before it. Both are narrow unless they ask for more.
func (h filters) readSelection(given url.Values, others ...string) (searchRequest, error) {
	asked, err := h.readSearch(given, append([]string{api.Wide}, others...)...)
	asked.Narrow = !asked.wide
	return asked, cmp.Or(err, checkPinned(given))
}

// earliestID is a time in 2001, in unix milliseconds. It tells an id from words such as 2026-12.
const earliestID = 1e12

// read reads what is not in a queue.Filter.
func (s *searchRequest) read(given url.Values) error {
	// In this order: q gives way to id, and a cursor must fit the state and the order.
	for _, p := range []struct {
		name, allowed string
		read          func(text string) (ok bool)
	}{
		{"state", "ready, delayed, reserved, failed or completed", s.readState},
		{"id", "the id of a job, such as 1763849472123-57", s.readID},
		{"q", "more than spaces", s.readWords},
		{"unnamed", "1 or 0, and not 1 beside a name", s.readUnnamed},
		{api.DeadLetter, "true or false", traitReader(&s.DeadLetter)},
		{api.AwaitsSignal, "true or false", traitReader(&s.AwaitsSignal)},
		{"order", "state or newest", s.readOrder},
		{"limit", fmt.Sprintf("a number from 1 to %d", call.MaxPage), s.readLimit},
		{"contents", "1 or 0", switchReader(&s.contents)},
		{api.Wide, "true or false", switchReader(&s.wide)},
		{fromStart, "true or false", switchReader(&s.fromStart)},
		{api.TimeOutWaits, "true or false", switchReader(&s.timeOutWaits)},
		{"until", "the until of an answer of " + api.CountAllJobs.Path, s.readUntil},
		{"cursor", call.ACursor, s.readCursor},
	} {
		if given.Has(p.name) && !p.read(given.Get(p.name)) {
			return call.BadRequest("%s must be %s", p.name, p.allowed)
		}
	}
	return nil
}

func (s *searchRequest) readState(text string) bool {
	state, ok := queue.ParseJobState(strings.ToLower(text))
	s.States = []queue.JobState{state}
	return ok
}

func (s *searchRequest) readID(text string) (ok bool) {
	s.ID, ok = search.ParseTypedID(text)
	return ok
}

func (s *searchRequest) readWords(text string) bool {
	if id, ok := search.ParseTypedID(text); ok && id.Millis >= earliestID && s.ID.Seq == 0 {
		s.ID = id
		return true
	}
	s.Words = strings.TrimSpace(text)
	return s.Words != ""
}

func (s *searchRequest) readUnnamed(text string) bool {
	return switchReader(&s.Unnamed)(text) && !(s.Unnamed && s.Name+s.NamePart != "")
}

func traitReader(into *search.Trait) func(text string) bool {
	return func(text string) bool {
		has, err := parse.Bool(text)
		*into = search.Without
		if has {
			*into = search.With
		}
		return err == nil
	}
}

func (s *searchRequest) readOrder(text string) bool {
	s.Newest = text == "newest"
	return s.Newest || text == "state"
}

func switchReader(to *bool) func(text string) bool {
	return func(text string) bool {
		var err error
		*to, err = parse.Bool(text)
		return err == nil
	}
}

func (s *searchRequest) readLimit(text string) (ok bool) {
	s.limit, ok = call.UpTo(call.MaxPage)(text)
	return ok
}

func (s *searchRequest) readUntil(text string) bool {
	until, ok := queue.ParseMark(text)
	s.until = &until
	return ok
}

func (s *searchRequest) readCursor(text string) (ok bool) {
	s.from, ok = s.ParseCursor(text)
	return ok
}

// checkPinned refuses a time that may have moved, in a request that goes on with a count or a change.
func checkPinned(given url.Values) error {
	if !given.Has("until") && !given.Has("cursor") {
		return nil
	}
	for _, name := range []string{"since", "before"} {
		if given.Has(name) && !parse.LooksLikeTime(given.Get(name)) {
			return call.BadRequest("%s must be a time beside until or cursor, or it would move: "+
				"send the %[1]s of the first answer", name)
		}
	}
	return nil
}
