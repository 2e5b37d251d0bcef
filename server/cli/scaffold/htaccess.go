package scaffold

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"pogod/server/config"
	"pogod/server/web/audit"
	"pogod/server/web/htaccess"
	"pogod/server/web/rules"
)

// maxConverted is how many rules are made of .htaccess files. Every request passes them all.
const maxConverted = 100

// conversion turns the .htaccess files of a site into rules.
type conversion struct {
	web    config.Web // with the rules so far
	root   string     // as the configuration names it
	tree   *htaccess.Tree
	finder *audit.Finder // for the rules so far
	plain  *audit.Finder // for those without exceptions
	made   []converted
	missed []string // what is no denial, and has not become a rule, a line each
	open   []string // likewise, the denials whose rule is missing, or may close what the site needs
}

// convertHtaccess returns the rules for what the .htaccess files of a site deny and its recipe leaves open.
func (p *Plan) convertHtaccess(s site) []converted {
	c := conversion{root: s.root, web: config.Web{
		Root: filepath.Join(p.Dir, s.source), Index: s.index, Scripts: s.scripts, Rules: slices.Clone(s.rules),
	}}
	if s.scripts == nil {
		c.web.Scripts = []string{config.ScriptsOfRoot}
	}
	c.tree = htaccess.Walk(context.Background(), c.web.Root)
	c.tree.WithRoutes, c.tree.WithCapitals = true, true
	c.refresh()
	for _, f := range c.tree.Files {
		if s.serves(f.Dir) {
			c.convert(filepath.Join(s.source, f.Name()), f)
		}
	}
	if c.tree.Partial {
		c.missed = append(c.missed, "the site is large, so only a part of it was searched")
	}

	p.Unconverted = c.open
	p.Notes = append(p.Notes, c.notes()...)
	return c.made
}

func (c *conversion) notes() (all []string) {
	var stricter []string
	for _, r := range c.made {
		for _, reason := range r.stricter {
			stricter = append(stricter, printable("%s: %s", r.Name, reason))
		}
	}

	if len(c.made) > 0 {
		all = append(all, config.DefaultFile+" has rules for what the .htaccess files deny. Each is named after its line.")
	}
	if len(stricter) > 0 {
		all = append(all, "These rules refuse more than Apache does:\n  "+strings.Join(stricter, "\n  "))
	}
	if len(c.missed) > 0 {
		all = append(all, "This has no effect in pogod, and has not become a [[web.rule]]:\n  "+
			strings.Join(c.missed, "\n  "))
	}
	return all
}

// printable formats one line. Names of files and directives may have any characters.
func printable(format string, args ...any) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return unicode.ReplacementChar
		}
		return r
	}, fmt.Sprintf(format, args...))
}

func (c *conversion) convert(name string, f *htaccess.File) {
	// The exact rules come first, because they may make the others needless.
	for _, unclear := range []bool{false, true} {
		for _, g := range f.Guards {
			if g.Unclear != unclear || c.isCovered(g) {
				continue
			}

			where := fmt.Sprintf("%s:%d", name, g.Line)
			switch {
			case f.Err != nil:
				c.open = append(c.open, printable("%s was not read: %v%s", name, f.Err, c.widen(name, g)))
			case g.Filter:
				c.missed = append(c.missed, printable("%s refuses some unusual requests, but hides no file", where))
			default:
				c.add(where, g)
			}
		}
	}
	c.open, c.missed = slices.Compact(c.open), slices.Compact(c.missed)
	c.listOthers(name, f)
}

// isCovered reports whether a guard needs no rule. Without a path to try, that is known only of one that steers.
func (c *conversion) isCovered(g *htaccess.Guard) bool {
	finder := c.finder
	switch {
	case g.Kind == htaccess.Addresses, g.Kind == htaccess.Password:
		finder = c.finderWithout(func(r rules.Rule) bool { return hasExceptions(r) || admitsOthers(r, g) })
	case !g.Unclear: // the paths that are tried may miss the exceptions of another rule
		finder = c.plain
	}
	found, invented := c.tree.Samples(g)
	return finder.Gap(g) == nil && (len(found)+len(invented) > 0 || g.Steers())
}

