package admin

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"pogod/internal/jsontext"
	"pogod/kv"
)

// What a request for a lock or a value sends. Package kv checks the texts, as it does for the PHP functions.

// The bodies have room for the longest texts, with each byte escaped as six.
const (
	maxLockBody  = 16 << 10
	maxValueBody = 6*kv.MaxValue + maxLockBody
)

// storeBodyLimit returns how long the body of a change of a lock or a value may be. It is 0 for any other route.
func (r *route) storeBodyLimit() int {
	switch {
	case r.method != "POST":
		return 0
	case strings.HasPrefix(r.path, LocksPath+"/"):
		return maxLockBody
	case strings.HasPrefix(r.path, KVPath+"/"):
		return maxValueBody
	}
	return 0
}

// member is one member of a body.
type member struct {
	name     string
	required bool
	form     string // what it must be, for an error
	read     func(raw json.RawMessage) (ok bool)
}

func required(m member) member {
	m.required = true
	return m
}

// nullable is a member for which null is the same as leaving it out, as for its PHP function.
func nullable[T any](name, form string, to **T) member {
	return member{name: name, form: form, read: func(raw json.RawMessage) bool {
		return json.Unmarshal(raw, to) == nil
	}}
}

func notNull[T any](name, form string, to *T) member {
	return member{name: name, form: form, read: func(raw json.RawMessage) bool {
		return string(raw) != "null" && json.Unmarshal(raw, to) == nil
	}}
}

const (
	aString   = "a string"
	anInteger = "an integer that fits into 64 bits"
)

func textMember(name string, to *string) member { return notNull(name, aString, to) }

func ttlMember(to *time.Duration) member {
	return secondsMember("ttl", "seconds, from 0 (for ever) to ten years", kv.MaxTTL, to)
}

func secondsMember(name, form string, most time.Duration, to *time.Duration) member {
	return member{name: name, form: form, read: func(raw json.RawMessage) bool {
		var s float64
		if !notNull(name, form, &s).read(raw) || s < 0 || s > most.Seconds() {
			return false
		}
		if s > 0 { // then it must not become 0
			*to = max(time.Duration(math.Round(s*float64(time.Second))), 1)
		}
		return true
	}}
}

// readMembers reads a body that has these members and no others. A parameter in the query is refused too: ignoring
// ?prefix= would delete all values.
func (c *call) readMembers(members ...member) error {
	for key := range c.http.QueryArgs().All() {
		if !slices.Contains(appChanges, string(key)) {
			return badArgument(fmt.Errorf("unknown parameter %.40q: %s", key, formOf(members)))
		}
	}
	if err := readObject(c.body, members); err != nil {
		return badArgument(err)
	}
	return nil
}

func readObject(body []byte, members []member) error {
	const mostValues = 100 // so that decoding takes little memory
	var parts map[string]json.RawMessage
	isReadable := utf8.Valid(body) && !jsontext.HasMoreValues(body, mostValues)
	if !isReadable || json.Unmarshal(body, &parts) != nil || parts == nil {
		return errors.New(formOf(members))
	}

	for _, name := range slices.Sorted(maps.Keys(parts)) {
		if !slices.ContainsFunc(members, func(m member) bool { return m.name == name }) {
			return fmt.Errorf("unknown member %.40q: %s", name, formOf(members))
		}
	}
	for _, m := range members {
		switch raw, given := parts[m.name]; {
		case !given && m.required:
			return fmt.Errorf("%s is required, and must be %s", m.name, m.form)
		case jsontext.HasLoneSurrogate(raw):
			return loneSurrogate(m.name)
		case given && !m.read(raw):
			return fmt.Errorf("%s must be %s", m.name, m.form)
		}
	}
	return nil
}

func formOf(members []member) string {
	var names []string
	for _, m := range members {
		if names = append(names, m.name); !m.required {
			names[len(names)-1] += " (optional)"
		}
	}
	return "the body must be a JSON object in UTF-8, with " + strings.Join(names, ", ")
}

// readText reads a parameter of the query that may be any text.
func (c *call) readText(name string, to *string) error {
	return readOnce(c, name, "percent-encoded text", to, func(text string) (string, bool) { return text, true })
}
