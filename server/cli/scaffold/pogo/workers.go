package pogo

import (
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"pogod/internal/lists"
)

// worker is a worker script of FrankenPHP.
type worker struct {
	from, file, count directive
	env               []directive
	match             []word
	isOfSite          bool // it is in php_server, and not among the global options
	isInRoot          bool // its path is relative to the root, and not to the working directory
}

func (c *converter) worker(d directive, w worker) {
	w.from = d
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
			w.match = append(w.match, d.Args()...)
		case "name":
		default:
			c.unknown(d)
		}
	}

	if len(w.file.Args()) == 0 {
		c.differs(d, "it names no file")
		return
	}
	c.site.workers = append(c.site.workers, w)
}

// script returns the path of the file that it names, as it is from the working directory.
func (w worker) script(root word) word {
	file := w.file.Args()[0]
	if w.isInRoot && !path.IsAbs(byDefault(file)) && !strings.HasPrefix(file.Text, "{$") {
		file.Text = root.Text + "/" + strings.TrimPrefix(file.Text, "./")
	}
	return file
}

func (w worker) matchesAll() bool {
	return slices.ContainsFunc(w.match, func(pattern word) bool { return pattern.Text == "*" || pattern.Text == "/*" })
}

// isSamePath reports whether two paths may be one. One of them may be that of a container, such as /app/public, or
// begin with a variable.
func isSamePath(a, b word) bool {
	x, y := path.Clean(byDefault(a)), path.Clean(byDefault(b))
	endsWith := func(whole, end string, ofEnd word) bool {
		isOpen := !path.IsAbs(end) && path.IsAbs(whole) || path.IsAbs(end) && strings.HasPrefix(ofEnd.Text, "{$")
		return isOpen && (end == "." || strings.HasSuffix("/"+whole, "/"+strings.TrimPrefix(end, "/")))
	}
	return x == y || endsWith(x, y, b) || endsWith(y, x, a)
}

// pageWorkers converts the workers that answer the site's pages: those of the script that matches every path, or else
// of the index script. The site's own go before a global one.
func (c *converter) pageWorkers(t *Table, root word, index string) {
	all, script := c.site.workers, word{Text: root.Text + "/" + index}
	if i := slices.IndexFunc(all, worker.matchesAll); i >= 0 {
		script = all[i].script(root)
	}
	runsScript := func(w worker) bool { return isSamePath(w.script(root), script) }
	hasOwn := slices.ContainsFunc(all, func(w worker) bool { return w.isOfSite && runsScript(w) })

	var taken []worker
	for _, w := range all {
		switch {
		case runsScript(w) && w.isOfSite == hasOwn:
			taken = append(taken, w)
		case w.match != nil:
			c.open(w.from, "a node has one worker for pages, so another script would answer these paths")
		default:
			c.differs(w.from, "a node has one worker for pages, that of the index script")
		}
	}
	if taken != nil && c.set(t, "worker", c.text(taken[0].script(root)), taken[0].from) {
		c.joinWorkers(t, taken)
	}
}

// joinWorkers gives the node's one worker the threads of all, and their environment.
func (c *converter) joinWorkers(t *Table, all []worker) {
	first := all[0]
	for _, w := range all[1:] {
		c.differs(w.from, "the workers of one script share their processes")
		if !maps.Equal(w.environment(), first.environment()) {
			c.open(w.from, "its env differs from that of %s, and a node has one for all pages", first.from.Place)
		}
	}

	sum := 0
	for _, w := range all {
		sum += int(numberOf(w.count))
	}
	switch {
	case len(all) == 1:
		c.setAmount(t, "processes", first.count)
	case slices.ContainsFunc(all, worker.hasOpenCount):
		c.differs(first.from, "not all workers of its script have a fixed num: see [web] processes")
	default:
		c.set(t, "processes", strconv.Itoa(sum), first.from)
	}
	for _, d := range first.env {
		c.pair("[web]", "env", d, d.Args())
	}
}

func (w worker) environment() map[string]string {
	all := map[string]string{}
	for _, d := range w.env {
		texts := lists.Map(d.Args(), func(w word) string { return w.Text })
		all[withoutName(d).Name()] = strings.Join(texts, " ")
	}
	return all
}

func (w worker) hasOpenCount() bool { return numberOf(w.count) <= 0 || w.count.Args()[0].HasVariable() }
