package traffic

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"pogod/internal/tagged"
)

const (
	maxErrors        = 100
	maxErrorsOfRoute = 5    // so that one busy route does not hide the errors of the others
	maxMessage       = 1000 // bytes
)

// Error is a page that has failed. Only a Survey sets its Node.
type Error struct {
	At   time.Time `json:"at"`
	Node string    `json:"node"` // its name
	Route
	Status  int    `json:"status"`  // below 500 if the answer had begun before the page broke off
	Message string `json:"message"` // empty: the page gave no reason
}

// traceBegins matches the beginning of a stack trace of PHP, with or without its heading.
var traceBegins = regexp.MustCompile(`(?:^|\s)(?:Stack trace:\s+#0 |#0 (?:/|phar:|\[internal function]))`)

// messageOf returns what is kept of a page's error. Scripts often put a whole exception into a message, and its trace
// shows arguments.
func messageOf(text string) string {
	if at := traceBegins.FindStringIndex(text); at != nil {
		text = text[:at[0]]
	}
	return oneLine(text, maxMessage)
}

// Errors are the latest errors, the oldest first.
type Errors []Error

// Add adds an error that is newer than the others.
func (all *Errors) Add(e Error) {
	oldest, same := 0, 0
	for i := range slices.Backward(*all) {
		if (*all)[i].Route == e.Route {
			oldest = i
			same++
		}
	}

	switch {
	case same >= maxErrorsOfRoute:
		*all = slices.Delete(*all, oldest, oldest+1)
	case len(*all) >= maxErrors:
		*all = slices.Delete(*all, 0, 1)
	}
	e.Route, e.Message = e.clone(), strings.Clone(e.Message)
	*all = append(*all, e)
}

// Pack returns the stored form.
func (all Errors) Pack() string {
	var b []byte
	for _, e := range all {
		b = appendNumbers(e.append(b), uint64(e.At.UnixMilli()), uint64(e.Status))
		b = tagged.Item(b, e.Message)
	}
	return string(b)
}

// UnpackErrors reads what Pack wrote. It fails with tagged.ErrMalformed.
func UnpackErrors(packed string) (all Errors, err error) {
	r := reader{rest: packed}
	for r.rest != "" {
		all.Add(Error{
			Route: r.route(), At: time.UnixMilli(int64(r.number())).UTC(), Status: int(r.number()), Message: r.text(),
		})
	}
	if r.err != nil {
		return nil, r.err
	}
	return all, nil
}
