package front

import (
	"maps"
	"net/http"
	"strings"
)

// forScript returns r with the headers that a script gets. It does not change r.
func (p *Pages) forScript(r *http.Request) *http.Request {
	same := !p.accel.HasDirs()
	for name := range r.Header {
		same = same && isPassed(name)
	}
	if same {
		return r
	}

	r = r.WithContext(r.Context()) // a copy
	r.Header = maps.Clone(r.Header)
	maps.DeleteFunc(r.Header, func(name string, _ []string) bool { return !isPassed(name) })
	if p.accel.HasDirs() {
		p.accel.Offer(r.Header)
	}
	return r
}

// isPassed reports whether a script gets a header. HTTP/2 can have a Host beside the host that was checked.
func isPassed(name string) bool { return name != "Host" && isPlain(name) }

// isPlain reports whether the name of a header has only letters, digits and "-". In $_SERVER other characters
// become "_", so X.Remote.User would replace the X-Remote-User of a proxy.
func isPlain(name string) bool {
	return !strings.ContainsFunc(name, func(c rune) bool {
		return (c < 'a' || c > 'z') && (c < 'A' || c > 'Z') && (c < '0' || c > '9') && c != '-'
	})
}
