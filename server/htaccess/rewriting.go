package htaccess

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// rewriting follows the RewriteRules of a section from its top.
type rewriting struct {
	dir        string
	conditions []*directive // of the next rule

	passed   []Scope // no later rule sees these paths
	served   []Scope // nor the files that exist at these
	diverted []match // it is not known whether later rules see these
}

// rule returns the guards of the next rule.
func (r *rewriting) rule(d *directive) []Guard {
	lines := r.conditions
	r.conditions = nil
	conditions := func() conditions { return readConditions(r.dir, lines, takesAll(d.arg(0))) }

	switch keeps := d.arg(1) == "-"; {
	case refuses(d):
		return r.refusal(d, conditions())
	case hasFlag(d, chainingFlag):
		r.diverted = append(r.diverted, match{scope: folder(r.dir)})
	case redirects(d):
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
	case c.only != nil:
		understood = true
		for _, scope := range c.only {
			all = append(all, match{scope: scope})
		}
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

	for i := range all {
		all[i].except = slices.Concat(all[i].except, c.except)
	}
	return slices.DeleteFunc(all, func(m match) bool { return m.scope.empty }), understood
}

// pass records the paths that a rule keeps from later ones.
func (r *rewriting) pass(d *directive, c conditions) {
	all, understood := r.matched(d, c)
	certain := understood && !c.unknown && !c.missing && !hasFlag(d, skippingFlag)
	for _, m := range all {
		switch {
		case !certain, m.wider, len(m.except) > 0:
			r.diverted = append(r.diverted, m)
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
		doubted := slices.ContainsFunc(r.diverted, func(other match) bool { return other.overlaps(m.scope) })
		all = append(all, Guard{
			Kind: kind, Scope: m.scope, Except: slices.Concat(m.except, overlapping(r.passed, m.scope)),
			Wider: m.wider, Unclear: !understood || c.unknown || doubted,
		})
	}
	return all
}

// refusal returns the guards of a rule that answers with an error.
func (r *rewriting) refusal(d *directive, c conditions) []Guard {
	all := r.guards(Deny, d, c)
	for i := range all {
		g := &all[i]
		g.Wider = g.Wider || c.exists
		g.Unclear = g.Unclear || c.missing || len(overlapping(r.served, g.Scope)) > 0
	}
	return all
}

// replacement returns the guards of a rule that lets something else answer, even where a file exists. One that depends
// on a header or the like has none, because it hides no file from those who want it.
func (r *rewriting) replacement(d *directive, c conditions) []Guard {
	if c.missing || c.unknown {
		return nil
	}

	target, _, _ := strings.Cut(d.arg(1), "?")
	if !strings.HasPrefix(target, "/") {
		target = r.dir + target
	}
	target = path.Clean(target)
	itself, _ := compile(begin(target) + "$") // target is quoted

	all := r.guards(Replace, d, c)
	for i := range all {
		g := &all[i]
		g.Except = slices.Concat(g.Except, overlapping(append([]Scope{itself}, r.served...), g.Scope))
		g.Target = target
		g.Unclear = g.Unclear || strings.ContainsAny(d.arg(1), `?$%\`) // the groups of a rule are not Apache's
	}
	return all
}

// overlapping returns those of some scopes that overlap another.
func overlapping(some []Scope, other Scope) []Scope {
	return slices.DeleteFunc(slices.Clone(some), func(s Scope) bool { return !s.overlaps(other) })
}
