package traffic

import (
	"net/http"
	"strings"
	"unicode"

	"pogod/internal/cut"
)

// MaxRoute is how many bytes of a route are kept.
const MaxRoute = 200

// NotFound is the route of all pages that have no name, and answer that their path means nothing.
const NotFound = "(not found)"

// Route is what pages are grouped by.
type Route struct {
	Method  string `json:"method"`  // a standard one, or "OTHER"
	Pattern string `json:"route"`   // such as /orders/{order}
	Guessed bool   `json:"guessed"` // from the path, because the page has named no route
}

// Page is one request for PHP that has ended.
type Page struct {
	Method string
	Path   string // without the query
	Script string // that was to answer; "": the index script, which answers any path
	Named  string // the route that the page has named; "": none

	Status int
	Broken bool   // a crash or a fatal error has cut its answer off
	Error  string // why it has failed, if that is known
}

func (p *Page) failed() bool { return p.Broken || (p.Status >= 500 && p.Status <= 599) }

func (p *Page) route() Route {
	r := Route{Method: knownMethod(p.Method), Pattern: oneLine(withoutQuery(p.Named), MaxRoute)}
	switch {
	case r.Pattern != "":
	case p.Script != "":
		r.Pattern = oneLine(p.Script, MaxRoute)
	case p.Status == http.StatusNotFound && !p.Broken:
		r.Pattern = NotFound
	default:
		r.Pattern, r.Guessed = guess(p.Path), true
	}
	return r
}

// knownMethod bounds the methods, because a client may send any word.
func knownMethod(method string) string {
	switch method {
	case "GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS":
		return method
	}
	return "OTHER"
}

// withoutQuery is for a script that names its whole address. The mark of an optional part, as in {page?}, stays.
func withoutQuery(route string) string {
	for i := range len(route) {
		if route[i] == '?' && !strings.HasPrefix(route[i+1:], "}") {
			return route[:i]
		}
	}
	return route
}

// oneLine returns at most n bytes of valid UTF-8, without control characters.
func oneLine(text string, n int) string {
	if len(text) <= n && isPlain(text) { // as nearly every route is
		return text
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, cut.FirstValid(text, n))
}

func isPlain(text string) bool {
	for i := range len(text) {
		if text[i] < ' ' || text[i] > '~' {
			return false
		}
	}
	return true
}

const (
	maxWord  = 24 // bytes of a part of a path that may be kept
	maxWords = 3
)

// guess keeps the first word of a path, and writes * for the rest, where ids, names and tokens usually are. A word that
// many routes share, such as "api", does not count as the first.
func guess(path string) string {
	path = strings.TrimRight(path, "/")
	kept := 0
	for range maxWords {
		rest, ok := strings.CutPrefix(path[kept:], "/")
		part, _, _ := strings.Cut(rest, "/")
		if !ok || !isWord(part) {
			break
		}

		kept += len("/") + len(part)
		if !isPrefix(part) {
			break
		}
	}

	switch {
	case path == "":
		return "/"
	case kept == len(path):
		return path
	}
	return path[:kept] + "/*"
}

// isWord reports whether a part of a path looks as if a programmer wrote it. The title of an article does not.
func isWord(part string) bool {
	if isVersion(part) {
		return true
	}
	if part == "" || len(part) > maxWord || strings.Count(part, "-") > 1 {
		return false
	}
	return !strings.ContainsFunc(part, func(r rune) bool { return (r < 'a' || r > 'z') && r != '-' && r != '_' })
}

func isVersion(part string) bool {
	return len(part) == 2 && part[0] == 'v' && part[1] >= '0' && part[1] <= '9'
}

func isPrefix(word string) bool {
	return word == "api" || word == "admin" || word == "wp-json" || isVersion(word)
}
