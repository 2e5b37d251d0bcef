// Package deployment recognises the releases of an application: directories that a deployment replaces, by switching a
// symbolic link, and later deletes.
package deployment

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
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

// version matches what differs between the names of an application's releases.
var version = regexp.MustCompile(`^[\da-f]{7,}$|\d[\da-f._-]*`)

// ReleaseOf is ReleaseAt for the directory of an application. If that has a version in its name, it is also a release
// in a folder "releases" that has no link yet, and behind a link of any name.
func ReleaseOf(app string) (Release, bool) {
	if r, ok := ReleaseAt(app); ok || !version.MatchString(filepath.Base(app)) {
		return r, ok
	}

	parent := filepath.Dir(app)
	above := filepath.Dir(parent)
	switch {
	case filepath.Base(parent) == "releases" && unversioned(app) == "":
		return Release{Dir: app, Top: above}, true
	case hasLink(parent, func(to string) bool { return to == app }):
		return Release{Dir: app, Top: parent}, true
	case unversioned(app) == "" && hasLink(above, func(to string) bool { return to == app }):
		return Release{Dir: app, Top: above}, true
	}
	return Release{}, false
}

func unversioned(dir string) string { return version.ReplaceAllString(filepath.Base(dir), "") }

// HasOwnFolder reports whether Top has a folder for the releases alone, as with Deployer and Capistrano.
func (r Release) HasOwnFolder() bool {
	folder := filepath.Dir(r.Dir)
	name := strings.TrimRight(unversioned(r.Dir), "-_.v")
	if folder == r.Top || name != "" && filepath.Dir(target(r.Top, name)) == folder { // as shop -> releases/shop-1
		return false
	}
	return filepath.Base(folder) == "releases" || unversioned(r.Dir) == "" && IsLink(filepath.Join(r.Top, "current"))
}

var signsOfApplication = []string{"composer.json", "index.php", "public/index.php", "current"}

// Neighbour returns another application in Top, or "".
func (r Release) Neighbour() string {
	entries, _ := os.ReadDir(r.Top) // what cannot be read shows none
	for _, e := range entries {
		dir := filepath.Join(r.Top, e.Name())
		has := func(name string) bool { _, err := os.Stat(filepath.Join(dir, name)); return err == nil }
		isOwn := slices.Contains([]string{"shared", "repo", "source", "storage"}, e.Name()) || e.Name()[0] == '.'
		if e.IsDir() && !isOwn && slices.ContainsFunc(signsOfApplication, has) {
			return dir
		}
	}
	return ""
}

// Others returns the directories of the application's other releases.
func (r Release) Others() (all []string) {
	folder, isOwn := filepath.Dir(r.Dir), r.HasOwnFolder()
	entries, _ := os.ReadDir(folder) // what cannot be read shows no release
	for _, e := range entries {
		dir := filepath.Join(folder, e.Name())
		if e.IsDir() && dir != r.Dir && (isOwn || unversioned(dir) == unversioned(r.Dir)) {
			all = append(all, dir)
		}
	}
	return all
}

// hasLinkInto reports whether a link in dir leads to an entry of folder.
func hasLinkInto(dir, folder string) bool {
	return hasLink(dir, func(to string) bool { return filepath.Dir(to) == folder })
}

// hasLink reports whether a link in dir has a target that fits.
func hasLink(dir string, fits func(to string) bool) bool {
	entries, _ := os.ReadDir(dir) // what cannot be read shows no release
	for _, e := range entries {
		if e.Type() == fs.ModeSymlink && fits(target(dir, e.Name())) {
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

// Within reports whether path is dir, or lies in it. It follows no link.
func Within(dir, path string) bool { return strings.HasPrefix(path+"/", dir+"/") }

// RealPath resolves the symbolic links in as much of a path as exists. "" stays "".
func RealPath(path string) string {
	if path == "" {
		return ""
	} else if resolved, err := filepath.EvalSymlinks(path); err == nil {
		return resolved
	}
	path = filepath.Clean(path)
	parent := filepath.Dir(path)
	if parent == path {
		return path
	}
	return filepath.Join(RealPath(parent), filepath.Base(path))
}
