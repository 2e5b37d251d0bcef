package admin

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"pogod/internal/typed"
	"pogod/queue"
	"pogod/queue/search"
)

// searchFilters are the parameters that select jobs among all queues.
var searchFilters = slices.Concat([]string{"queue", "state", "id", "unnamed", "q"}, jobFilters)

// searchRequest is what a request for jobs of all queues asks for.
type searchRequest struct {
	search.Query
	from  *search.Cursor // nil: the beginning
	until *queue.Mark    // nil: none was given
	limit uint64

	contents  bool // a count also says what the jobs are
	fromStart bool // a retry drops the steps of the jobs
}

// defaultFound is how many jobs a search returns by default.
const defaultFound = 50

// readSearch reads filters, and the parameters in others.
func (s *Server) readSearch(given url.Values, others ...string) (asked searchRequest, err error) {
	if err := checkParameters(given, slices.Concat(searchFilters, others)); err != nil {
		return asked, err
	}
	f, err := s.filterOf(given)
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

// read reads what is not in a queue.Filter.
func (s *searchRequest) read(given url.Values) error {
	// In this order: q gives way to id, and a cursor must fit the state.
	for _, p := range []struct {
		name, allowed string
		read          func(text string) (ok bool)
	}{
		{"state", "ready, delayed, reserved, failed or completed", s.readState},
		{"id", "the id of a job, such as 1763849472123-57", s.readID},
		{"q", "more than spaces", s.readWords},
		{"unnamed", "1 or 0, and not 1 beside a name", s.readUnnamed},
		{"limit", fmt.Sprintf("a number from 1 to %d", maxPage), s.readLimit},
		{"contents", "1 or 0", s.readContents},
		{fromStart, "true or false", s.readFromStart},
		{"until", "the until of an answer of " + JobsPath + "/count", s.readUntil},
		{"cursor", aCursor, s.readCursor},
	} {
		if given.Has(p.name) && !p.read(given.Get(p.name)) {
			return badRequest("%s must be %s", p.name, p.allowed)
		}
	}
	return nil
}

func checkParameters(given url.Values, known []string) error {
	for _, name := range slices.Sorted(maps.Keys(given)) {
		switch values := given[name]; {
		case !slices.Contains(known, name):
			return badRequest("unknown parameter %.40q: the parameters are %s", name, strings.Join(known, ", "))
		case len(values) > 1 || values[0] == "":
			return badRequest("%s must not be empty, and must be given only once", name)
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

// earliestID is a time in 2001, in unix milliseconds. It tells an id from words such as 2026-12.
const earliestID = 1e12

func (s *searchRequest) readWords(text string) bool {
	if id, ok := search.ParseTypedID(text); ok && id.Millis >= earliestID && s.ID.Seq == 0 {
		s.ID = id
		return true
	}
	s.Words = strings.TrimSpace(text)
	return s.Words != ""
}

func (s *searchRequest) readUnnamed(text string) bool {
	var err error
	s.Unnamed, err = typed.Bool(text)
	return err == nil && !(s.Unnamed && s.Name+s.NamePart != "")
}

func (s *searchRequest) readContents(text string) bool {
	var err error
	s.contents, err = typed.Bool(text)
	return err == nil
}

func (s *searchRequest) readFromStart(text string) bool {
	var err error
	s.fromStart, err = typed.Bool(text)
	return err == nil
}

func (s *searchRequest) readLimit(text string) (ok bool) {
	s.limit, ok = upTo(maxPage)(text)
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

// parameters returns the query of a call.
func (c *call) parameters() url.Values {
	all := url.Values{}
	for name, value := range c.http.QueryArgs().All() {
		all.Add(string(name), string(value))
	}
	return all
}

// members returns the body of a call, an object of strings, as parameters.
func (c *call) members() (url.Values, error) {
	const form = `the body must be an object of strings, such as {"state":"failed","queue":"mail"}`
	members, ok := membersOf(c.body)
	if !ok {
		return nil, badRequest(form)
	}

	all := url.Values{}
	for _, m := range members {
		var text string
		switch raw := string(m.value); {
		case m.name == "cursor" && raw == "null": // a loop may begin with the null that ends it
			continue
		case (m.name == "unnamed" || m.name == fromStart) && (raw == "true" || raw == "false"):
			text = raw
		case raw == "null" || json.Unmarshal(m.value, &text) != nil:
			return nil, badRequest("%.40q is no string: %s", m.name, form)
		}
		all.Add(m.name, text)
	}
	return all, nil
}
