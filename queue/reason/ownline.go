package reason

import (
	"regexp"
	"slices"
	"strings"

	"pogod/internal/cut"
)

// A job stores its own lines, so a change of what this file finds needs a new rule in internal/command/level.go.

// MaxOwnLine is the most bytes of an own line. A longer one loses its beginning.
const MaxOwnLine = 256

// OwnLine returns the innermost line of the application in PHP's text for an exception, as "FILE:LINE". That is a line
// of the last exception, or else of a cause. It returns "" if the text names none.
func OwnLine(reason string) string {
	for _, exception := range slices.Backward(strings.Split(reason, "\n\nNext ")) {
		above, trace, _ := strings.Cut(exception, "\nStack trace:")
		headlines := strings.Split(strings.TrimSpace(above), "\nCaused by ")

		places := append([]place{placeOfHeadline(headlines[0])}, placesOfTrace(trace)...)
		for _, cause := range headlines[1:] {
			places = append(places, placeOfHeadline(cause))
		}

		// A call is made within the function that the next place calls.
		for i, p := range places {
			within := ""
			if i+1 < len(places) {
				within = places[i+1].calls
			}
			if p.isOwn(within) {
				return cut.Last(p.file+":"+p.line, MaxOwnLine)
			}
		}
	}
	return ""
}

// place is a line of a file. The file is "" within a function of PHP itself.
type place struct {
	file, line string
	calls      string // "" for the place that has thrown
}

func placeOfHeadline(headline string) place {
	at := strings.LastIndex(headline, " in ")
	colon := strings.LastIndexByte(headline, ':')
	if at < 0 || colon < at {
		return place{}
	}
	return place{file: headline[at+len(" in ") : colon], line: headline[colon+1:]}
}

// placesOfTrace reads lines such as "#3 /app/Pay.php(12): Gateway->charge()".
func placesOfTrace(trace string) (all []place) {
	for text := range strings.Lines(strings.TrimSpace(trace)) {
		_, call, _ := strings.Cut(strings.TrimSpace(text), " ")
		from, calls, found := strings.Cut(call, ": ")
		p := place{calls: call}
		if open := strings.LastIndexByte(from, '('); found && open >= 0 && strings.HasSuffix(from, ")") {
			p = place{from[:open], from[open+1 : len(from)-1], calls}
		} else if found {
			p.calls = calls
		}
		all = append(all, p)
	}
	return all
}

var (
	phpFile = regexp.MustCompile(`^(?:/|[A-Z]:\\).*\.php$`)

	// library matches packages, Debian's libraries and what Symfony generates. Laravel's published views are in a
	// folder "vendor" too.
	library   = regexp.MustCompile(`/(?:vendor|pogod-packages|share/php|share/pogod|var/cache)/`)
	published = strings.NewReplacer("/views/vendor/", "/", "/lang/vendor/", "/")
)

// isOwn knows pogod's package by its classes, because a linked one has its real path. The script that starts a worker
// is in every trace, and is at fault only if it has thrown itself.
func (p place) isOwn(within string) bool {
	if strings.HasPrefix(within, `Pogod\`) || within == "{main}" && p.calls != "" {
		return false
	}
	return p.line != "" && span(p.line, isDigit) == len(p.line) && phpFile.MatchString(p.file) &&
		!library.MatchString(published.Replace(strings.ReplaceAll(p.file, `\`, "/")))
}
