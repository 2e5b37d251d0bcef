package pogo

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"pogod/server/cli/scaffold/caddyfile"
)

// harmless has the directives that keep nobody from a page or a file. Any other may, unless guard knows better.
var harmless = strings.Fields(`encode header log log_append log_name log_skip skip_log vars map tracing metrics push
	request_body intercept handle_errors mercure vulcain pogo_websocket pogo_upload
	bind`) // without a listen, a node is on loopback

const (
	noRule   = "it has no rule"
	oneRoot  = "a node has one root for all paths"
	sendsAll = "a node sends the files of its root"
)

// guards names all lines of a file that may keep visitors from the application.
func (c *converter) guards(file []directive) {
	hasApplication := slices.ContainsFunc(file, servesApplication)
	for _, d := range file {
		switch {
		case d.Name() == "import" && (!hasApplication || !isOptionalImport(d)), d.IsVariable():
			c.unread(d)
		case d.Words == nil, !hasApplication:
		case servesApplication(d): // a node answers for every host
			if hasPath(d) {
				c.open(d, "a node answers at every path")
			}
			caddyfile.Walk(d.Block, func(d directive) {
				if d.Name() == "import" {
					c.unread(d)
				}
			})
			c.guardsIn(d, d.Block)
		case has(d, isRefusal) && (hasPath(d) || !has(d, servesOther)):
			c.open(d, "a node answers for every host, and at every path")
		}
	}
}

// isOptionalImport reports whether an import is for the further sites of a folder in the application, if there are any.
func isOptionalImport(d directive) bool {
	pattern := d.Args()[0]
	return strings.Contains(pattern.Text, "*") && !pattern.HasVariable() && !path.IsAbs(pattern.Text)
}

// unread names an import whose file is not here, or a line that is a variable, if that has a value.
func (c *converter) unread(d directive) {
	if d.Name() == "import" {
		c.open(d, "its file is not here, so it was not read")
		return
	}

	d.Words[0].Rewrite(same, func(v caddyfile.Variable) string {
		if where := c.definedIn(v.Name); where != "" {
			c.open(d, "it is set in %s, and what it holds was not read", where)
		}
		return ""
	})
}

// hasPath reports whether an address of a site ends with a path.
func hasPath(site directive) bool {
	return slices.ContainsFunc(site.Words, func(w word) bool { return pathOfAddress.MatchString(byDefault(w)) })
}

var pathOfAddress = regexp.MustCompile(`[^:/]/[^*\s]`)

func servesApplication(site directive) bool { return hasWithin(site, isApplication) }

func servesOther(d directive) bool { return d.Name() == "reverse_proxy" || d.Name() == "file_server" }

var isErrorStatus = regexp.MustCompile(`^[45]\d\d$`)

func isRefusal(d directive) bool {
	return d.Name() == "abort" || d.Name() == "error" ||
		d.Name() == "respond" && slices.ContainsFunc(d.Args(), func(w word) bool { return isErrorStatus.MatchString(w.Text) })
}

func (c *converter) guardsIn(site directive, block []directive) {
	for _, d := range block {
		if why := guard(site, d, block); why != "" {
			c.open(d, "%s", why)
		}

		switch {
		case isRoute(d):
			c.guardsIn(site, d.Block)
		case isPHP(d):
			c.guardsOfPHP(d)
		case d.IsVariable():
			c.unread(d)
		case d.Name() == "tls":
			for _, option := range d.Block {
				if option.IsVariable() {
					c.unread(option)
				}
			}
		}
	}
}

// guard says how a node differs if a directive of a site may keep visitors out, or else returns "".
func guard(site, d directive, siblings []directive) (why string) {
	name, m := d.Name(), matcherOf(site, d)
	switch {
	case isRoute(d) && !has(d, isPHP) && len(named(d.Block, "root")) > 0, hasOtherRoot(site, d):
		return oneRoot
	case isRoute(d) && !has(d, isApplication):
		return unless(!divertsFromPHP(d, siblings), noRule)
	case has(d, isApplication) && (isRoute(d) || isApplication(d)):
		return guardOfApplication(site, d, m)
	case slices.Contains(harmless, name), strings.HasPrefix(name, "@"), name == "import", d.IsVariable():
		return ""
	}

	switch name {
	case "root":
		last := rootOf(siblings, directive{})
		return unless(m == nil && folder(rootOf([]directive{d}, last)) == folder(last), oneRoot)
	case "tls":
		return unless(len(named(d.Block, "client_auth")) == 0, "a node asks for no client certificate")
	case "file_server":
		return unless(!slices.ContainsFunc(named(d.Block, "hide"), hidesFiles), sendsAll)
	case "try_files":
		return unless(triesPathFirst(d), sendsAll)
	case "reverse_proxy":
		return "a node passes no request on"
	case "respond":
		return unless(!isRefusal(d) && (m.has(isProbe) || m.has(isPreflight)), noRule)
	case "redir":
		return unless(keepsPath(d, m), noRule)
	case "rewrite":
		return unless(leadsToFrontScript(d, m), noRule)
	case "basic_auth", "basicauth", "forward_auth", "abort", "error":
		return noRule
	}
	return "it is left out, and may keep visitors out"
}

