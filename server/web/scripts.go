package web

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// Which scripts may run. Any other is treated like a path that names nothing.

// mayRun reports whether a script other than the index is meant to run.
func (h *Handler) mayRun(name string) bool {
	if !h.lists(name) {
		h.logUnlisted(name)
		return false
	}
	return !h.storage.holds(name)
}

// maxUnlisted is how many scripts one handler names in the log. Robots ask for many.
const maxUnlisted = 20

// unlisted are the scripts that have been named.
type unlisted struct {
	mu    sync.Mutex // guards names
	names []string
}

// logUnlisted names a script that was asked for, once.
func (h *Handler) logUnlisted(name string) {
	h.unlisted.mu.Lock()
	isNew := len(h.unlisted.names) < maxUnlisted && !slices.Contains(h.unlisted.names, name)
	if isNew {
		h.unlisted.names = append(h.unlisted.names, strings.Clone(name)) // it is a part of the request's path
	}
	h.unlisted.mu.Unlock()

	if isNew {
		h.log.Warn("a script was asked for that [web] scripts does not list, so it did not run: "+
			"add it there if visitors need it, and it is no upload", "script", name)
	}
}

// lists reports whether Handler.Scripts allows a script.
func (h *Handler) lists(name string) bool {
	return h.Scripts == nil || slices.ContainsFunc(h.Scripts, func(entry string) bool { return names(entry, name) })
}

// names reports whether an entry of Handler.Scripts covers a script.
func names(entry, script string) bool {
	pattern := path.Clean("/" + entry)
	if !strings.HasSuffix(entry, "/") {
		matches, _ := path.Match(pattern, script) // the configuration has checked it
		return matches
	}

	for dir := path.Dir(script); dir != "/"; dir = path.Dir(dir) {
		if matches, _ := path.Match(pattern, dir); matches {
			return true
		}
	}
	return pattern == "/"
}

// storageMarks has the folders in which Laravel and Symfony keep uploads, each with a file that lies beside it.
var storageMarks = map[string]string{"storage": "artisan", "var": "bin/console"}

// isStorage reports whether a path is such a folder, of whichever release.
func isStorage(path string) bool {
	mark, app := storageMarks[filepath.Base(path)], filepath.Dir(path)
	if mark == "" || app == "/" {
		return false
	}
	_, err := os.Stat(filepath.Join(app, mark))
	return err == nil
}

// storage finds out whether a script may be an upload. Links from the root lead to those.
type storage struct {
	root   string   // without links
	shared []string // folders of the application that may be links to other places, which the root may name directly
}

func findStorage(root string) storage {
	s := storage{root: root}
	if target, err := filepath.EvalSymlinks(root); err == nil {
		s.root = target
	}
	for _, name := range []string{"storage", "storage/app", "storage/app/public", "var"} {
		top, _, _ := strings.Cut(name, "/")
		if isStorage(filepath.Join(s.root, "..", top)) {
			s.shared = append(s.shared, filepath.Join(s.root, "..", name))
		}
	}
	return s
}

func (s storage) isShared(folder fs.FileInfo) bool {
	return folder.IsDir() && slices.ContainsFunc(s.shared, func(path string) bool {
		info, err := os.Stat(path)
		return err == nil && os.SameFile(info, folder)
	})
}

// holds reports whether the way from the root to a file passes through such a folder. Where it ends does not count,
// because a further link may lead out again, to a volume that holds the uploads.
func (s storage) holds(name string) bool {
	if len(s.shared) == 0 && !namesStorage(filepath.Join(s.root, name)) && isDirect(s.root+name) {
		return false
	}
	way, whole := wayTo(s.root, name)
	inStorage := func(at stop) bool { return isStorage(at.path) || s.isShared(at.info) }
	return !whole || slices.ContainsFunc(way, inStorage) // what has just changed does not run either
}

// namesStorage reports whether a path has such a folder among its parts.
func namesStorage(path string) bool {
	for ; path != "/"; path = filepath.Dir(path) {
		if isStorage(path) {
			return true
		}
	}
	return false
}
