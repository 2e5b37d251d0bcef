// Package pogo converts a Caddyfile with the options of Pogo's modules into the tables of pogod.toml. Each directive
// is converted, or named. The tables have the keys that keep Pogo's behaviour where pogod's defaults differ.
//
//	pogo.go         the walk over the file, and what is named
//	table.go        a table of pogod.toml, which takes only what a node would
//	values.go       words and their variables as values of TOML
//	site.go         the site and frankenphp
//	workers.go      the workers for pages
//	proxies.go      trusted_proxies
//	guards.go       what Caddy keeps from visitors
//	matchers.go     the conditions of a directive
//	environment.go  where a variable is set
//	plain.go        the guards and the root of a file that is not converted
//	jobs.go         pogo_queue, pogo_scheduler and pogo
//	websocket.go    pogo_websocket
package pogo

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"pogod/server/cli/scaffold/caddyfile"
	"pogod/server/config"
)

type directive = caddyfile.Directive

// Conversion is the result of Convert. Its lists have a line for each entry, with its place and without its arguments,
// which may be secrets.
type Conversion struct {
	Tables    []*Table
	Variables []string // the environment variables that a node needs for them
	HasHub    bool     // a site has pogo_websocket

	Differences []string // the directives that have no effect now, or another
	Open        []string // those without which a site would be open, gone or wrong

	HasFoldersWithoutPHP bool // Caddy runs no script at some paths
}

// Table returns the first table with that header. It adds an empty one if there is none.
func (c *Conversion) Table(header string) *Table {
	if i := slices.IndexFunc(c.Tables, func(t *Table) bool { return t.header == header }); i >= 0 {
		return c.Tables[i]
	}
	return c.add(header)
}

func (c *Conversion) add(header string) *Table {
	t := &Table{header: header}
	c.Tables = append(c.Tables, t)
	return t
}

// String returns all tables that have keys.
func (c *Conversion) String() string {
	var b strings.Builder
	for _, t := range c.Tables {
		if len(t.keys) > 0 {
			b.WriteString("\n" + t.String())
		}
	}
	return b.String()
}

var modules = []string{"pogo", "pogo_queue", "pogo_scheduler", "pogo_websocket"}

// IsUsed reports whether a Caddyfile has an option of one of Pogo's modules.
func IsUsed(file []directive) (found bool) {
	caddyfile.Walk(file, func(d directive) { found = found || slices.Contains(modules, d.Name()) })
	return found
}

// converter has what one directive leaves for later ones.
type converter struct {
	Conversion
	dir   string
	files []string // pogod.toml, the Caddyfile and what it imports
	site  site
	stops []directive // each gives a module's time to shut down
	apps  map[string]bool
}

// Convert converts what caddyfile.Read returns, for the application in dir.
func Convert(file []directive, dir string) *Conversion {
	c := &converter{dir: dir, files: []string{config.DefaultFile}, apps: map[string]bool{}}
	if len(file) > 0 {
		c.files = append(c.files, file[0].Files...)
	}
	for _, header := range []string{"[node]", "[php]", "[web]"} {
		c.add(header)
	}

	c.guards(file)
	c.otherRoots(file)
	for _, d := range file {
		switch {
		case len(d.Words) == 0:
			c.globalOptions(d.Block)
		case d.Name() == "import", d.Block == nil:
			c.unknown(d)
		default:
			c.convertSite(d)
		}
	}
	c.finishSite()
	c.shutdownTimeout()

	position := map[string]int{}
	caddyfile.Walk(file, func(d directive) { position[d.Place] = cmp.Or(position[d.Place], len(position)+1) })
	positionOf := func(line string) int {
		place, _, _ := strings.Cut(line, ": ")
		return position[place]
	}
	for _, lines := range [][]string{c.Differences, c.Open} {
		slices.SortStableFunc(lines, func(a, b string) int { return positionOf(a) - positionOf(b) })
	}
	return &c.Conversion
}

func (c *converter) globalOptions(all []directive) {
	for _, d := range all {
		switch d.Name() {
		case "frankenphp":
			c.frankenphp(d)
		case "pogo":
			c.pools(d)
		case "pogo_queue":
			c.queue(d)
		case "pogo_scheduler":
			c.scheduler(d)
		case "servers":
			c.servers(d)
		case "default_bind":
			c.site.hasDefaultBind = true
			c.unknown(d)
		case "order": // only Caddy needs it
		default:
			if d.Name() == "import" || d.IsVariable() { // it may hold default_bind
				c.unread(d)
			}
			c.unknown(d)
		}
	}
}

// differs names a directive.
func (c *converter) differs(d directive, why string, args ...any) {
	c.Differences = appendOnce(c.Differences, line(d, fmt.Sprintf(why, args...)))
}

// open names a directive that needs the user's decision. Only its first reason counts.
func (c *converter) open(d directive, why string, args ...any) {
	if !c.isOpen(d) {
		c.Open = append(c.Open, line(d, fmt.Sprintf(why, args...)))
	}
}

func (c *converter) isOpen(d directive) bool {
	start := line(d, "")
	return slices.ContainsFunc(c.Open, func(text string) bool { return strings.HasPrefix(text, start) })
}

func line(d directive, why string) string {
	name := caddyfile.Word{Text: d.Name()}.Rewrite(same, withoutDefault)
	return d.Place + ": " + name + ": " + why
}

func appendOnce(list []string, text string) []string {
	if slices.Contains(list, text) {
		return list
	}
	return append(list, text)
}

// advice has what to say of Caddy's own directives.
var advice = map[string]string{
	"pogo_upload": "pogod has no upload module",
	"import":      "its folder is not here, so it was not read",
	"admin":       "pogod has its own endpoint, in [admin]",
	"log":         "see [node] log_level and [web] access_log",
	"debug":       "see [node] log_level",
	"tls":         "see [web] tls and domains",
	"email":       "see [web] acme_email",
	"header":      "write a [[web.rule]] with headers",
	"redir":       "write a [[web.rule]] with redirect",
	"rewrite":     "a path that is no file goes to the index script; for more, write a [[web.rule]] with rewrite",
	"watch":       `[node] mode = "development" reloads changed code`,
}

// unknown names a directive that is left out, with its block.
func (c *converter) unknown(d directive) {
	switch why, isKnown := advice[d.Name()]; {
	case len(d.Words) == 0, c.isOpen(d):
	case d.Words[0].HasVariable():
		c.differs(d, "what this variable holds was not read")
	case isKnown:
		c.differs(d, "%s", why)
	default:
		c.differs(d, "it is left out")
	}
}

// options has the directives of a block by their names. Of two with one name, the last counts, as in Pogo.
type options map[string]directive

// take returns the last of those with these names, and removes them all. Its Words are nil if there is none.
func (o options) take(names ...string) (found directive) {
	for _, name := range names {
		if d, ok := o[name]; ok {
			found = d
		}
		delete(o, name)
	}
	return found
}

// within calls convert with the options of a block, and names those that it has not taken. why has the reasons.
func (c *converter) within(block []directive, why map[string]string, convert func(options)) {
	o := options{}
	for _, d := range block {
		o[d.Name()] = d
	}
	convert(o)

	for _, d := range block {
		switch _, isLeft := o[d.Name()]; {
		case isLeft && why[d.Name()] != "":
			c.differs(d, "%s", why[d.Name()])
		case isLeft:
			c.unknown(d)
		}
	}
}

// named returns those of a block with that name.
func named(block []directive, name string) []directive {
	return slices.DeleteFunc(slices.Clone(block), func(d directive) bool { return d.Name() != name })
}