// hasOtherRoot reports whether a route or a file server sets a root that not all PHP of its site has.
func hasOtherRoot(site, d directive) bool {
	if !isRoute(d) && d.Name() != "file_server" {
		return false
	}
	root := rootOf(d.Block, directive{})
	return root.Words != nil &&
		slices.ContainsFunc(phpOf([]directive{site}), func(p php) bool { return folder(p.root) != folder(root) })
}

func unless(isHarmless bool, why string) string {
	if isHarmless {
		return ""
	}
	return why
}

// divertsFromPHP reports whether a route without PHP ends its requests with nothing. Of several handles, only one runs.
func divertsFromPHP(d directive, siblings []directive) bool {
	isHandle := func(d directive) bool { return strings.HasPrefix(d.Name(), "handle") }
	answers := func(d directive) bool {
		return servesOther(d) || slices.Contains([]string{"respond", "redir", "abort", "error", "mercure"}, d.Name())
	}
	hasPHPBehind := slices.ContainsFunc(siblings, func(d directive) bool { return !isHandle(d) && has(d, isPHP) })
	return isHandle(d) && !has(d, answers) && (len(d.Block) == 0 || !hasPHPBehind)
}

// guardOfApplication is guard for PHP, the hub, and the routes that lead to them.
func guardOfApplication(site, d directive, m matcher) (why string) {
	switch {
	case !m.all(func(condition directive) bool { return isAboutPath(condition) || isUpgrade(condition) }):
		return "a node answers all visitors, and not only those that match"
	case !has(d, isPHP):
		return ""
	case !m.all(isScript) && !reachesAll(site.Block, func(d directive) bool { return d.Name() == "php_server" }):
		return "a node serves its root at every path, and not only at those that match"
	case d.Name() == "php", d.Name() == "php_fastcgi":
		isServer := func(d directive) bool { return d.Name() == "file_server" || d.Name() == "php_server" }
		return unless(reachesAll(site.Block, isServer), sendsAll)
	}
	return ""
}

// reachesAll reports whether a block has a directive of a kind that no matcher keeps to some paths.
func reachesAll(block []directive, isOfKind func(directive) bool) bool {
	return slices.ContainsFunc(block, func(d directive) bool {
		return !hasMatcher(d) && (isOfKind(d) || isRoute(d) && reachesAll(d.Block, isOfKind))
	})
}

func (c *converter) guardsOfPHP(php directive) {
	for _, d := range php.Block {
		switch {
		case d.Name() == "file_server", d.Name() == "try_files" && !triesPathFirst(d):
			c.open(d, sendsAll)
		case d.Name() == "split" && slices.ContainsFunc(d.Args(), func(w word) bool { return w.Text != ".php" }):
			c.open(d, "a node runs only files that end with .php")
		}
	}
}

// hidesFiles reports whether a hide names more than scripts and names with a dot, which a node never sends.
func hidesFiles(hide directive) bool {
	return slices.ContainsFunc(hide.Args(), func(w word) bool { return !isNeverSent.MatchString(w.Text) })
}

var isNeverSent = regexp.MustCompile(`^(.*\.php|\.(git|env|ht)[\w.*]*)$`)

func triesPathFirst(d directive) bool {
	return len(d.Args()) > 0 && slices.Contains([]string{"{path}", "{uri}"}, d.Args()[0].Text)
}

// target returns the first argument after the matcher.
func target(d directive) string {
	if len(d.Args()) > 1 && isMatcher(d.Args()[0]) {
		d = withoutName(d)
	}
	return withoutName(d).Name()
}

// keepsPath reports whether a redirect only corrects the host, the scheme, or the slash of a folder.
func keepsPath(d directive, m matcher) bool {
	to := target(d)
	return strings.HasSuffix(to, "{uri}") && m != nil && m.all(isAboutHost) ||
		strings.HasSuffix(to, "path}/") && m.has(func(condition directive) bool { return condition.Name() == "file" })
}

// leadsToFrontScript reports whether a rewrite gives PHP the paths that are no files, as a node does.
func leadsToFrontScript(d directive, m matcher) bool {
	to, _, _ := strings.Cut(target(d), "?")
	if strings.HasSuffix(to, ".relative}") {
		return m != nil && m.all(func(condition directive) bool {
			return condition.Name() == "file" && !slices.ContainsFunc(named(condition.Block, "try_files"),
				func(d directive) bool { return !triesPathFirst(d) })
		})
	}
	return strings.HasSuffix(to, ".php") && m.has(isMissingFile) &&
		m.all(func(condition directive) bool { return isMissingFile(condition) || isNotMercure(condition) })
}
