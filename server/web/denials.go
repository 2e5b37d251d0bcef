package web

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"pogod/server/web/htaccess"
	"pogod/server/web/rules"
)

// The denials of .htaccess files are applied after the rules. They can only keep a visitor out, because such a file may
// be an upload.

// decide says what happens to a request, by the rules and the .htaccess files.
func (h *Handler) decide(r *rules.Request) *rules.Decision {
	d, replacement := h.decidePath(r)
	if replacement == "" {
		return d
	}

	// The visitor gets what a request for that path would, and no further rewrite.
	other := *r
	other.URL = &url.URL{Path: replacement, RawQuery: r.URL.RawQuery}
	next, again := h.decidePath(&other)
	next.Private = next.Private || d.Private
	if again != "" {
		next.Status = http.StatusForbidden
	}
	return next
}

// decidePath also returns the path by which an .htaccess replaces the file, or "".
func (h *Handler) decidePath(r *rules.Request) (d *rules.Decision, replacement string) {
	if h.Rules != nil {
		d = h.Rules.Decide(r, ruled{h})
	} else {
		d = &rules.Decision{Target: h.target(r.URL.Path, r.Method)}
	}

	asked, t := rules.Clean(r.URL.Path), d.Target
	if d.Status != 0 || t.Kind == rules.File && t.Name == asked && rules.IsChallenge(asked) {
		return d, ""
	}

	v := visit{h, r, d}
	answers := t.Kind == rules.File || t.Kind == rules.Script
	if answers && !t.Missing && d.Rewritten == nil {
		return d, v.toFile(asked)
	}
	v.toRoute(asked)
	if answers && d.Status == 0 {
		v.enter(t.Name, asked, true)
	}
	return d, ""
}

// visit is a request on its way through the .htaccess files. Its methods set the status of d if one refuses it.
type visit struct {
	h *Handler
	r *rules.Request
	d *rules.Decision
}

// toFile is for a path that leads to the target itself. It returns the path that answers in its place, or "".
func (v visit) toFile(asked string) (replacement string) {
	name := v.d.Target.Name
	way := v.enter(name, asked, true)
	if v.d.Status != 0 || way.IsEmpty() {
		return ""
	}

	held := way.Rewriting(v.r.Method, asked, strings.HasPrefix(asked, name))
	if held.Guard == nil && name != asked && name != v.h.index { // the index of a folder
		held = way.Rewriting(v.r.Method, name, false)
	}
	if held.Guard != nil && held.Kind == htaccess.Replace {
		return held.Target
	}
	v.apply(held)
	return ""
}

// toRoute is for a path that something else answers.
func (v visit) toRoute(asked string) {
	if way := v.enter(asked, asked, false); v.d.Status == 0 {
		v.apply(way.Rewriting(v.r.Method, asked, false))
	}
}

// enter applies the guards of access on the way to a name.
func (v visit) enter(name, asked string, isFile bool) htaccess.Way {
	way, err := v.h.htaccess.WayTo(name, isFile)
	if err != nil {
		v.d.Status, v.d.Err = http.StatusInternalServerError, err
	}
	for _, held := range way.Access(v.r.Method, asked) {
		if held.Kind != htaccess.NoPHP || isFile && v.d.Target.Kind == rules.Script {
			v.apply(held)
		}
	}
	return way
}

// apply applies one guard. A rule with auth or allow replaces one of its kind, since it may have newer users or addresses.
func (v visit) apply(held htaccess.Held) {
	d := v.d
	if held.Guard == nil || d.Status != 0 {
		return
	}

	switch held.Kind {
	case htaccess.Password:
		if !d.PassedAuth {
			gates.Admit(d, rules.Rule{Auth: held.Users, Realm: held.Realm}, v.r)
		}
	case htaccess.Addresses:
		if !d.PassedAllow {
			gates.Admit(d, rules.Rule{Allow: held.Allowed}, v.r)
		}
	case htaccess.Redirect:
		d.Status, d.Location = held.Status, held.Target
	default:
		d.Status = cmp.Or(held.Status, http.StatusForbidden)
	}
	if d.Status != 0 && d.Err == nil {
		d.Err = fmt.Errorf("%s:%d %s", held.File.Name(), held.Line, held.Kind)
	}
}

// gates are those of the process, so that the checks of passwords stay bounded across reloads.
var gates = rules.NewGates()
