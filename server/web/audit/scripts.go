package audit

import (
	"context"
	"fmt"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"

	"pogod/server/config"
	"pogod/server/web"
	"pogod/server/web/htaccess"
	"pogod/server/web/rules"
)

const (
	maxFolders = 200 // that are listed in [web] scripts
	maxNamed   = 10  // scripts or folders in one sentence
)

// isNotForScripts matches the names of folders that visitors or the application write into, or that hold libraries.
var isNotForScripts = regexp.MustCompile(`(?i)upload|cache|userfiles|(^|[^a-z])(attachments?|avatars?|backups?|` +
	`compiled?|data|downloads?|files|images?|img|logs?|media|photos?|pictures|sessions?|storage|te?mp|` +
	`templates_c|thumb(nail)?s|var|vendor|node_modules)([^a-z]|$)`).MatchString

// ScriptEntries returns the value of [web] scripts for some scripts, whose paths begin with a slash: the root, and then
// each of their folders. It leaves out the folders that may hold uploads, and those that do not fit, and names them.
func ScriptEntries(scripts []string) (entries, leftOut []string) {
	entries = []string{config.ScriptsOfRoot}
	seen := map[string]bool{"/": true}
	for _, script := range scripts {
		dir := path.Dir(script)
		if seen[dir] {
			continue
		}
		seen[dir] = true

		if isNotForScripts(dir) || !isPlainPath(dir) || len(entries) > maxFolders {
			leftOut = append(leftOut, dir[1:])
		} else {
			entries = append(entries, dir[1:]+"/*.php")
		}
	}
	return entries, leftOut
}

// isPlainPath matches what means only itself in [web] scripts.
var isPlainPath = regexp.MustCompile(`^/[\pL\pN_][\pL\pM\pN_ ./@+~()-]*$`).MatchString

// Some quotes the first of some names.
func Some(names []string) string {
	text := strings.Trim(config.TOML(names[:min(len(names), maxNamed)]), "[]")
	if more := len(names) - maxNamed; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}

// Unlisted warns of the scripts that do not run only because [web] scripts is not set. It reads many folders.
func Unlisted(ctx context.Context, w *config.Web) []Warning {
	if !w.Enabled || w.ScriptsChosen {
		return nil
	}
	return unlisted(w, htaccess.Walk(ctx, w.Root))
}

func unlisted(w *config.Web, tree *htaccess.Tree) []Warning {
	if w.ScriptsChosen {
		return nil
	}

	h, host := handlerOf(w), hostsOf(w)[0]
	h.Scripts = nil
	refusals := slices.DeleteFunc(slices.Clone(w.Rules), func(r rules.Rule) bool { return r.Deny == 0 && !r.NoPHP })
	set, _ := rules.New(refusals) // the configuration has checked them
	scripts := slices.DeleteFunc(slices.Clone(tree.Scripts), func(script string) bool {
		return path.Dir(script) == "/" || script == path.Clean("/"+w.Index) ||
			web.Exposed(h, set, host, http.MethodGet, script) != rules.Script
	})
	if len(scripts) == 0 {
		return nil
	}

	entries, _ := ScriptEntries(scripts)
	return []Warning{{
		fmt.Sprintf("[web] scripts is not set, so only the scripts directly in %s run, and not %s", w.Root, Some(scripts)),
		"list those that visitors need, but no folder for uploads: scripts = " + config.TOML(entries),
	}}
}
