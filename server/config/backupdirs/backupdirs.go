// Package backupdirs knows what "pogod backup --dir" makes of its directory, and finds the schedules whose backups
// will not stay where the operator expects them.
package backupdirs

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"pogod/internal/deployment"
	"pogod/server/config"
)

// Expand puts the node's data directory in place of {{data_dir}}.
func Expand(dir, dataDir string) string { return strings.ReplaceAll(dir, "{{data_dir}}", dataDir) }

// remotePlace matches a URL, and a place as scp or rclone name it. It does not match a time, as in "at-03:17".
var remotePlace = regexp.MustCompile(`^[\w.@+-]+:(\D|$)`)

// CheckLocal fails for a directory that is meant to be on another machine.
func CheckLocal(dir string) error {
	start := remotePlace.FindString(dir)
	if start == "" {
		return nil
	}
	name, _, _ := strings.Cut(start, ":") // the rest may have a password
	return fmt.Errorf(`--dir begins with "%s:", but only makes a folder of that name on this machine: send backups `+
		`away with --copy, or put ./ in front if you mean that folder`, name)
}

// Warnings returns a line for each way in which the schedules that run on this node lose backups.
func Warnings(c *config.Config) (lines []string) {
	all := callsOf(c)
	for i, b := range all {
		if err := CheckLocal(b.dir); err != nil {
			lines = append(lines, fmt.Sprintf("the schedule %q: %v", b.schedule, err))
		}
		if goesWithRelease(b.path, c) {
			lines = append(lines, fmt.Sprintf("the schedule %q saves its backups in %q, so they are deleted with that "+
				"release: give --dir a path outside the releases", b.schedule, b.path))
		}

		for _, a := range all[:i] {
			if a.sharesSeriesWith(b) && (a.prunes || b.prunes) {
				lines = append(lines, fmt.Sprintf("the schedules %q and %q both save backups in %q, so the --keep of "+
					"one deletes the files of the other: give each its own --dir", a.schedule, b.schedule, b.path))
			}
		}
	}
	return lines
}

// goesWithRelease reports whether a path without symbolic links is inside a release of the application.
func goesWithRelease(path string, c *config.Config) bool {
	if !filepath.IsAbs(path) {
		return false
	}
	if _, ok := deployment.ReleaseAt(path); ok {
		return true
	}

	// A link of any name may be switched, unless the node's data is behind it too.
	app, data := deployment.RealPath(c.PHP.App), deployment.RealPath(c.Node.DataDir)
	return deployment.IsLink(c.PHP.App) && deployment.Within(app, path) && !deployment.Within(app, data)
}
