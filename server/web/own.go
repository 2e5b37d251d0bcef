package web

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// pogod never sends its own files: those that the configuration names, and those in the data directory. It knows them
// by their places without links, which hold when a file is replaced, and by their inodes, which hold under any name.

const (
	ownLookEvery  = time.Second // how often the links to them are followed again
	maxOwnEntries = 100         // of the data directory, whose inodes are known
)

var (
	// isOwnName matches the configuration of any release, and the files of "pogod backup --dir" wherever they are.
	isOwnName = regexp.MustCompile(`^(pogod\.toml|(pogod|not-copied)-.*\.backup)` + copySuffix + `$`)
	isCopy    = regexp.MustCompile(`^` + copySuffix + `$`)
)

// copySuffix is what logrotate and compressors add to a name.
const copySuffix = `([.-]\d+)*(\.(gz|br|zst|xz|bz2))?`

// ownFiles are those files, as they were at one time.
type ownFiles struct {
	looked time.Time
	root   string // without links; "": none
	places []string
	inodes []fs.FileInfo
}

// findOwn looks up link.WebSpec.OwnFiles.
func findOwn(paths []string, root string) *ownFiles {
	o := &ownFiles{looked: time.Now(), root: root}
	for _, path := range paths {
		o.places = append(o.places, withoutLinks(path))
		switch info, err := os.Stat(path); {
		case err != nil:
		case info.IsDir():
			o.inodes = append(o.inodes, entriesOf(path)...)
		default:
			o.inodes = append(o.inodes, info)
		}
	}
	return o
}

func entriesOf(dir string) []fs.FileInfo {
	f, err := os.Open(dir)
	if err != nil {
		return nil
	}
	defer func() { _ = f.Close() }() // it was only read

	all, _ := f.Readdir(maxOwnEntries) // the others are still known by their place
	return all
}

// withoutLinks resolves the links in as much of a path as exists.
func withoutLinks(path string) string {
	if place, err := filepath.EvalSymlinks(path); err == nil || path == filepath.Dir(path) {
		return place
	}
	return filepath.Join(withoutLinks(filepath.Dir(path)), filepath.Base(path))
}

// has reports whether the file at a place without links is one of them, or a copy of one.
func (o *ownFiles) has(place string, info fs.FileInfo) bool {
	covers := func(own string) bool {
		if isBelow(place, own) { // a site that was put below the data directory is still served
			return !isBelow(o.root, own) || !isBelow(place, o.root)
		}
		rest, ok := strings.CutPrefix(place, own)
		return ok && isCopy.MatchString(rest)
	}
	return isOwnName.MatchString(filepath.Base(place)) || slices.ContainsFunc(o.places, covers) ||
		slices.ContainsFunc(o.inodes, func(own fs.FileInfo) bool { return os.SameFile(own, info) })
}

func isBelow(path, dir string) bool {
	rest, ok := strings.CutPrefix(path, strings.TrimSuffix(dir, "/"))
	return ok && strings.HasPrefix(rest, "/")
}

// isOwn reports whether a name under the root leads to one of pogod's own files, which info describes.
func (h *Handler) isOwn(name string, info fs.FileInfo) bool {
	own := h.lastOwn.Load()
	if own == nil || time.Since(own.looked) > ownLookEvery {
		own = findOwn(h.ownPaths, h.storage.root)
		h.lastOwn.Store(own)
	}

	place := filepath.Join(h.storage.root, name)
	if !isDirect(place) {
		place = withoutLinks(place)
	}
	return own.has(place, info)
}

// inRelease adds the places that paths have in the release that is served. Its root was reached as named, by a link
// such as "current" that may lead to the next release by now.
func inRelease(paths []string, named, served string) []string {
	for named != served && filepath.Base(named) == filepath.Base(served) {
		named, served = filepath.Dir(named), filepath.Dir(served)
	}

	all := slices.Clone(paths)
	for _, path := range paths {
		if named != served && isBelow(path, named) {
			all = append(all, filepath.Join(served, strings.TrimPrefix(path, named)))
		}
	}
	return all
}