// add makes the rule for a guard, or notes why that needs the user's decision.
func (c *conversion) add(where string, g *htaccess.Guard) {
	r, gap := ruleFor(&c.web, c.root, where, g), c.finder.Gap(g)
	exists := gap != nil && gap.Exists

	var doubt string
	switch err, needed := check(r.Rule), c.neededPaths(r, g); {
	case g.Unclear && !g.Wider && g.Steers():
		doubt = fmt.Sprintf("%s that a rule cannot repeat, and %s", g.Kind, gap)
	case g.Unclear && !g.Wider:
		doubt = "refuses requests by a condition or a pattern that a rule cannot repeat"
	case g.Steers() && !exists && len(c.made) >= maxConverted/2: // routes must leave room for denials
		c.missed = append(c.missed, printable("%s is a rewrite for paths where no file exists", where))
		return
	case len(c.made) == maxConverted:
		doubt = fmt.Sprintf("%s, but there are %d rules already", g.Kind, maxConverted)
	case err != nil:
		doubt = fmt.Sprintf("%s, but its rule would be refused: %v", g.Kind, err)
	case g.Wider && exists:
		doubt = fmt.Sprintf("%s, but the nearest rule closes %s, and Apache may serve that", g.Kind, gap.Path)
	case needed != nil:
		doubt = fmt.Sprintf("%s, but the nearest rule closes %s, and Apache may serve that", g.Kind, needed[0])
	default:
		c.keep(r)
		return
	}
	c.open = append(c.open, printable("%s %s%s", where, doubt, c.widen(where, g)))
}

// widen makes a rule for all that a guard may refuse, but for what every site needs. Its result ends the sentence
// about the guard's line.
func (c *conversion) widen(where string, g *htaccess.Guard) string {
	r := ruleFor(&c.web, c.root, where, g)
	for _, path := range c.neededPaths(r, g) {
		r.Except = append(r.Except, strings.Replace(path, wellKnownFile, rules.WellKnown+"/**", 1))
	}

	closesSite := !g.Steers() && refuses(&c.web, []rules.Rule{r.Rule}, "/any-page")
	if closesSite || len(c.made) == maxConverted || check(r.Rule) != nil {
		return " (no rule)"
	}
	c.keep(r)
	return " (wider rule)"
}

func (c *conversion) keep(r converted) {
	if len(c.made) == 0 || !c.made[len(c.made)-1].absorb(r) {
		c.made = append(c.made, r)
	}
	c.web.Rules = append(c.web.Rules, r.Rule)
	c.refresh()
}

// refresh makes the finders for the rules so far.
func (c *conversion) refresh() {
	c.finder, c.plain = audit.NewFinder(&c.web, c.tree), c.finderWithout(hasExceptions)
}

// finderWithout returns a finder for only some of the rules so far.
func (c *conversion) finderWithout(leftOut func(rules.Rule) bool) *audit.Finder {
	w := c.web
	w.Rules = slices.DeleteFunc(slices.Clone(w.Rules), leftOut)
	return audit.NewFinder(&w, c.tree)
}

func hasExceptions(r rules.Rule) bool { return r.Except != nil }

// admitsOthers reports whether a rule has other addresses or users than a guard. A finder asks only as a stranger.
func admitsOthers(r rules.Rule, g *htaccess.Guard) bool {
	return r.Allow != nil && !slices.Equal(r.Allow, g.Allowed) || r.Auth != "" && r.Auth != g.Users
}

// neededPaths returns the paths that every site needs, and that a rule refuses though its guard may not.
func (c *conversion) neededPaths(r converted, g *htaccess.Guard) (all []string) {
	for _, path := range []string{"/" + c.web.Index, wellKnownFile} {
		if (g.Unclear || !g.Has(path)) && !refuses(&c.web, nil, path) && refuses(&c.web, []rules.Rule{r.Rule}, path) {
			all = append(all, path)
		}
	}
	return all
}

// listOthers notes the directives of a file that are no guards.
func (c *conversion) listOthers(name string, f *htaccess.File) {
	var others []string
	count := map[string]int{}
	for _, line := range f.Others {
		count[line.Name]++
	}
	for _, line := range f.Others {
		if n := count[line.Name]; n == 1 {
			others = append(others, fmt.Sprintf("%s (line %d)", line.Name, line.Number))
		} else if n > 1 {
			others = append(others, fmt.Sprintf("%s (%d times from line %d)", line.Name, n, line.Number))
		}
		delete(count, line.Name)
	}
	if len(others) > 0 {
		c.missed = append(c.missed, printable("%s has %s", name, strings.Join(others, ", ")))
	}
}
