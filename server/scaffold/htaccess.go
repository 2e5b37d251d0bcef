package scaffold

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"pogod/server/config"
	"pogod/server/htaccess"
	"pogod/server/web/audit"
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
	made   []converted
	missed []string // what is no denial, and has not become a rule, a line each
	open   []string // likewise, the denials
}

// convertHtaccess returns the rules for what the .htaccess files of a site deny and its recipe leaves open.
func (p *Plan) convertHtaccess(s site) []converted {
	c := conversion{root: s.root, web: config.Web{
		Root: filepath.Join(p.Dir, s.source), Index: s.index, Scripts: s.scripts, Rules: slices.Clone(s.rules),
	}}
	if s.scripts == nil {
		c.web.Scripts = []string{config.AllScripts}
	}
	c.tree = htaccess.Walk(context.Background(), c.web.Root)
	c.finder = audit.NewFinder(&c.web, c.tree)
	for _, f := range c.tree.Files {
		top, _, _ := strings.Cut(f.Dir[1:], "/")
		if s.source == s.root || top == "" || isAsset(top) {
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
		all = append(all, "pogod does not follow .htaccess files, so "+config.DefaultFile+
			" has rules for what they deny. Each is named after its line.")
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
	line := fmt.Sprintf("%q", fmt.Sprintf(format, args...))
	return line[1 : len(line)-1]
}

func (c *conversion) convert(name string, f *htaccess.File) {
	for _, g := range f.Guards {
		if c.isCovered(g) {
			continue
		}
		where := fmt.Sprintf("%s:%d", name, g.Line)
		if f.Err != nil {
			c.open = append(c.open, printable("%s was not read: %v", name, f.Err))
		} else if err := c.add(where, g); err != nil {
			c.open = append(c.open, printable("%s %v", where, err))
		}
	}
	c.open = slices.Compact(c.open)
	c.listOthers(name, f)
}

// isCovered reports whether a guard needs no rule. Without a path to try, that is known only of a rewrite.
func (c *conversion) isCovered(g *htaccess.Guard) bool {
	found, invented := c.tree.Samples(g)
	return c.finder.Gap(g) == nil && (len(found)+len(invented) > 0 || g.Kind == htaccess.Replace)
}

// add makes the rule for a guard. Its error continues a sentence about the guard's line.
func (c *conversion) add(where string, g *htaccess.Guard) error {
	switch {
	case g.Unclear && !g.Wider && g.Kind == htaccess.Replace:
		return fmt.Errorf("%s that a rule cannot repeat, and %s", g.Kind, c.finder.Gap(g))
	case g.Unclear && !g.Wider:
		return errors.New("refuses requests by a condition or a pattern that a rule cannot repeat")
	case len(c.made) == maxConverted:
		return fmt.Errorf("%s, but there are %d rules already", g.Kind, maxConverted)
	}

	r := ruleFor(&c.web, c.root, where, g)
	if err := r.Check(); err != nil {
		return fmt.Errorf("%s, but its rule would be refused: %w", g.Kind, err)
	}
	if needed := c.neededPath(r, g); needed != "" {
		return fmt.Errorf("%s, but the nearest rule would also refuse %s", g.Kind, needed)
	}

	c.made = append(c.made, r)
	c.web.Rules = append(c.web.Rules, r.Rule)
	c.finder = audit.NewFinder(&c.web, c.tree)
	return nil
}

// neededPath returns a path that a rule refuses though the site may need it, or "".
func (c *conversion) neededPath(r converted, g *htaccess.Guard) string {
	if gap := c.finder.Gap(g); g.Wider && gap != nil && gap.Exists {
		return gap.Path
	}
	for _, path := range []string{"/" + c.web.Index, wellKnownFile} {
		if (g.Wider || !g.Has(path)) && !refuses(&c.web, nil, path) && refuses(&c.web, []rules.Rule{r.Rule}, path) {
			return path
		}
	}
	return ""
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
