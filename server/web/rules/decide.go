package rules

import (
	"cmp"
	"errors"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// Decision is what happens to a request.
type Decision struct {
	Status    int    // of the answer of a rule; 0: Target answers
	Location  string // of a redirect
	Challenge string // the WWW-Authenticate of status 401
	Err       error  // the reason of a status that no rule has chosen

	Target    Target
	Rewritten *url.URL // nil without a rewrite
	Edits     []Edit
	Private   bool // not everybody would get this answer
	Steps     []Step

	PassedAuth, PassedAllow bool // a rule with that key has admitted the visitor
}

// Step is something that a rule did.
type Step struct {
	Rule int // its place in the list, from 1
	Did  Action
	Name string // the path that it matched
}

// Action is what a rule did. The values are shown to users, also in JSON.
type Action string

// Values of Action.
const (
	Denied       Action = "deny"
	StoppedPHP   Action = "no_php"
	Redirected   Action = "redirect"
	Rewrote      Action = "rewrite"
	Answered     Action = "status"
	SetHeaders   Action = "headers"
	Admitted     Action = "admit"
	WrongAddress Action = "refuse_address"
	AskedToLogIn Action = "ask_password"
)

// Reasons for status 400.
var (
	// An application would cut the path there, and take /admin#x for /admin. Browsers never send it.
	errFragment = errors.New("the path has a # that is not escaped")
	errClimbs   = errors.New(`the rewritten path has a ".."`)
)

// IsChallenge reports whether a path is where an ACME client such as certbot puts its proof.
var IsChallenge = regexp.MustCompile(`^/\.well-known/acme-challenge/[\w-]+$`).MatchString

// Decide says what happens to a request.
func (s *Set) Decide(r *Request, site Site) *Decision {
	if strings.Contains(r.URL.RawPath, "#") {
		return &Decision{Status: http.StatusBadRequest, Err: errFragment}
	}

	n := &names{asked: Clean(r.URL.Path)}
	d := &Decision{Target: site.Find(n.asked, r.Method)}
	if d.Target.Kind == File && IsChallenge(n.asked) && len(site.Links(n.asked, s.folders)) == 0 {
		return d
	}

	missing := d.Target.Missing
	steers := func(c *compiled) bool { return c.isFor(r) && (missing || !c.IfMissing) && c.covers(n.asked) }
	rewrite := slices.IndexFunc(s.rules, func(c *compiled) bool { return c.Rewrite != "" && steers(c) })
	if rewrite >= 0 {
		c := s.rules[rewrite]
		d.Rewritten = c.target.rewritten(&filling{r, n.asked, c.capture(n.asked)})
		if climbs(d.Rewritten.Path) {
			return &Decision{Status: http.StatusBadRequest, Err: errClimbs}
		}
		n.led = append(n.led, Clean(d.Rewritten.Path))
		d.Target = site.Find(d.Rewritten.Path, r.Method)
	}
	s.complete(n, r, d.Target, site)

	for i, c := range s.rules {
		switch {
		case !c.isFor(r):
		case c.IsGuard():
			d.guard(i, c, r, n)
		case c.Deny != 0: // with if_missing. An earlier rewrite may have found a file.
			if steers(c) && (rewrite < 0 || rewrite > i || d.Target.Missing) {
				d.answer(i, c, r, n.asked)
			}
		case !c.steers():
			d.label(i, c, n.labelled(c))
		case i == rewrite:
			d.label(i, c, n.asked)
			d.note(i, Rewrote, n.asked)
		case c.Rewrite == "" && steers(c):
			d.answer(i, c, r, n.asked)
		}
		if d.Status != 0 {
			break
		}
	}
	return d
}

// complete adds the names that follow from what answers a request.
func (s *Set) complete(n *names, r *Request, t Target, site Site) {
	n.target = t
	if t.Kind != File && t.Kind != Script {
		return
	}
	if t.Kind == Script {
		n.addScript(r.URL.Path)
	}

	if t.Name != n.asked {
		n.led = append(n.led, t.Name)
	}
	if s.guards {
		n.links = site.Links(t.Name, s.folders)
	}
}

func (d *Decision) note(rule int, did Action, name string) {
	d.Steps = append(d.Steps, Step{rule + 1, did, name})
}

// label adds the headers of a rule, if it matched by a name.
func (d *Decision) label(i int, c *compiled, name string) {
	if name == "" || len(c.edits) == 0 {
		return
	}
	if d.Edits == nil {
		d.Edits = slices.Clip(c.edits) // most pages get the headers of one rule, which then need no copy
	} else {
		d.Edits = append(d.Edits, c.edits...)
	}
	d.note(i, SetHeaders, name)
}

// answer applies a redirect, a status, or a denial of what is missing. A redirect that would loop does not apply.
func (d *Decision) answer(i int, c *compiled, r *Request, name string) {
	did := Answered
	switch {
	case c.Deny != 0:
		did = Denied
	case c.Redirect != "":
		location := c.target.location(&filling{r, name, c.capture(name)})
		if r.isAt(location) {
			return
		}
		did, d.Location = Redirected, location
	}

	d.label(i, c, name)
	d.Status = cmp.Or(c.Deny, c.Status)
	d.note(i, did, name)
}

func (d *Decision) guard(i int, c *compiled, r *Request, n *names) {
	name := n.guarded(c, r)
	if len(c.edits) > 0 {
		d.label(i, c, cmp.Or(name, n.labelled(c)))
	}

	switch {
	case name == "":
	case c.Deny != 0:
		d.Status = c.Deny
		d.note(i, Denied, name)
	case c.NoPHP:
		d.Status = http.StatusForbidden
		d.note(i, StoppedPHP, name)
	default:
		d.Private = true
		d.note(i, d.admit(c, r), name)
		if d.Status == 0 {
			d.PassedAuth, d.PassedAllow = d.PassedAuth || c.users != nil, d.PassedAllow || c.allowed != nil
		}
	}
}

// admit applies allow and auth. It sets the status if the visitor may not pass.
func (d *Decision) admit(c *compiled, r *Request) Action {
	allows := func(a netip.Addr) bool {
		a = a.Unmap().WithZone("")
		return slices.ContainsFunc(c.allowed, func(network netip.Prefix) bool { return network.Contains(a) })
	}
	listed := allows(r.Client) && (!r.Claimed.IsValid() || allows(r.Claimed))
	either := c.Satisfy == SatisfyAny
	switch {
	case c.allowed != nil && !listed && !either:
		d.Status = http.StatusForbidden
		return WrongAddress
	case c.users == nil, listed && either:
		return Admitted
	}

	switch err := r.Login(c.users); {
	case err == nil:
		return Admitted
	case errors.Is(err, ErrLogin):
		realm := strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(cmp.Or(c.Realm, "Restricted"))
		d.Status, d.Challenge = http.StatusUnauthorized, `Basic realm="`+realm+`"`
	case errors.Is(err, ErrBusy):
		d.Status, d.Err = http.StatusTooManyRequests, err
	default:
		d.Status, d.Err = http.StatusInternalServerError, err
	}
	return AskedToLogIn
}
