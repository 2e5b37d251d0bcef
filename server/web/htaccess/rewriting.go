package htaccess

import (
	"math"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// rewriting follows the RewriteRules of a section from its top.
type rewriting struct {
	dir        string
	conditions []*directive // of the next rule
	list       lister
	redirects  int // how many were read

	passed   []Scope // no later rule sees these paths
	served   []Scope // nor the files that exist at these
	diverted []diversion
	rules    int // how many were read
}

// diversion has paths of which it is not known whether later rules see them.
type diversion struct {
	match
	until int // the last of those rules
}

// divert records such paths for the rules that d may keep them from.
func (r *rewriting) divert(d *directive, m match) {
	until := math.MaxInt
	for _, flag := range flags(d) {
		if count, err := strconv.Atoi(skippingFlag.ReplaceAllString(flag, "")); err == nil && !hasFlag(d, endingFlag) {
			until = r.rules + min(count, maxRewrites)
		}
	}
	r.diverted = append(r.diverted, diversion{m, until})
}

// rule returns the guards of the next rule.
func (r *rewriting) rule(d *directive) []Guard {
	lines := r.conditions
	r.conditions = nil
	r.rules++
	conditions := func() conditions { return readConditions(r.dir, d, lines) }

	switch keeps := d.arg(1) == "-"; {
	case refuses(d):
		return r.refusal(d, conditions())
	case hasFlag(d, chainingFlag):
		r.diverted = append(r.diverted, diversion{match{scope: folder(r.dir)}, r.rules + 1})
	case redirects(d):
		return r.redirection(d, lines)
	case keeps && hasFlag(d, endingFlag), hasFlag(d, skippingFlag):
		r.pass(d, conditions())
	case !keeps:
		return r.replacement(d, conditions())
	}
	return nil
}

// takesAll reports whether a pattern is one of the usual ways to match every path.
var takesAll = regexp.MustCompile(`^\^?(\(?\.[*+]\)?\$?|\.\??)?$`).MatchString

// matched returns the paths to which a rule applies, or its whole folder if they are not understood.
func (r *rewriting) matched(d *directive, c conditions) (all []match, understood bool) {
	pattern, negated := strings.CutPrefix(d.arg(0), "!")
	switch {
	case c.only != nil && takesAll(d.arg(0)):
		all, understood = []match{{scope: folder(r.dir)}}, true
	case negated:
		var spared Scope
		spared, understood = below(r.dir, withCase(d, pattern))
		all = []match{{scope: folder(r.dir), except: []Scope{spared}}}
	default:
		all, understood = paths(below, r.dir, withCase(d, pattern))
	}
	if !understood {
		all = []match{{scope: folder(r.dir)}}
	}

	for _, scopes := range c.only {
		all = narrowed(r.dir, all, scopes)
	}
	for i := range all {
		all[i].except = slices.Concat(all[i].except, c.except)
	}
	return slices.DeleteFunc(all, func(m match) bool { return m.scope.empty }), understood
}

// narrowed returns the parts of some matches in dir that lie in one of some scopes.
func narrowed(dir string, all []match, scopes []Scope) (parts []match) {
	for _, m := range all {
		if m.scope.expr != folder(dir).expr && len(all)*len(scopes) > maxParts {
			m.wider = true
			parts = append(parts, m)
			continue
		}
		for _, s := range scopes {
			both, exact := intersection(dir, m.scope, s)
			parts = append(parts, match{both, m.except, m.wider || !exact})
		}
	}
	return parts
}

// maxParts bounds how conditions multiply the matches of a rule.
const maxParts = 20

// pass records the paths that a rule keeps from later ones.
func (r *rewriting) pass(d *directive, c conditions) {
	all, understood := r.matched(d, c)
	certain := understood && !c.unknown && !c.unusual && !c.partial && c.methods == nil && !c.missing &&
		!hasFlag(d, skippingFlag)
	for _, m := range all {
		switch {
		case !certain, m.wider, len(m.except) > 0:
			r.divert(d, m)
		case c.exists:
			r.served = append(r.served, m.scope)
		default:
			r.passed = append(r.passed, m.scope)
		}
	}
}

// guards returns a guard for each match of a rule, without the paths that earlier rules have passed.
func (r *rewriting) guards(kind Kind, d *directive, c conditions) (all []Guard) {
	found, understood := r.matched(d, c)
	for _, m := range found {
		doubted := slices.ContainsFunc(r.diverted, func(other diversion) bool {
			return r.rules <= other.until && other.overlaps(m.scope)
		})
		all = append(all, Guard{
			Kind: kind, Scope: m.scope, Except: slices.Concat(m.except, overlapping(r.passed, m.scope)),
			Wider: m.wider, Unclear: !understood || c.unknown || doubted,
		})
	}
	return all
}

// refusal returns the guards of a rule that answers with an error.
func (r *rewriting) refusal(d *directive, c conditions) []Guard {
	if c.methods != nil && len(c.methods) == 0 {
		return nil
	}

	all := r.guards(Deny, d, c)
	for i := range all {
		g := &all[i]
		g.Methods, g.Filter = c.methods, c.unusual
		g.Wider = g.Wider || c.exists
		g.Unclear = g.Unclear || c.missing || len(overlapping(r.served, g.Scope)) > 0
	}
	if c.partial && !c.unusual {
		all = append(all, Guard{Filter: true})
	}
	return all
}

// replacement returns the guards of a rule that lets something else answer, even where a file exists.
func (r *rewriting) replacement(d *directive, c conditions) []Guard {
	switch {
	case !c.reachesFiles():
		return nil
	case c.private: // it is no route, so it counts even where no file exists yet
		return r.withoutServed(r.guards(Deny, d, c))
	}

	target, _, _ := strings.Cut(d.arg(1), "?")
	if !strings.HasPrefix(target, "/") {
		target = r.dir + target
	}
	target = path.Clean(target)
	itself, _ := compile(begin(target) + "$") // target is quoted

	all := r.withoutServed(r.guards(Replace, d, c))
	for i := range all {
		g := &all[i]
		g.Except = slices.Concat(g.Except, overlapping([]Scope{itself}, g.Scope))
		g.Target = target
		g.Unclear = g.Unclear || hasVariable(d.arg(1)) || strings.Contains(d.arg(1), "?")
	}
	return all
}

// hasVariable reports whether a target is more than plain text. The groups of a rule are not Apache's.
func hasVariable(target string) bool { return strings.ContainsAny(target, `$%\`) }

// withoutServed excepts the files that earlier rules have served.
func (r *rewriting) withoutServed(all []Guard) []Guard {
	for i := range all {
		all[i].Except = slices.Concat(all[i].Except, overlapping(r.served, all[i].Scope))
	}
	return all
}

// overlapping returns those of some scopes that overlap another.
func overlapping(some []Scope, other Scope) []Scope {
	return slices.DeleteFunc(slices.Clone(some), func(s Scope) bool { return !s.overlaps(other) })
}
