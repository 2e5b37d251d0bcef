package scaffold

import (
	"context"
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
	made   []rules.Rule
	missed []string // what has not become a rule, a line each
}

// convertHtaccess returns the rules for what the .htaccess files of a site deny and its recipe leaves open.
func (p *Plan) convertHtaccess(s site) []rules.Rule {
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

	if len(c.made) > 0 {
		p.Notes = append(p.Notes, "pogod does not follow .htaccess files, so "+config.DefaultFile+
			" has rules for what they deny. Each is named after its line.")
	}
	if len(c.missed) > 0 {
		p.Notes = append(p.Notes, "This has no effect in pogod, and has not become a [[web.rule]]:\n  "+
			strings.Join(c.missed, "\n  "))
	}
	return c.made
}

// miss notes something that the user must see to. Names of files and directives may have any characters.
func (c *conversion) miss(format string, args ...any) {
	line := fmt.Sprintf("%q", fmt.Sprintf(format, args...))
	c.missed = append(c.missed, line[1:len(line)-1])
}

func (c *conversion) convert(name string, f *htaccess.File) {
	for _, g := range f.Guards {
		where := fmt.Sprintf("%s:%d", name, g.Line)
		switch {
		case c.finder.Gap(g) == nil:
		case f.Err != nil:
			c.miss("%s was not read: %v", name, f.Err)
		case g.Unclear:
			c.miss("%s refuses some requests in a way that is not understood", where)
		case len(c.made) == maxConverted:
			c.miss("%s %s, but there are %d rules already", where, g.Kind, maxConverted)
		default:
			c.add(where, g)
		}
	}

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
		c.miss("%s has %s", name, strings.Join(others, ", "))
	}
}

// add makes the rule for a guard. Where it cannot do the same, it lets fewer requests pass, never more.
func (c *conversion) add(where string, g *htaccess.Guard) {
	r := rules.Rule{Name: where, Path: audit.Patterns(g.Scope), Method: g.Methods}
	likeRoot := func(pattern string) bool { return strings.HasPrefix(pattern, "/"+c.root+"/") }
	if r.Path == nil || slices.ContainsFunc(r.Path, likeRoot) { // the configuration takes that for a mistake
		r.Path = nil
		r.Regex = []string{g.Scope.Regex()}
	}
	for _, scope := range g.Except {
		opened := audit.Patterns(scope)
		if opened == nil {
			c.miss("%s has an exception that is no pattern, so its rule refuses that too", where)
		}
		r.Except = append(r.Except, opened...)
	}

	switch g.Kind {
	case htaccess.Deny:
		r.Deny = forbidden
	case htaccess.NoPHP:
		r.NoPHP = true
	case htaccess.Addresses:
		r.Allow = g.Allowed
	case htaccess.Password:
		if problem := c.usersProblem(g.Users); problem != "" {
			c.miss("%s %s, but its rule denies everybody until you give it auth: %s", where, g.Kind, problem)
			r.Deny = forbidden
		} else {
			r.Auth, r.Realm = g.Users, g.Realm
		}
	}

	if err := r.Check(); err != nil {
		c.miss("%s %s, but its rule would be refused: %v", where, g.Kind, err)
		return
	}
	c.made = append(c.made, r)
	c.web.Rules = append(c.web.Rules, r)
	c.finder = audit.NewFinder(&c.web, c.tree)
}

// usersProblem says why a rule cannot have an htpasswd file, or returns "".
func (c *conversion) usersProblem(file string) string {
	if err := rules.CheckUsers(file); err != nil {
		return err.Error()
	}
	if c.web.Publishes(file) {
		return "visitors could download " + file
	}
	return ""
}
