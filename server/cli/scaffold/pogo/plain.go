package pogo

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Served is what a node would serve of an application.
type Served struct {
	Root         string // relative to the application's folder
	OtherScripts bool   // there are scripts that would run, beside the index script
}

// Guards is for a Caddyfile that is not converted. It returns what Conversion.Open would, and the lines by which Caddy
// serves less than a node.
func Guards(file []directive, dir string, node Served) []string {
	c := &converter{dir: dir}
	c.guards(file)

	all := phpOf(file)
	if len(all) == 0 {
		return c.Open
	}
	if filepath.IsLocal(node.Root) && !slices.ContainsFunc(all, func(p php) bool { return c.covers(p.root, node.Root) }) {
		c.open(all[0].root, "a node would serve %s, which is not within this root", node.Root)
	}
	if node.OtherScripts && !slices.ContainsFunc(all, func(p php) bool { return p.runsAll }) {
		c.open(all[0].directive, "a node also runs scripts that do not match, unless you set [web] scripts")
	}
	return c.Open
}

// php is a directive that runs PHP.
type php struct {
	directive
	root    directive // with the path as its only argument, or without words
	runsAll bool      // no matcher keeps it to some scripts
}

func phpOf(file []directive) (all []php) {
	var find func(site directive, block []directive, root directive)
	find = func(site directive, block []directive, root directive) {
		root = rootOf(block, root)
		for _, d := range block {
			if isRoute(d) {
				find(site, d.Block, root)
			} else if isPHP(d) {
				all = append(all, php{d, rootOf(d.Block, root), matcherOf(site, d).all(isAnyScript)})
			}
		}
	}

	for _, site := range file {
		find(site, site.Block, directive{})
	}
	return all
}

// rootOf returns the root that a block sets for all paths, or else that of the blocks around it.
func rootOf(block []directive, outer directive) directive {
	for _, d := range named(block, "root") {
		if args := d.Args(); len(args) > 0 && !hasMatcher(d) {
			outer = withArgs(d, args[len(args)-1])
		}
	}
	return outer
}

// folder returns the path of a root. Without one, Caddy serves its working directory.
func folder(root directive) string {
	if root.Words == nil {
		return "."
	}
	return filepath.Clean(byDefault(root.Args()[0]))
}

// covers reports whether a folder of the application is within a root. The path of a container, such as /app/public,
// stands for the longest of its ends that is a folder here.
func (c *converter) covers(root directive, served string) bool {
	name := folder(root)
	if local, isInside := c.local(name); isInside {
		name = local
	} else {
		for name != "" && (filepath.IsAbs(name) || !filepath.IsLocal(name) || !isFolder(filepath.Join(c.dir, name))) {
			_, name, _ = strings.Cut(name, "/")
		}
	}

	below, err := filepath.Rel(filepath.Clean(name), served)
	return err == nil && filepath.IsLocal(below)
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
