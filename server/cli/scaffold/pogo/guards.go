package pogo

import (
	"path/filepath"
	"slices"
	"strings"

	"pogod/server/config"
)

// guards names those directives in a block of a site that keep visitors out.
func (c *converter) guards(site directive, block []directive) {
	for _, d := range block {
		switch {
		case isGuard(d):
			c.Open = appendOnce(c.Open, line(d, "it has no rule"))
		case has(d, isApplication) && isForSomeVisitors(site, d):
			c.Open = appendOnce(c.Open, line(d, "a node answers visitors from any address"))
		case d.Name() == "php" && !sendsAllFiles(site.Block):
			c.Open = appendOnce(c.Open, line(d, "a node sends the files of its root"))
		}
		if isPHP(d) {
			for _, off := range named(d.Block, "file_server") {
				c.Open = appendOnce(c.Open, line(off, "a node sends the files of its root"))
			}
		}
		if isRoute(d) {
			c.guards(site, d.Block)
		}
	}
}

// sendsAllFiles reports whether a block has a file server that no matcher keeps to some paths.
func sendsAllFiles(block []directive) bool {
	return slices.ContainsFunc(block, func(d directive) bool {
		if args := d.Args(); len(args) > 0 && !slices.Contains([]string{"*", "/*", "browse"}, args[0].Text) {
			return false
		}
		return d.Name() == "file_server" || d.Name() == "php_server" || isRoute(d) && sendsAllFiles(d.Block)
	})
}

// isForSomeVisitors reports whether a directive has a matcher that looks at the visitor's address.
func isForSomeVisitors(site, d directive) bool {
	namesAddress := func(d directive) bool {
		return slices.ContainsFunc(d.Words, func(w word) bool {
			return strings.Contains(w.Text, "remote_ip") || strings.Contains(w.Text, "client_ip")
		})
	}
	isItsMatcher := func(m directive) bool { return m.Name() == d.Args()[0].Text && has(m, namesAddress) }
	return len(d.Args()) > 0 && strings.HasPrefix(d.Args()[0].Text, "@") && has(site, isItsMatcher)
}

// isGuard reports whether a directive keeps visitors from something.
func isGuard(d directive) bool {
	switch d.Name() {
	case "basic_auth", "basicauth", "forward_auth", "abort", "error":
		return true
	case "handle", "handle_path": // an empty one keeps its paths from the other handles
		return len(d.Block) == 0 && len(d.Args()) > 0
	case "respond":
		isRefusal := func(w word) bool { return len(w.Text) == 3 && w.Text >= "400" && w.Text <= "499" }
		return slices.ContainsFunc(d.Args(), isRefusal)
	case "hide":
		return slices.ContainsFunc(d.Args(), func(w word) bool { return w.Text != "*.php" }) // a node sends no script
	case "tls":
		return len(named(d.Block, "client_auth")) > 0
	case "file_server":
		return slices.ContainsFunc(d.Block, isGuard)
	}
	return false
}

// hideConfiguration denies those of its files that are under the root, because Caddy hides its own.
func (c *converter) hideConfiguration(root string) {
	folder, isInside := c.local(root)
	if !isInside { // on the server, it may be the application's folder
		folder = "."
	}

	var paths []string
	for _, file := range c.files {
		if below, err := filepath.Rel(folder, file); err == nil && filepath.IsLocal(below) {
			paths = append(paths, "/"+below)
		}
	}
	if paths != nil {
		rule := c.add("[[web.rule]]")
		rule.Set("name", `"the configuration"`, "")
		rule.Set("path", config.TOML(paths), "")
		rule.Set("deny", "true", "")
	}
}
