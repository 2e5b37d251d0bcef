package htaccess

import (
	"regexp"
	"slices"
	"strings"
)

// section has the directives that apply to the same requests.
type section struct {
	scope   Scope
	except  []Scope  // what a lookaround takes from scope
	byName  bool     // it lies in <Files>, and so is applied after all that do not
	byPath  bool     // it lies in an <If> about the path, which is applied last
	wider   bool     // scope has more paths than it is about
	unclear bool     // it depends on something that is not understood, so scope may have too much
	methods []string // of <Limit>; nil: all
	around  *section
	lines   []*directive

	settled map[family][]*Guard // by each family that it speaks of; no guard: it opens
	users   string              // its own AuthUserFile, if that is absolute
	waived  bool                // its Satisfy any lets some requests past its Require
}

// narrow returns the section that d begins in s, once for each match of its pattern.
func (s *section) narrow(dir string, d *directive) (all []*section) {
	inner := section{
		scope: s.scope, byName: s.byName, byPath: s.byPath, wider: s.wider, unclear: s.unclear, methods: s.methods,
		except: s.except, around: s,
	}
	if d.name == "<limit" || d.name == "<limitexcept" {
		inner.methods = limitedMethods(d)
		return []*section{&inner}
	}

	inner.byName = inner.byName || strings.HasPrefix(d.name, "<files")
	found, understood := sectionMatches(dir, d)
	if !understood || s.byName || s.byPath { // a scope has one pattern
		inner.unclear = true
		return []*section{&inner}
	}
	for _, m := range found {
		part := inner
		part.scope, part.except, part.wider, part.byPath = m.scope, m.except, m.wider, d.name == "<if"
		all = append(all, &part)
	}
	return all
}

// limitedMethods returns those that a <Limit> or <LimitExcept> is about.
func limitedMethods(d *directive) []string {
	listed := strings.Fields(strings.ToUpper(strings.Join(d.args, " ")))
	if d.name == "<limit" {
		return listed
	}
	if slices.Contains(listed, "GET") {
		listed = append(listed, "HEAD")
	}
	isListed := func(method string) bool { return slices.Contains(listed, method) }
	return append(slices.DeleteFunc(slices.Clone(knownMethods), isListed), inventedMethod)
}

// aboutPath matches the condition of an <If> that only searches the path, with the expression and its flag.
var aboutPath = regexp.MustCompile(`^\s*%\{REQUEST_URI\}\s*=~\s*(?:m#([^#]*)#|m?/([^/]*)/)(i?)\s*$`)

// sectionMatches returns the paths that a section is about.
func sectionMatches(dir string, d *directive) (all []match, ok bool) {
	switch m := aboutPath.FindStringSubmatch(d.arg(0)); {
	case d.name == "<filesmatch":
		return names(dir, d.arg(0))
	case d.name == "<files" && d.arg(0) == "~":
		return names(dir, d.arg(1))
	case d.name == "<files":
		scope, ok := wildcards(dir, d.arg(0))
		return []match{{scope: scope}}, ok
	case d.name == "<if" && m != nil && m[3] == "i":
		return wholePaths(dir, "(?i)"+m[1]+m[2])
	case d.name == "<if" && m != nil:
		return wholePaths(dir, m[1]+m[2])
	}
	return nil, false
}

// opens reports whether what the section allows becomes an exception to other guards.
func (s *section) opens() bool {
	return !s.unclear && !s.wider && !s.byPath && s.methods == nil && s.except == nil
}

// guard completes a guard with the requests that the section is about.
func (s *section) guard(g Guard) *Guard {
	if g.Scope.re == nil {
		g.Scope, g.Except = s.scope, slices.Clone(s.except)
	}
	if g.Methods == nil {
		g.Methods = s.methods
	}
	g.limited = g.Methods
	if slices.Contains(g.Methods, "GET") { // whoever limits GET means to keep people out
		g.Methods = nil
	}

	unclear := g.Unclear || g.Filter || s.unclear
	g.Wider = (g.Wider || s.wider) && !unclear
	g.Unclear = unclear || g.Wider
	if g.Unclear && g.Kind != NoPHP && !g.Steers() {
		g.Kind = Deny
	}
	return &g
}

// last returns the last directive of that name in the section, or else in those around it, or an empty one.
func (s *section) last(name string) *directive {
	for ; s != nil; s = s.around {
		for _, d := range slices.Backward(s.lines) {
			if d.name == name {
				return d
			}
		}
	}
	return &directive{}
}
