// Package audit compares [web] with the files under its root. It finds each denial of an .htaccess that is not
// understood and that the rules leave open, and where [web] scripts does not fit the scripts. Whether something is open
// is asked of the web server's own code.
package audit

import (
	"context"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"pogod/server/config"
	"pogod/server/web"
	"pogod/server/web/htaccess"
)

// Warning is something that was found, and what to do about it.
type Warning struct{ Text, Advice string }

// Report is the result of an audit.
type Report struct {
	Htaccess []Warning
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
	for _, f := range tree.Files {
		if len(f.Guards) > 0 {
			r.Denying++
		}
		r.Htaccess = append(r.Htaccess, gapsOf(ctx, finder, w.Root, f)...)
	}
	return r
}

// gapsOf warns of the guards of a file that the web server does not apply, and that have a gap.
func gapsOf(ctx context.Context, finder *Finder, root string, f *htaccess.File) (all []Warning) {
	name := filepath.Join(root, f.Name())
	for _, g := range f.Guards {
		if g.Unclear && ctx.Err() == nil && finder.Gap(g) != nil {
			all = append(all, describe(name, f, g))
		}
	}

	if more := len(all) - maxPerFile; more > 0 {
		all = append(all[:maxPerFile], Warning{
			fmt.Sprintf("%s has more denials that pogod does not apply: %d", name, more),
			`see to those that are named, and "pogod doctor" names the next`,
		})
	}
	return all
}

func describe(name string, f *htaccess.File, g *htaccess.Guard) Warning {
	if f.Err != nil {
		return Warning{
			fmt.Sprintf("%s has no effect in pogod, and it is not known what it denies: %v", name, f.Err),
			"write a [[web.rule]] for what it denies, and then remove the file",
		}
	}

	where := "regex = " + config.TOML(Regex(g.Scope))
	if patterns := Patterns(g.Scope); patterns != nil {
		where = "path = " + config.TOML(patterns)
	}
	return Warning{
		fmt.Sprintf("%s:%d keeps some requests out in a way that pogod does not understand, so it has no effect",
			name, g.Line),
		"do the same with a [[web.rule]] or in the application, and then remove those lines; they are about " + where,
	}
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
