// Package audit compares [web] with the files under its root. It finds each .htaccess that denies what the rules leave
// open, and each entry of [web] scripts that names nothing. Whether something is open is asked of the web server's
// own code.
package audit

import (
	"context"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"pogod/server/config"
	"pogod/server/web"
	"pogod/server/web/htaccess"
)

// Warning is something that was found, and what to do about it.
type Warning struct{ Text, Advice string }

// Report is the result of an audit.
type Report struct {
	Htaccess []Warning // those about a file that exists come first
	Scripts  []Warning // also of rules that refuse the index script

	Denying int  // how many .htaccess files have a guard
	Partial bool // the root is too large to be searched whole
}

// maxPerFile is how many gaps of one .htaccess are named.
const maxPerFile = 20

// Pages audits a configuration. It reads many folders, and returns early when ctx ends. With RulesUnknown it reads no
// .htaccess, because the rule that is missing may close any gap.
func Pages(ctx context.Context, w *config.Web) Report {
	r := Report{Scripts: append(refusedIndex(w), idleScripts(w)...)}
	if w.RulesUnknown != nil {
		return r
	}

	tree := htaccess.Walk(ctx, w.Root)
	r.Partial = tree.Partial
	r.Scripts = append(r.Scripts, unlisted(w, tree)...)

	finder := NewFinder(w, tree)
	var leaks, others []Warning
	for _, f := range tree.Files {
		if len(f.Guards) > 0 {
			r.Denying++
		}
		proven, possible := gapsOf(ctx, finder, w.Root, f)
		leaks = append(leaks, proven...)
		others = append(others, possible...)
	}
	r.Htaccess = slices.Concat(leaks, others)
	return r
}

// gapsOf warns of the guards of a file that have a gap. It is proven if the guard is understood and the path exists.
func gapsOf(ctx context.Context, finder *Finder, root string, f *htaccess.File) (proven, possible []Warning) {
	name := filepath.Join(root, f.Name())
	for _, g := range f.Guards {
		if ctx.Err() != nil {
			break
		}
		switch gap := finder.Gap(g); {
		case gap == nil:
		case gap.Exists && !g.Unclear:
			proven = append(proven, describe(name, f, g, gap))
		default:
			possible = append(possible, describe(name, f, g, gap))
		}
	}

	if more := len(proven) + len(possible) - maxPerFile; more > 0 {
		proven = proven[:min(len(proven), maxPerFile)]
		possible = append(possible[:maxPerFile-len(proven)], Warning{
			fmt.Sprintf("%s has more denials that no rule replaces: %d", name, more),
			`see to those that are named, and "pogod doctor" names the next`,
		})
	}
	return proven, possible
}

// keys has what a rule needs in place of each kind of guard.
var keys = map[htaccess.Kind]string{
	htaccess.Deny: "deny = true", htaccess.NoPHP: "php = false", htaccess.Password: "auth", htaccess.Addresses: "allow",
	htaccess.Replace: "rewrite, or deny = true", htaccess.Redirect: "redirect, or deny = true",
}

func describe(name string, f *htaccess.File, g *htaccess.Guard, gap *Gap) Warning {
	where := "regex = " + config.TOML(Regex(g.Scope))
	if patterns := Patterns(g.Scope); patterns != nil {
		where = "path = " + config.TOML(patterns)
	}

	switch {
	case f.Err != nil:
		return Warning{
			fmt.Sprintf("%s has no effect in pogod, and it is not known what it denies: %v", name, f.Err),
			"write a [[web.rule]] for what it denies, and then remove the file",
		}
	case g.Unclear && !g.Steers():
		return Warning{
			fmt.Sprintf("%s:%d refuses some requests, but .htaccess has no effect in pogod, "+
				"which cannot tell whether a rule does the same", name, g.Line),
			"do the same with a [[web.rule]] or in the application, and then remove those lines; " +
				"they are about " + where,
		}
	}

	advice := fmt.Sprintf("add a [[web.rule]] with %s and %s", where, keys[g.Kind])
	if g.Methods != nil {
		advice += ", for method = " + config.TOML(g.Methods)
	}
	if len(g.Except) > 0 {
		advice += ", and except for what the file opens again"
	}
	text := fmt.Sprintf("%s:%d %s, but .htaccess has no effect in pogod, and %s", name, g.Line, g.Kind, gap)
	return Warning{text, advice}
}

// idleScripts warns of the entries of [web] scripts that name nothing.
func idleScripts(w *config.Web) (all []Warning) {
	// Other checks report a missing root, and beside a worker no script runs.
	if _, err := os.Stat(w.Root); err != nil || w.Worker != "" || !w.ScriptsChosen {
		return nil
	}

	for _, entry := range w.Scripts {
		if !web.NamesNothing(w.Root, entry) {
			continue
		}
		advice := "correct or remove it: entries are relative to [web] root"
		if meant := withoutFolders(w.Root, entry); meant != "" {
			advice = fmt.Sprintf("write %q: entries are relative to [web] root", meant)
		}
		text := fmt.Sprintf("[web] scripts has %q, which matches nothing in %s", entry, w.Root)
		all = append(all, Warning{text, advice})
	}
	return all
}

// withoutFolders returns what is left of an entry that begins with the last folders of root, or else "".
func withoutFolders(root, entry string) string {
	for i := range len(entry) - 1 {
		folders := path.Clean("/" + entry[:i])
		if entry[i] == '/' && strings.HasSuffix(root, folders) && !web.NamesNothing(root, entry[i+1:]) {
			return entry[i+1:]
		}
	}
	return ""
}
