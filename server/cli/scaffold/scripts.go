package scaffold

import (
	"context"
	"path/filepath"
	"slices"
	"strings"

	"pogod/server/web/audit"
	"pogod/server/web/htaccess"
)

// scriptsOf returns the value of [web] scripts for a site, or nil if the default will do. It notes the folders whose
// scripts will not run.
func (p *Plan) scriptsOf(s site) []string {
	tree := htaccess.Walk(context.Background(), filepath.Join(p.Dir, s.source))
	entries, leftOut := audit.ScriptEntries(slices.DeleteFunc(tree.Scripts, func(path string) bool { return !s.serves(path) }))
	if len(leftOut) > 0 {
		p.Notes = append(p.Notes, printable("No script runs in %s. If visitors need one, and cannot upload files "+
			"there, add it to [web] scripts.", audit.Some(leftOut)))
	}
	if len(entries) == 1 {
		return nil
	}
	return entries
}

// serves reports whether a path below source, with a slash at its beginning, is also below root.
func (s site) serves(path string) bool {
	top, _, _ := strings.Cut(path[1:], "/")
	return s.source == s.root || top == "" || isAsset(top)
}
