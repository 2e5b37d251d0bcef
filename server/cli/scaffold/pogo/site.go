package pogo

import (
	"net"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"pogod/server/cli/scaffold/caddyfile"
	"pogod/server/config"
)

// site is what is known of the one site that a node serves.
type site struct {
	head    directive // its addresses
	php     directive // its php_server or php
	root    directive // with the path as its only argument
	index   directive
	workers []worker

	hasDefaultBind bool
}

func withArgs(d directive, args ...word) directive {
	d.Words = slices.Concat(d.Words[:1], args)
	return d
}

func (c *converter) convertSite(d directive) {
	if c.site.head.Words == nil && hasWithin(d, isPHP) {
		c.site.head = d
		c.route(d.Block, directive{})
		return
	}

	if !hasWithin(d, isPHP) && hasWithin(d, servesOther) {
		c.open(d, "a node serves one site, so this one would be gone")
	}
	c.differs(d, "a node serves one site, so of this one only pogo_websocket counts")
	caddyfile.Walk(d.Block, func(d directive) {
		if d.Name() == "pogo_websocket" {
			c.websocket(d)
		}
	})
}

// has reports whether a directive, or one within it, is of a kind.
func has(d directive, isOfKind func(directive) bool) (found bool) {
	caddyfile.Walk([]directive{d}, func(d directive) { found = found || isOfKind(d) })
	return found
}

func hasWithin(d directive, isOfKind func(directive) bool) bool {
	return slices.ContainsFunc(d.Block, func(d directive) bool { return has(d, isOfKind) })
}

func isApplication(d directive) bool { return isPHP(d) || d.Name() == "pogo_websocket" }

func isRoute(d directive) bool {
	return d.Name() == "route" || d.Name() == "handle" || d.Name() == "handle_path"
}

func isPHP(d directive) bool {
	return slices.Contains([]string{"php_server", "php", "php_fastcgi"}, d.Name())
}

// route converts the directives of a site. root is that of the blocks around them.
func (c *converter) route(block []directive, root directive) {
	root = rootOf(block, root)
	for _, d := range block {
		switch name := d.Name(); {
		case isRoute(d):
			if hasMatcher(d) && !has(d, isPHP) && len(named(d.Block, "file_server")) > 0 {
				c.differs(d, "only the scripts directly in the root run, until you add others to [web] scripts")
				c.HasFoldersWithoutPHP = true
			}
			c.route(d.Block, root)
		case isPHP(d):
			c.phpServer(d, root)
		case name == "pogo_websocket":
			c.websocket(d)
		case name == "root", name == "encode", strings.HasPrefix(name, "@"): // a node compresses by default
		case name == "file_server" && len(d.Args()) == 0 && len(named(d.Block, "hide")) == len(d.Block):
		default:
			c.unknown(d)
		}
	}
}

// otherRoots names each application that the file has beside the first.
func (c *converter) otherRoots(file []directive) {
	all := phpOf(file)
	for _, p := range all {
		if folder(p.root) != folder(all[0].root) {
			c.open(p.directive, "a node has one root, so the pages of this one would be gone")
		}
	}
}

func (c *converter) phpServer(d, root directive) {
	if c.site.php.Words != nil {
		c.differs(d, "a node has one root and one index script, so only the first counts")
		return
	}

	c.site.php, c.site.root = d, root
	hasOwnRoot := len(named(d.Block, "root")) > 0
	for _, d := range d.Block {
		switch name := d.Name(); {
		case name == "root" && len(d.Args()) == 1:
			c.site.root = d
		case name == "index":
			c.site.index = d
		case name == "env":
			c.pair("[web]", "env", d, d.Args())
		case name == "worker":
			c.worker(d, worker{isOfSite: true, isInRoot: hasOwnRoot})
		case name == "resolve_root_symlink", name == "try_files" && isUsualOrder(d.Args()): // a node does the same
		default:
			c.unknown(d)
		}
	}
}

// isUsualOrder reports whether try_files takes the path itself, and in the end a script.
func isUsualOrder(files []word) bool {
	return len(files) >= 2 && files[0].Text == "{path}" && strings.HasSuffix(files[len(files)-1].Text, ".php") &&
		!slices.ContainsFunc(files[1:len(files)-1], func(w word) bool { return !strings.HasPrefix(w.Text, "{path}/") })
}

