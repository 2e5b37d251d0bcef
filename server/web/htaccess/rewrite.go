package htaccess

import (
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
)

// flags returns those of a RewriteRule or RewriteCond, in lower case.
func flags(d *directive) []string {
	list := strings.ToLower(strings.Join(d.args[min(2, len(d.args)):], ","))
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune("[],", r) })
}

var (
	refusingFlag    = regexp.MustCompile(`^(f|forbidden|g|gone|(r|redirect)=[45]\d\d)$`)
	redirectingFlag = regexp.MustCompile(`^(r|redirect)(=|$)`)
	endingFlag      = regexp.MustCompile(`^(l|last|end|pt|passthrough)$`)
	skippingFlag    = regexp.MustCompile(`^(s|skip)=`)
	chainingFlag    = regexp.MustCompile(`^(c|chain)$`)
	noCaseFlag      = regexp.MustCompile(`^(nc|nocase)$`)
	refusingStatus  = regexp.MustCompile(`^([45]\d\d|(?i:gone))$`)
)

func hasFlag(d *directive, flag *regexp.Regexp) bool {
	return slices.ContainsFunc(flags(d), flag.MatchString)
}

// refuses reports whether a directive answers with an error.
func refuses(d *directive) bool {
	if d.name == "redirect" || d.name == "redirectmatch" {
		return refusingStatus.MatchString(d.arg(0))
	}
	return d.name == "rewriterule" && hasFlag(d, refusingFlag)
}

// statusOfRefusal returns 404 or 410 if a directive refuses with that, or else 0.
func statusOfRefusal(d *directive) int {
	said := flags(d)
	if d.name != "rewriterule" {
		said = []string{strings.ToLower(d.arg(0))}
	}
	for _, word := range said {
		switch word[strings.IndexByte(word, '=')+1:] {
		case "404":
			return http.StatusNotFound
		case "410", "g", "gone":
			return http.StatusGone
		}
	}
	return 0
}

// hasOwnRewrites reports whether a section takes the place of the RewriteRules in the folders above.
func (s *section) hasOwnRewrites() bool {
	isRewrite := func(d *directive) bool { return strings.HasPrefix(d.name, "rewrite") }
	inherits := strings.HasPrefix(strings.ToLower(s.last("rewriteoptions").arg(0)), "inherit")
	return slices.ContainsFunc(s.lines, isRewrite) && !inherits
}

// redirects reports whether a RewriteRule sends the visitor elsewhere.
func redirects(d *directive) bool {
	return !refuses(d) && (hasFlag(d, redirectingFlag) || strings.Contains(d.arg(1), "://"))
}

// isUsualRewrite reports whether a directive keeps the path, or leads to the front controller.
func isUsualRewrite(d *directive) bool {
	usual := slices.Contains([]string{"-", "index.php", "app.php"}, path.Base(d.arg(1)))
	return d.name == "rewriterule" && !hasFlag(d, redirectingFlag) && usual
}

// withCase makes the expression of a RewriteRule or RewriteCond ignore case, if its flags say so.
func withCase(d *directive, expr string) string {
	if hasFlag(d, noCaseFlag) {
		return "(?i)" + expr
	}
	return expr
}

// refusedURLs returns the guards of mod_rewrite and mod_alias.
func (s *section) refusedURLs(dir string, list lister) (all []*Guard) {
	r := rewriting{dir: dir, list: list}
	off, rewrote := s.last("rewriteengine").says("off"), false
	for _, d := range s.lines {
		var guards []Guard
		switch {
		case d.name == "rewritecond":
			r.conditions = append(r.conditions, d)
		case d.name == "rewriterule" && !off:
			guards = r.rule(d)
		case d.name == "redirectmatch" && refuses(d):
			guards = refusedPaths(dir, d.arg(1))
		case d.name == "redirect" && refuses(d):
			guards = refusedPaths(dir, "^"+regexp.QuoteMeta(strings.TrimSuffix(d.arg(1), "/"))+"(/|$)")
		case redirectsSection(d) && (s.byName || s.byPath):
			guards = []Guard{{Kind: Redirect, Scope: s.scope}}
		case strings.HasPrefix(d.name, "redirect"):
			guards = r.alias(d)
		}

		for _, g := range guards {
			g.Line, g.source = d.line, byAlias
			if d.name == "rewriterule" {
				g.source, g.afterRewrite = byRewrite, rewrote
			}
			if refuses(d) {
				g.Status = statusOfRefusal(d)
			}
			if s.byName || s.byPath { // it has two patterns
				g.Unclear = true
				if d.name == "rewriterule" && takesAll(d.arg(0)) && !g.Filter {
					g.Scope = s.scope
				}
			}
			all = append(all, s.guard(g))
		}
		rewrote = rewrote || d.name == "rewriterule" && d.arg(1) != "-" && !refuses(d) && !redirects(d)
	}
	return all
}

// refusedPaths returns the guards for an expression about the whole path, which counts only below dir.
func refusedPaths(dir, expr string) (all []Guard) {
	found, ok := wholePaths(dir, expr)
	if !ok {
		return []Guard{{Unclear: true, Filter: isOverlong(expr)}}
	}
	for _, m := range found {
		all = append(all, Guard{Kind: Deny, Scope: m.scope, Except: m.except, Wider: m.wider})
	}
	return all
}

// wholePaths returns the matches of an expression about the whole path. It fails if none lies below dir: the site was
// then served below a prefix, which is not known.
func wholePaths(dir, expr string) (all []match, ok bool) {
	all, ok = paths(within, dir, expr)
	return all, ok && slices.ContainsFunc(all, func(m match) bool { return !m.scope.empty })
}
