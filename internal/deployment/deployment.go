// Package deployment recognises the releases of an application: directories that a deployment replaces, by switching a
// symbolic link, and later deletes.
package deployment

import (
	"io/fs"
	"os"
	"path/filepath"
)

// Release is the directory of one release.
type Release struct {
	Dir string
	Top string // has all releases, and the link to the one that is served
}

// ReleaseAt returns the release that is or contains path, which is absolute and has no symbolic links. It knows the
// target of a link "current", and each directory in a folder "releases" into which a link beside that folder leads.
func ReleaseAt(path string) (Release, bool) {
	for dir := path; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		parent := filepath.Dir(dir)
		above := filepath.Dir(parent)
		switch {
		case target(parent, "current") == dir:
			return Release{Dir: dir, Top: parent}, true
		case target(above, "current") == dir, filepath.Base(parent) == "releases" && hasLinkInto(above, parent):
			return Release{Dir: dir, Top: above}, true
		}
	}
	return Release{}, false
}

// hasLinkInto reports whether a link in dir leads to an entry of folder.
func hasLinkInto(dir, folder string) bool {
	entries, _ := os.ReadDir(dir) // what cannot be read shows no release
	for _, e := range entries {
		if filepath.Dir(target(dir, e.Name())) == folder {
			return true
		}
	}
	return false
}

// target returns where the link with that name in dir leads, or "" if there is no such link.
func target(dir, name string) string {
	link := filepath.Join(dir, name)
	if !IsLink(link) {
		return ""
	}
	path, _ := filepath.EvalSymlinks(link) // "" if it leads nowhere
	return path
}

// IsLink reports whether path is a symbolic link.
func IsLink(path string) bool {
	info, err := os.Lstat(path)
	return err == nil && info.Mode()&fs.ModeSymlink != 0
}

// BehindLink returns a path that leads through the link "current", if path is in the release that this link leads to.
// Otherwise it returns path. A process is told its working directory without links, and would stay in one release.
func BehindLink(path string) string {
	r, ok := ReleaseAt(path)
	if !ok || target(r.Top, "current") != r.Dir {
		return path
	}

	within, _ := filepath.Rel(r.Dir, path) // both are absolute
	return filepath.Join(r.Top, "current", within)
}