const inProcesses = "[web], each [[worker]] and each [[pool]] have their own processes and max_processes"

func (c *converter) frankenphp(d directive) {
	for _, d := range d.Block {
		switch d.Name() {
		case "worker":
			c.worker(d, worker{})
		case "php_ini":
			if d.Block == nil {
				c.pair("[php]", "ini", d, d.Args())
			}
			for _, setting := range d.Block {
				c.pair("[php]", "ini", setting, setting.Words)
			}
		case "num_threads", "max_threads":
			c.differs(d, inProcesses)
		default:
			c.unknown(d)
		}
	}
}

// pair sets a name with its value, in a key that is a table.
func (c *converter) pair(header, key string, d directive, words []word) {
	if len(words) != 2 || words[0].HasVariable() {
		c.unknown(d)
		return
	}
	c.set(c.Table(header), key+"."+config.TOML(words[0].Text), c.text(words[1]), d)
}

// finishSite writes [web], once the global options and the site are both known.
func (c *converter) finishSite() {
	s, t := &c.site, c.Table("[web]")
	if s.php.Words == nil {
		t.Set("enabled", "false", "no site of the Caddyfile runs PHP")
		for _, w := range s.workers {
			c.differs(w.from, "no site runs PHP")
		}
		return
	}

	c.listen(t, s.head)
	root := c.root(t)
	index := "index.php"
	if len(s.index.Args()) > 0 && s.index.Args()[0].Text != "off" && c.setText(t, "index", s.index) {
		index = byDefault(s.index.Args()[0])
	} else if s.index.Words != nil {
		c.differs(s.index, "a path that is no file goes to index.php")
	}
	if s.php.Name() == "php" {
		t.Set("scripts", config.TOML([]string{index}), "")
		c.differs(s.php, "only the index script runs, until you add others to [web] scripts")
	}

	c.pageWorkers(t, root, index)
}

// root sets the document root, and returns it. Without one, Caddy serves its working directory.
func (c *converter) root(t *Table) word {
	root := word{Text: "."}
	if d := c.site.root; d.Words != nil {
		root.Text = strings.TrimRight(withVariables(d.Args()[0]).Text, "/")
		if !c.set(t, "root", c.text(root), d) {
			c.open(d, "a node would serve public in its place")
			return word{Text: "public"}
		}
	}

	if !root.HasVariable() && path.Clean(root.Text) == "." {
		t.Set("root", `"."`, "")
	}
	c.hideConfiguration(byDefault(root))
	return root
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

// local returns a path as it is from the application's folder.
func (c *converter) local(name string) (_ string, isInside bool) {
	if !filepath.IsAbs(name) {
		name = filepath.Join(c.dir, name)
	}
	name, err := filepath.Rel(c.dir, name)
	return name, err == nil && filepath.IsLocal(name)
}

// listen converts an address that has no TLS. A certificate is only ordered if somebody asks for it.
func (c *converter) listen(t *Table, head directive) {
	address, isPlain := strings.CutPrefix(head.Name(), "http://")
	host, port, err := net.SplitHostPort(address)
	if err != nil && isPlain {
		host, port = address, "80"
	}
	_, err = strconv.Atoi(port)

	switch {
	case head.Words[0].HasVariable():
		c.differs(head, "this address is not known: see [web] listen, and domains for HTTPS")
		return
	case err != nil || !isPlain && port != "80" && (host != "" || port == "443" || len(named(head.Block, "tls")) > 0):
		c.differs(head, "the node has no HTTPS until you set [web] domains or tls")
		return
	case host == "localhost":
		host = "127.0.0.1"
	case host != "" && net.ParseIP(host) == nil:
		c.differs(head, "the node answers for every host")
		host = ""
	}

	if c.site.hasDefaultBind || len(named(head.Block, "bind")) > 0 {
		return // it is named, and the default is loopback
	}
	c.set(t, "listen", config.TOML(net.JoinHostPort(host, port)), head)
	if len(head.Words) > 1 {
		c.differs(head, "the node listens only at the first address")
	}
}
