package pogo

import (
	"net"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"pogod/internal/lists"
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

// worker is a worker script of FrankenPHP.
type worker struct {
	from, file, count directive
	env               []directive
	isInRoot          bool // its path is relative to the root, and not to the working directory
	hasMatch          bool
}

func withArgs(d directive, args ...word) directive {
	d.Words = slices.Concat(d.Words[:1], args)
	return d
}

func (c *converter) convertSite(d directive) {
	if has(d, isApplication) { // a node answers for every host
		c.guards(d, d.Block)
	}
	if has(d, isPHP) && c.site.head.Words == nil {
		c.site.head = d
		c.route(d.Block, directive{}, directive{})
		return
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

func isApplication(d directive) bool { return isPHP(d) || d.Name() == "pogo_websocket" }

func isRoute(d directive) bool {
	return d.Name() == "route" || d.Name() == "handle" || d.Name() == "handle_path"
}

func isPHP(d directive) bool { return d.Name() == "php_server" || d.Name() == "php" }

// route converts the directives of a site. root is that of the blocks around them, and matched one that has a matcher.
func (c *converter) route(block []directive, root, matched directive) {
	for _, d := range named(block, "root") {
		if args := d.Args(); len(args) == 1 || len(args) == 2 && args[0].Text == "*" {
			root = withArgs(d, args[len(args)-1])
		} else {
			c.differs(d, "a node has one root for all paths")
		}
	}

	for _, d := range block {
		hasMatcher := len(d.Args()) > 0 && d.Args()[0].Text != "*"
		switch name := d.Name(); {
		case isRoute(d):
			c.staticRoute(d, hasMatcher)
			if hasMatcher {
				c.route(d.Block, root, d)
			} else {
				c.route(d.Block, root, matched)
			}
		case isPHP(d):
			c.phpServer(d, root, hasMatcher || matched.Words != nil)
		case name == "pogo_websocket":
			c.websocket(d)
		case isGuard(d): // guards has named it
		case name == "root", name == "encode", strings.HasPrefix(name, "@"): // a node compresses by default
		case name == "file_server" && !hasMatcher && len(named(d.Block, "hide")) == len(d.Block):
		default:
			c.unknown(d)
		}
	}
}

// staticRoute names a route without PHP that has its own root, or only sends the files of some paths.
func (c *converter) staticRoute(d directive, hasMatcher bool) {
	switch {
	case has(d, isPHP):
	case len(named(d.Block, "root")) > 0:
		c.differs(d, "a node has one root for all paths")
	case hasMatcher && len(named(d.Block, "file_server")) > 0:
		c.differs(d, "PHP now runs at these paths too, unless you set [web] scripts")
	}
}

func (c *converter) phpServer(d, root directive, isForSomePaths bool) {
	if c.site.php.Words != nil {
		c.differs(d, "a node has one root and one index script, so only the first counts")
		return
	}

	c.site.php, c.site.root = d, root
	hasOwnRoot := len(named(d.Block, "root")) > 0
	if isForSomePaths && d.Name() == "php_server" {
		c.differs(d, "a node serves its root at every path, and not only at those that match")
	}
	for _, d := range d.Block {
		switch name := d.Name(); {
		case name == "root" && len(d.Args()) == 1:
			c.site.root = d
		case name == "index":
			c.site.index = d
		case name == "env":
			c.pair("[web]", "env", d, lists.Map(d.Args(), func(w word) word { return c.withoutPlaceholders(d, w) }))
		case name == "worker":
			c.worker(d, hasOwnRoot)
		case name == "file_server": // guards has named it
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
			c.worker(d, false)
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

func (c *converter) worker(d directive, isInRoot bool) {
	w := worker{from: d, isInRoot: isInRoot}
	if args := d.Args(); len(args) > 0 {
		w.file = withArgs(d, args[0])
		if len(args) > 1 {
			w.count = withArgs(d, args[1])
		}
	}

	for _, d := range d.Block {
		switch d.Name() {
		case "file":
			w.file = d
		case "num":
			w.count = d
		case "env":
			w.env = append(w.env, d)
		case "match":
			w.hasMatch = true
			c.differs(d, "the worker answers every path that is no file")
		case "name":
		default:
			c.unknown(d)
		}
	}
	c.site.workers = append(c.site.workers, w)
}

func (c *converter) servers(d directive) {
	for _, d := range d.Block {
		if args := d.Args(); d.Name() == "trusted_proxies" && len(args) > 1 && args[0].Text == "static" {
			c.set(c.Table("[web]"), "trusted_proxies", c.list(networks(args[1:])), d)
		} else {
			c.unknown(d)
		}
	}
}

// networks spells out Caddy's private_ranges.
func networks(words []word) (all []word) {
	for _, w := range words {
		if w.Text != "private_ranges" {
			all = append(all, w)
			continue
		}
		for network := range strings.FieldsSeq("10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 127.0.0.0/8 fd00::/8 ::1") {
			all = append(all, word{Text: network})
		}
	}
	return all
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

	// Of the workers of several applications, that in this site's root comes first.
	script, _ := c.local(path.Join(byDefault(root), index))
	if i := slices.IndexFunc(s.workers, func(w worker) bool { return c.runs(w, root, script) }); i > 0 {
		s.workers[0], s.workers[i] = s.workers[i], s.workers[0]
	}
	for _, w := range s.workers {
		c.pageWorker(t, w, root, index)
	}
}

// script returns the path of the file that it names, as it is from the working directory.
func (w worker) script(root word) word {
	file := w.file.Args()[0]
	if w.isInRoot && !path.IsAbs(byDefault(file)) && !strings.HasPrefix(file.Text, "{$") {
		file.Text = root.Text + "/" + strings.TrimPrefix(file.Text, "./")
	}
	return file
}

// runs reports whether a worker's file is that script of the application.
func (c *converter) runs(w worker, root word, script string) bool {
	if len(w.file.Args()) == 0 {
		return false
	}
	file, _ := c.local(byDefault(w.script(root)))
	return file == script
}

// root sets the document root, and returns it. Without one, Caddy serves its working directory.
func (c *converter) root(t *Table) word {
	root := word{Text: "."}
	if d := c.site.root; d.Words != nil {
		root.Text = strings.TrimRight(c.withoutPlaceholders(d, d.Args()[0]).Text, "/")
		if !c.set(t, "root", c.text(root), d) {
			return word{Text: "public"}
		}
	}

	if !root.HasVariable() && path.Clean(root.Text) == "." {
		t.Set("root", `"."`, "")
	}
	c.hideConfiguration(byDefault(root))
	return root
}

// local returns a path as it is from the application's folder.
func (c *converter) local(name string) (_ string, isInside bool) {
	if !filepath.IsAbs(name) {
		name = filepath.Join(c.dir, name)
	}
	name, err := filepath.Rel(c.dir, name)
	return name, err == nil && filepath.IsLocal(name)
}

// pageWorker takes the worker that answers the site's pages: that of its index script, or one that matches paths.
func (c *converter) pageWorker(t *Table, w worker, root word, index string) {
	if len(w.file.Args()) == 0 {
		c.differs(w.from, "it names no file")
		return
	}

	file := w.script(root)
	if t.Has("worker") || !w.hasMatch && path.Base(byDefault(file)) != path.Base(index) {
		c.differs(w.from, "a node has one worker for pages, that of the index script")
		return
	}

	if script, _ := c.local(path.Join(byDefault(root), index)); !w.hasMatch && !c.runs(w, root, script) &&
		!file.HasVariable() && !root.HasVariable() {
		c.differs(w.from, "it now answers the pages, though its path is not that of the site's index script")
	}
	if c.set(t, "worker", c.text(file), w.from) {
		c.setAmount(t, "processes", w.count)
		for _, d := range w.env {
			c.pair("[web]", "env", d, d.Args())
		}
	}
}

// listen converts an address that has no TLS. A certificate is only ordered if somebody asks for it.
func (c *converter) listen(t *Table, head directive) {
	first := strings.TrimSuffix(head.Name(), ",")
	address, isPlain := strings.CutPrefix(first, "http://")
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
