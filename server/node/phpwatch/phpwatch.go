// Package phpwatch reports when a PHP file of an application changes, so that a node in development
// mode serves the new code without being asked to.
package phpwatch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/fsnotify/fsnotify"
)

// settled is how long files must be quiet before a change is reported: an editor writes a file in several steps, a tool
// writes many files.
const settled = 200 * time.Millisecond

// skipped are directories, at any depth, that hold no application code or that the application
// writes to. Directories whose names begin with a dot are skipped too.
var skipped = []string{"vendor", "node_modules", "storage", "var"}

// Watcher watches the PHP files under a directory.
type Watcher struct {
	root    string
	log     *slog.Logger
	files   *fsnotify.Watcher
	changed chan string // holds one name; later ones are dropped until it is taken
}

// New starts watching a directory. Changes between New and Run are not lost. Run must follow.
func New(root string, log *slog.Logger) (*Watcher, error) {
	real, err := filepath.EvalSymlinks(root)
	if err != nil {
		return nil, err
	}
	files, err := fsnotify.NewWatcher()
	if err != nil {
		return nil, err
	}
	w := &Watcher{root: real, log: log, files: files, changed: make(chan string, 1)}
	if _, err := w.add(real); err != nil {
		_ = files.Close() // the first error matters more
		return nil, err
	}
	return w, nil
}

// Changed gets the name of a changed file, relative to the root: one name for all that
// changed at about that time.
func (w *Watcher) Changed() <-chan string { return w.changed }

// Run watches until ctx ends.
func (w *Watcher) Run(ctx context.Context) {
	defer func() { _ = w.files.Close() }() // nothing is lost with it
	var first string                       // changed, and not reported yet
	var quiet <-chan time.Time

	for {
		select {
		case <-ctx.Done():
			return
		case e, ok := <-w.files.Events:
			if !ok {
				return
			}
			if name := w.concerns(e); name != "" {
				first = cmp.Or(first, name)
				quiet = time.After(settled)
			}
		case err := <-w.files.Errors:
			w.log.Warn("watching PHP files: changes may have been missed", "error", err)

		case <-quiet:
			select {
			case w.changed <- first:
			default: // a name is already waiting, and its receiver reloads all files
			}
			first = ""
		}
	}
}

// concerns returns the PHP file that an event is about, "" for none. It also starts watching new
// directories.
func (w *Watcher) concerns(e fsnotify.Event) string {
	if e.Op == fsnotify.Chmod {
		return ""
	}
	if e.Has(fsnotify.Create) {
		if info, err := os.Lstat(e.Name); err == nil && info.IsDir() {
			found, err := w.add(e.Name)
			if err != nil {
				w.log.Warn("watching PHP files: a directory is not watched", "error", err)
			}
			return found // files that were created before the watch began
		}
	}
	return w.php(e.Name)
}

// settings matches the other files that a worker reads only when it boots.
var settings = regexp.MustCompile(`^(\.env(\.(local|dev|prod))*|config/(.*/)?[^./][^/]*\.(ya?ml|xml))$`)

// php returns the name of a PHP file or one of settings relative to the root, "" for any other file.
func (w *Watcher) php(path string) string {
	if rel, err := filepath.Rel(w.root, path); err == nil {
		path = rel
	}
	if filepath.Ext(path) == ".php" && !strings.HasPrefix(filepath.Base(path), ".") || settings.MatchString(path) {
		return path
	}
	return ""
}

// add watches a directory and those in it, and returns one of their PHP files. A directory that is
// gone meanwhile is not an error.
func (w *Watcher) add(dir string) (found string, err error) {
	err = filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case err != nil:
			return err
		case !d.IsDir():
			found = cmp.Or(w.php(path), found)
			return nil
		case path != w.root && (slices.Contains(skipped, d.Name()) || strings.HasPrefix(d.Name(), ".")):
			return filepath.SkipDir
		}

		if err := w.files.Add(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("watch %s: %w", path, err)
		}
		return nil
	})
	return found, err
}
