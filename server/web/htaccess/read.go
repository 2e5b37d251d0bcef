package htaccess

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// lister returns the names in a folder, whose path is relative to that of the file.
type lister func(dir string) []string

// read finds the guards in the text of the file in dir.
func read(dir, text string, list lister) *File {
	f := &File{Dir: dir}
	top := &section{scope: folder(dir)}
	f.sections = []*section{top}
	all := parse(text)
	if countPatterns(all) > maxPatterns {
		return unreadable(dir, fmt.Errorf("it has more than %d sections and rewrites that deny or open", maxPatterns))
	}
	if countRewrites(all) > maxRewrites {
		return unreadable(dir, fmt.Errorf("it has more than %d rewrites and conditions about paths", maxRewrites))
	}
	f.gather(top, all)

	for _, s := range f.sections {
		s.settle()
		for _, family := range families {
			f.Guards = append(f.Guards, s.settled[family]...)
		}
		f.Guards = append(f.Guards, s.refusedURLs(dir, list)...)
		f.Others = append(f.Others, s.others()...)
	}
	f.ownRewrites = top.hasOwnRewrites()
	f.Guards = splitInvented(f.Guards)
	f.Guards = slices.DeleteFunc(f.Guards, func(g *Guard) bool { return g.Scope.empty })
	slices.SortStableFunc(f.Guards, func(a, b *Guard) int { return cmp.Compare(a.Line, b.Line) })
	slices.SortFunc(f.Others, func(a, b Line) int { return cmp.Compare(a.Number, b.Number) })
	f.Others = slices.Compact(f.Others)
	return f
}

// splitInvented moves the methods that no rule can list into filters of their own.
func splitInvented(guards []*Guard) (all []*Guard) {
	for _, g := range guards {
		if known := slices.Index(g.Methods, inventedMethod); known >= 0 {
			all = append(all, &Guard{Kind: Deny, Line: g.Line, Scope: g.Scope, Unclear: true, Filter: true})
			if g.Methods = g.Methods[:known]; known == 0 {
				continue
			}
		}
		all = append(all, g)
	}
	return all
}

// maxPatterns is how many patterns a file may have. Each is compared with all others.
const maxPatterns = 200

func countPatterns(all []*directive) (n int) {
	for _, d := range all {
		if d.name[0] == '<' || refuses(d) || d.arg(1) == "-" {
			n++
		}
		n += countPatterns(d.inside)
	}
	return n
}

// maxRewrites is how many patterns of mod_rewrite are read. Redirects are counted apart: some files have thousands.
const maxRewrites = 1_000

func countRewrites(all []*directive) (n int) {
	conditions := 0
	for _, d := range all {
		switch {
		case d.name == "rewritecond" && testsPath(d):
			conditions++
		case d.name == "rewriterule" && redirects(d):
			conditions = 0
		case d.name == "rewriterule":
			n, conditions = n+conditions+1, 0
		}
		n += countRewrites(d.inside)
	}
	return n + conditions
}

// unreadable stands for a file that may deny anything in dir.
func unreadable(dir string, err error) *File {
	return &File{Dir: dir, Err: err, Guards: []*Guard{{Kind: Deny, Scope: folder(dir), Unclear: true}}}
}

// gather sorts directives into s, and into new sections.
func (f *File) gather(s *section, all []*directive) {
	for _, d := range all {
		switch {
		case d.name == "<ifmodule" && !hasModule(d.arg(0)), d.name == "<ifversion" && !isVersion(d.args):
		case d.name == "<ifmodule", d.name == "<ifversion":
			f.gather(s, d.inside)
		case d.name[0] != '<', strings.HasPrefix(d.name, "<require"):
			s.lines = append(s.lines, d)
		default:
			for _, inner := range s.narrow(f.Dir, d) {
				f.sections = append(f.sections, inner)
				f.gather(inner, d.inside)
			}
		}
	}
}

// usualModule matches the modules that Apache is taken to have.
var usualModule = regexp.MustCompile(`^(mod_)?` +
	`(auth[nz]?_\w+|access_compat|alias|dir|expires|headers|mime|rewrite|setenvif|version|php\d*)(\.c|_module)$`)

// hasModule reports whether the lines of <IfModule> count. Those about an unusual module count either way.
func hasModule(name string) bool {
	name, absent := strings.CutPrefix(name, "!")
	return !absent || !usualModule.MatchString(strings.ToLower(name))
}

// isVersion reports whether Apache 2.4 meets the condition of <IfVersion>. One that is not understood counts as met.
func isVersion(args []string) bool {
	condition := strings.Join(args, "")
	version := strings.TrimLeft(condition, "<=>")
	order := strings.Compare("2.4.99", version)
	switch strings.TrimSuffix(condition, version) {
	case "<", "<=":
		return order < 0
	case ">", ">=":
		return order > 0
	}
	return !strings.HasPrefix(version, "2.2")
}

// needless has the directives that are read elsewhere in this package, or that nobody misses under pogod.
var needless = strings.Fields(`allow authbasicprovider authgroupfile authname authtype authuserfile deny indexignore
	options order require <requireall <requireany <requirenone rewritebase rewritecond rewriteengine satisfy
	serversignature`)

// others returns the directives that are no guards, and would be missed.
func (s *section) others() (all []Line) {
	for _, d := range s.lines {
		_, aboutPHP := runsPHP(d)
		opens := d.name == "allow" || d.name == "require" && d.says("all", "granted")
		switch {
		case opens && !s.opens(): // no exception is made of it
		case aboutPHP, slices.Contains(needless, d.name), refuses(d), isUsualRewrite(d):
			continue
		case d.name == "directoryindex" && strings.HasPrefix(d.arg(0), "index."):
			continue
		}
		all = append(all, Line{d.line, strings.TrimPrefix(d.written, "<")})
	}
	return all
}

// open gives the guards of f the exceptions that later, which is f or a file below it, makes.
func (f *File) open(later *File) {
	for i, s := range f.sections {
		for j, t := range later.sections {
			follows := later != f || j > i
			if t.byName != s.byName {
				follows = t.byName
			}
			if follows && t.opens() && !s.byPath {
				s.yieldTo(t)
			}
			if follows && (t.revives(s) || t.changesUsers(s)) {
				later.Guards = append(later.Guards, t.unclearAt(t.lines[0].line)...)
			}
		}
	}
}

// yieldTo excepts the scope of t from the guards that t replaces.
func (s *section) yieldTo(t *section) {
	for family, guards := range s.settled {
		instead, replaces := t.settled[family]
		if !replaces || slices.ContainsFunc(instead, func(g *Guard) bool { return g.Kind == Deny || g.Kind == NoPHP }) {
			continue
		}
		for _, g := range guards {
			if g.Scope.overlaps(t.scope) {
				g.Except = append(g.Except, t.scope)
			}
		}
	}
}
