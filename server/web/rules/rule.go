package rules

import (
	"cmp"
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"pogod/internal/parse"
)

// Rule is one [[web.rule]], as it is written. The rows of server/config/rules.go say what each key means.
type Rule struct {
	Name  string `json:"name,omitempty"`
	Where string `json:"-"` // such as "pogod.toml:12"

	// A request must match each list that is not empty, and neither of the last two.
	Host         []string `json:"host,omitempty"`
	Path         []string `json:"path,omitempty"`
	Regex        []string `json:"regex,omitempty"`
	Method       []string `json:"method,omitempty"`
	Except       []string `json:"except,omitempty"`
	ExceptRoutes []string `json:"except_routes,omitempty"`

	Deny      int               `json:"deny,omitempty"`   // 403, 404 or 410
	NoPHP     bool              `json:"no_php,omitempty"` // php = false
	Redirect  string            `json:"redirect,omitempty"`
	Status    int               `json:"status,omitempty"`
	Rewrite   string            `json:"rewrite,omitempty"`
	IfMissing bool              `json:"if_missing,omitempty"`
	Headers   map[string]string `json:"headers,omitempty"`
	Auth      string            `json:"auth,omitempty"` // the absolute path of an htpasswd file
	Realm     string            `json:"realm,omitempty"`
	Allow     []string          `json:"allow,omitempty"`
	Satisfy   string            `json:"satisfy,omitempty"` // SatisfyAny, or anything else for both
}

// SatisfyAny is the Rule.Satisfy with which an allowed address needs no password.
const SatisfyAny = "any"

// Error says what is wrong with a rule.
type Error struct {
	Key   string // as in the file; "": the rule as a whole
	Entry string // the entry of a list or the name of a header, if one is at fault
	Err   error  // continues a sentence that begins with the key
}

func (e *Error) Error() string { return strings.TrimSpace(e.Key + " " + e.Err.Error()) }

func wrong(key, format string, args ...any) error {
	return &Error{Key: key, Err: fmt.Errorf(format, args...)}
}

// Check returns an *Error if the rule is not valid. It reads no file.
func (r *Rule) Check() error {
	_, err := compile(*r)
	return err
}

// IsGuard reports whether the rule keeps requests from what it matches.
func (r *Rule) IsGuard() bool { return (r.Deny != 0 && !r.IfMissing) || r.NoPHP || r.restricts() }

// restricts reports whether only some visitors pass the rule.
func (r *Rule) restricts() bool { return r.Auth != "" || len(r.Allow) > 0 }

// steers reports whether the rule sends a request elsewhere, or answers it with a status.
func (r *Rule) steers() bool { return r.Redirect != "" || r.Rewrite != "" || r.Status != 0 }

// checkActions refuses keys that do not fit together.
func (r *Rule) checkActions() error {
	var actions []string
	for name, set := range map[string]bool{
		"deny": r.Deny != 0, "php": r.NoPHP, "redirect": r.Redirect != "", "rewrite": r.Rewrite != "",
		"status": r.Status != 0 && r.Redirect == "", "auth or allow": r.restricts(),
	} {
		if set {
			actions = append(actions, name)
		}
	}
	slices.Sort(actions)

	switch {
	case len(actions) == 0 && len(r.Headers) == 0:
		return wrong("", "does nothing: add deny, php = false, redirect, rewrite, status, headers, auth or allow")
	case r.Deny != 0 && len(r.Allow) > 0:
		return wrong("deny", "cannot be in one rule with allow, which already refuses all other addresses: remove deny")
	case r.Deny != 0 && r.Auth != "":
		return wrong("deny", "cannot be in one rule with auth, which already refuses all other visitors: remove deny")
	case r.Rewrite != "" && r.Status != 0:
		return wrong("status", "cannot be given to a rewrite: alone it answers without a page, so for a maintenance "+
			"page, rewrite to a script that calls http_response_code(503)")
	case len(actions) > 1:
		return wrong("", "has both %s and %s: write a rule for each", actions[0], actions[1])
	case len(r.Path) > 0 && len(r.Regex) > 0:
		return wrong("regex", "cannot be in one rule with path: keep one, or write a rule for each")
	case r.IfMissing && r.Redirect == "" && r.Rewrite == "" && r.Deny == 0:
		return wrong("if_missing", "needs redirect, rewrite or deny")
	case r.Realm != "" && r.Auth == "":
		return wrong("realm", "needs auth")
	case strings.ContainsFunc(r.Realm, isControl):
		return wrong("realm", "must be one line of text")
	case r.Satisfy == SatisfyAny && (r.Auth == "" || len(r.Allow) == 0):
		return wrong("satisfy", "needs both auth and allow")
	}
	return r.checkStatus()
}

func (r *Rule) checkStatus() error {
	switch {
	case !slices.Contains([]int{0, 403, 404, 410}, r.Deny):
		return wrong("deny", "must be true, 403, 404 or 410, not %d", r.Deny)
	case r.Redirect != "" && !slices.Contains([]int{0, 301, 302, 303, 307, 308}, r.Status):
		return wrong("status", "of a redirect must be 301, 302, 303, 307 or 308, not %d", r.Status)
	case r.Redirect == "" && !slices.Contains([]int{0, 200, 204, 503}, r.Status):
		return wrong("status", "without redirect must be 200, 204 or 503, not %d: deny has 403, 404 and 410", r.Status)
	}
	return nil
}

// compiled is a rule that is ready for requests.
type compiled struct {
	Rule
	matcher
	target  *template // of Redirect or Rewrite
	edits   []Edit
	allowed []netip.Prefix
	users   *Users // of Auth
}

func compile(r Rule) (*compiled, error) {
	c := &compiled{Rule: r}
	err := cmp.Or(r.checkActions(), c.matcher.compile(&r), parseAll(&c.allowed, "allow", r.Allow, parse.Network))
	if err != nil {
		return nil, err
	}
	if c.edits, err = parseEdits(r.Headers); err != nil {
		return nil, err
	}

	switch {
	case r.Redirect != "":
		c.Status = cmp.Or(r.Status, http.StatusMovedPermanently)
		if c.target, err = parseRedirect(r.Redirect, c.groups()); err != nil {
			return nil, &Error{Key: "redirect", Err: err}
		}
	case r.Rewrite != "":
		if c.target, err = parseRewrite(r.Rewrite, c.groups()); err != nil {
			return nil, &Error{Key: "rewrite", Err: err}
		}
	}
	return c, nil
}

// parseAll parses the entries of a key's list.
func parseAll[T any](to *[]T, key string, list []string, read func(string) (T, error)) error {
	for _, entry := range list {
		v, err := read(entry)
		if err != nil {
			return &Error{Key: key, Entry: entry, Err: fmt.Errorf("has %q, but %w", entry, err)}
		}
		*to = append(*to, v)
	}
	return nil
}

func isControl(c rune) bool { return c < ' ' || c == 0x7f }
