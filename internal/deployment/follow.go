package deployment

import (
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Follow returns a path to dir that leads through the link to its release, whatever that link's name. A service manager
// tells a process only the real directory, so the link is looked for in the folders above. It fails if dir is in one
// release of several, and no single link leads there. dir must be absolute.
func Follow(dir string) (string, error) {
	real := RealPath(dir)
	links := linksAbove(real)
	for release := range upFrom(real) {
		for given := range upFrom(dir) {
			if IsLink(given) && RealPath(given) == release {
				return dir, nil
			}
		}

		found := linksTo(release, links)
		r, isRelease := ReleaseOf(release)
		switch {
		case len(found) == 1:
			return found[0] + strings.TrimPrefix(real, release), nil
		case isRelease && r.Dir == release && len(r.Others()) > 0:
			return "", fmt.Errorf("%s is one release of several, and no single link leads to it", release)
		}
	}
	return dir, nil
}

// upFrom yields a path and the folders above it, without the root.
func upFrom(path string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for at := path; at != filepath.Dir(at) && yield(at); {
			at = filepath.Dir(at)
		}
	}
}

// linksAbove returns the symbolic links in all folders above a path, with their targets.
func linksAbove(path string) map[string]string {
	links := map[string]string{}
	for below := range upFrom(path) {
		folder := filepath.Dir(below)
		entries, _ := os.ReadDir(folder) // what cannot be read shows no link
		for _, e := range entries {
			if e.Type() == fs.ModeSymlink {
				links[filepath.Join(folder, e.Name())] = target(folder, e.Name())
			}
		}
	}
	return links
}

// linksTo returns the links that may be the one which deployments switch. Beside a link "current", others such as
// "previous" are not.
func linksTo(release string, links map[string]string) (found []string) {
	hasCurrent := false
	for link, to := range links {
		if to == release {
			found = append(found, link)
		}
		hasCurrent = hasCurrent || isCurrent(link) && filepath.Dir(to) == filepath.Dir(release)
	}
	return slices.DeleteFunc(found, func(link string) bool { return hasCurrent && !isCurrent(link) })
}

func isCurrent(link string) bool { return filepath.Base(link) == "current" }
