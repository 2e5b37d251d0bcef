package admin

import (
	"bytes"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strings"
	"time"

	"pogod/internal/typed"
	"pogod/queue"
	"pogod/queue/reason"
)

// Every route that selects jobs reads its filter here. A filter that is misspelt, empty, repeated or misplaced is
// refused. Ignoring it would select more jobs, even for a request that deletes them.

// jobFilters are the filters that every such route takes.
var jobFilters = []string{"name", "name_contains", "tag", "group", "text", "error", "reason", "since", "before"}

// filterOf reads the jobFilters of parameters that have passed checkParameters.
func (s *Server) filterOf(given url.Values) (f queue.Filter, err error) {
	for name, field := range map[string]*string{
		"name": &f.Name, "name_contains": &f.NamePart, "tag": &f.Tag, "group": &f.InGroup,
		"text": &f.Text, "error": &f.Reason, "reason": &f.ReasonKey,
	} {
		*field = given.Get(name)
	}
	if given.Has("reason") && !reason.IsKey(f.ReasonKey) {
		return f, badRequest("reason must be a key from a list of reasons: to search in their texts, use error")
	}

	if given.Has("since") {
		f.Since, err = s.readInstant(given.Get("since"))
		if err != nil {
			return f, badRequest("since must be %s: it %v", aPastTime, err)
		}
	}
	if given.Has("before") {
		if err := s.readUpperBound(given.Get("before"), &f); err != nil {
			return f, badRequest("%v", err)
		}
	}
	return f, nil
}

// readInstant is readPast in unix milliseconds. It never returns 0, which a filter takes for no time.
func (s *Server) readInstant(text string) (int64, error) {
	at, err := s.readPast(text)
	if err == nil && at.UnixMilli() <= 0 {
		err = errors.New("must be after 1970")
	}
	return at.UnixMilli(), err
}

// readUpperBound reads "before". An age stays an age, and a time stays a time.
func (s *Server) readUpperBound(text string, f *queue.Filter) (err error) {
	if ReloadWord(text) != "" {
		f.Before, err = s.readInstant(text)
		return err
	}

	age, err := readBefore(text)
	if err != nil || !typed.LooksLikeTime(text) {
		f.Age = age
		return err
	}
	f.Before, err = s.readInstant(text)
	return err
}

// Period is the times of a filter as the node has understood them. A count and the change after it use the same
// Period, so that "1h" does not move while somebody decides.
type Period struct {
	Since  *time.Time `json:"since,omitempty"`
	Before *time.Time `json:"before,omitempty"`
}

func periodOf(f *queue.Filter) Period {
	instant := func(millis int64) *time.Time {
		if millis == 0 {
			return nil
		}
		return new(time.UnixMilli(millis).UTC())
	}
	return Period{instant(f.Since), instant(f.Before)}
}

// Pin puts the times into the filter of the requests that follow.
func (p Period) Pin(filter map[string]string) {
	if p.Since != nil {
		filter["since"] = p.Since.Format(time.RFC3339Nano)
	}
	if p.Before != nil {
		filter["before"] = p.Before.Format(time.RFC3339Nano)
	}
}

// checkPinned refuses a time that may have moved, in a request that goes on with a count or a change.
func checkPinned(given url.Values) error {
	if !given.Has("until") && !given.Has("cursor") {
		return nil
	}
	for _, name := range []string{"since", "before"} {
		if given.Has(name) && !typed.LooksLikeTime(given.Get(name)) {
			return badRequest("%s must be a time beside until or cursor, or it would move: "+
				"send the %[1]s of the first answer", name)
		}
	}
	return nil
}

// checkNoStrayFilter refuses a filter in the query of a change that would not read it, such as the deletion of one job.
// Other parameters have always been ignored there.
func (c *call) checkNoStrayFilter() error {
	inQuery := c.route.method == "DELETE" && (c.path == aQueue+"/jobs" || c.path == aQueue+"/failed")
	if inQuery || c.route.readsBody() || !strings.HasPrefix(c.path, aQueue) {
		return nil
	}

	for name := range c.http.QueryArgs().All() {
		if slices.Contains(jobFilters, string(name)) || string(name) == "state" {
			return badRequest("this request takes no filter in the query, and would not be limited by %s", name)
		}
	}
	return nil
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
