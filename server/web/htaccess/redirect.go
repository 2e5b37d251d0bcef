package htaccess

import (
	"cmp"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// A redirect is a guard only for the files that exist behind it. Some sites have thousands for pages that are gone.

var (
	// keepsPath reports whether the path of a target has a part of the request. Such a redirect moves, and hides nothing.
	keepsPath = regexp.MustCompile(`^[^?]*(\$\d|%\{(REQUEST_URI|SCRIPT_URL))`).MatchString
	// quotesCondition is the same for a part that a condition has matched. Without one, "%20" is a space.
	quotesCondition = regexp.MustCompile(`^[^?]*%\d`).MatchString

	permanentFlag = regexp.MustCompile(`^((r|redirect)=)?(301|308|permanent)$`)
	isStatus      = regexp.MustCompile(`(?i)^(\d{3}|permanent|temp|seeother)$`).MatchString
)

// redirection returns the guards of a RewriteRule that redirects. It has none if it leads to another host or scheme.
func (r *rewriting) redirection(d *directive, lines []*directive) []Guard {
	tests := func(names func(string) bool) bool {
		return slices.ContainsFunc(lines, func(d *directive) bool { return names(d.arg(0)) })
	}
	target := d.arg(1)
	changesSite := tests(namesSite) && strings.Contains(target, "://")
	moves := keepsPath(target) || len(lines) > 0 && quotesCondition(target)
	if !tests(namesVisitor) && (changesSite || moves) {
		return nil
	}

	return r.redirected(d.arg(0), target, hasFlag(d, permanentFlag), func() []Guard {
		c := readConditions(r.dir, d, lines)
		if !c.reachesFiles() {
			return nil
		}
		return r.withoutServed(r.guards(Redirect, d, c))
	})
}

// redirectsSection reports whether a Redirect has only a target. It is then for all files of its section.
func redirectsSection(d *directive) bool {
	return d.name == "redirect" && (len(d.args) == 1 || len(d.args) == 2 && isStatus(d.arg(0)))
}

// alias returns the guards of a Redirect or RedirectMatch that is no refusal.
func (r *rewriting) alias(d *directive) []Guard {
	if len(d.args) < 2 {
		return nil
	}
	from, target := d.args[len(d.args)-2], d.args[len(d.args)-1]
	permanent := d.name == "redirectpermanent" || permanentFlag.MatchString(strings.ToLower(d.arg(0)))
	guards := func(expr string) []Guard {
		pattern := strings.Replace(expr, "^"+r.dir, "^", 1)
		return r.redirected(pattern, target, permanent, func() []Guard { return refusedPaths(r.dir, expr) })
	}

	switch {
	case d.name == "redirectmatch" && keepsPath(target):
		return nil
	case d.name == "redirectmatch":
		return guards(from)
	}

	from = "^" + regexp.QuoteMeta(strings.TrimSuffix(from, "/"))
	below := guards(from + "/.")
	for i := range below {
		below[i].Unclear = true // Apache appends the rest of the path
	}
	return append(guards(from+"$"), below...)
}

// redirected completes the guards of a redirect. It reads them only if a file may match the pattern.
func (r *rewriting) redirected(pattern, target string, permanent bool, read func() []Guard) []Guard {
	if !r.mayMatchFile(pattern) {
		return nil
	}
	if r.redirects++; r.redirects == maxRewrites {
		return []Guard{{Kind: Redirect, Unclear: true}}
	} else if r.redirects > maxRewrites {
		return nil
	}

	to, err := url.Parse(target)
	if err != nil {
		to = &url.URL{}
	} else if to.Host == "" && !strings.HasPrefix(target, "/") {
		to.Path, target = r.dir+to.Path, r.dir+target
	}
	// A redirect of /index.php to / hides nothing.
	itself, _ := compile(begin(cmp.Or(to.Path, "/")) + `(?:index\.(?:php|html))?$`) // the path is quoted

	all := slices.DeleteFunc(read(), func(g Guard) bool { return g.Scope.re == nil })
	for i := range all {
		g := &all[i]
		g.Kind, g.Target, g.Status = Redirect, target, http.StatusFound
		if permanent {
			g.Status = http.StatusMovedPermanently
		}
		g.Except = append(g.Except, overlapping([]Scope{itself}, g.Scope)...)
		g.Unclear = g.Unclear || hasVariable(target)
	}
	return all
}

// mayMatchFile reports whether a name in the folder begins as a pattern does.
func (r *rewriting) mayMatchFile(pattern string) bool {
	rest, anchored := strings.CutPrefix(pattern, "^")
	re, err := regexp.Compile(rest)
	if !anchored || err != nil {
		return true
	}
	prefix, _ := re.LiteralPrefix()
	return r.hasBeginning("", prefix)
}

// hasBeginning reports whether a path below dir begins so, in any case.
func (r *rewriting) hasBeginning(dir, prefix string) bool {
	name, rest, isFolder := strings.Cut(prefix, "/")
	return slices.ContainsFunc(r.list(dir), func(entry string) bool {
		if isFolder {
			return strings.EqualFold(entry, name) && r.hasBeginning(dir+entry+"/", rest)
		}
		return strings.EqualFold(entry[:min(len(entry), len(name))], name)
	})
}
