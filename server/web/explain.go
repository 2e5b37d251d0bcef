package web

import (
	"cmp"
	"errors"
	"net/http"
	"slices"
	"strings"

	"pogod/server/web/rules"
)

// Explain returns what a handler behind OnlyFor would do with a request, if the client knows the password of user.
// Unless a file is sent or a script runs, the decision has a status, also where no rule has chosen it.
func Explain(h *Handler, domains []string, r *http.Request, user string) *rules.Decision {
	if len(domains) > 0 && r.TLS == nil {
		return onPlainPort(domains, r)
	}
	if len(domains) > 0 && isStranger(domains, r) {
		return &rules.Decision{Status: http.StatusMisdirectedRequest, Err: errors.New(strangerText)}
	}
	if status, text := refusal(r); status != 0 {
		_, reason, _ := strings.Cut(text, " ")
		return &rules.Decision{Status: status, Err: errors.New(reason)}
	}

	asked := requestOf(r)
	asked.Login = func(users *rules.Users) error { return users.Has(user) }
	d := h.decide(asked)

	switch t := d.Target; {
	case d.Status != 0:
	case t.Kind == rules.Directory:
		d.Status, d.Location = http.StatusMovedPermanently, withSlash(t.Name, cmp.Or(d.Rewritten, r.URL).RawQuery)
	case t.Kind == rules.Nothing:
		d.Status, d.Err = http.StatusNotFound, errors.New(nothingText)
	case t.Kind == rules.File && !reads(r.Method):
		d.Status, d.Err = http.StatusMethodNotAllowed, errors.New(fileText)
	}
	return d
}

// onPlainPort returns what [web] plain_listen answers while no order is under way. No rule has a part in that.
func onPlainPort(domains []string, r *http.Request) *rules.Decision {
	switch {
	case strings.HasPrefix(r.URL.Path, rules.WellKnown+"/acme-challenge/"):
		reason := errors.New("the plain port answers only the challenges of pogod's own orders")
		return &rules.Decision{Status: http.StatusNotFound, Err: reason}
	case !slices.Contains(domains, HostName(r)):
		return &rules.Decision{Status: http.StatusNotFound, Err: errors.New(strangerText)}
	}
	return &rules.Decision{Status: http.StatusPermanentRedirect, Location: SecureURL(r)}
}
