package htaccess

import (
	"context"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"pogod/internal/textfile"
	"pogod/server/web/rules"
)

// The limits of a walk. Folders near the root come first, and no single one of uploads can use up all.
const (
	maxNames    = 100_000
	maxInFolder = 5_000
	maxFiles    = 1_000     // that are read
	maxSamples  = 1_000     // of the files that one guard has
	maxSize     = 256 << 10 // of one
)

// Tree is what a walk has found under a root.
type Tree struct {
	Files   []*File  // a folder's before those below it
	Scripts []string // the paths of the PHP files, those near the root first
	Partial bool     // a limit or the context ended the walk early

	// WithRoutes makes Samples invent paths also for a rewrite that looks like a route. Its files may be installed later.
	WithRoutes bool
	// WithCapitals makes Samples invent each path also with its ending in capitals, for a guard that ignores case.
	WithCapitals bool

	guarded []string        // the paths of the files that lie beside or below one with a guard
	folders map[string]bool // those that were entered, with a slash at both ends
}

// Samples returns paths that a guard has: first those of files that were found, and then some that could be written.
func (t *Tree) Samples(g *Guard) (found, invented []string) {
	for _, path := range t.guarded {
		if len(found) < maxSamples && g.Has(path) {
			found = append(found, path)
		}
	}
	invented = slices.Concat(g.Scope.examples, g.openAbove)
	if t.WithCapitals {
		for _, example := range g.Scope.examples {
			ending := path.Ext(example)
			invented = append(invented, strings.TrimSuffix(example, ending)+strings.ToUpper(ending))
		}
	}
	return found, slices.DeleteFunc(invented, func(path string) bool { return !g.Has(path) || t.isRoute(g, path) })
}

// isRoute reports whether a guard is about a route of the application, where nobody will write a file. A pattern
// for files has a wildcard, and its folder exists.
func (t *Tree) isRoute(g *Guard, invented string) bool {
	if g.Kind != Replace {
		return g.Kind == Redirect
	}
	dir, name := path.Split(invented)
	return g.Unclear && !g.Wider || !t.WithRoutes && (!t.folders[dir] || !strings.Contains(name, "example"))
}

// place is a folder on the way.
type place struct {
	dir   string // with a slash at both ends
	above *place
	info  fs.FileInfo
	files []*File // its own .htaccess and those above it
}

// Walk reads the .htaccess files under root. Like the web server, it follows links, also out of the root, and leaves
// out names that begin with a dot. It passes over folders that it cannot read.
func Walk(ctx context.Context, root string) *Tree { return walk(ctx, root, maxNames) }

func walk(ctx context.Context, root string, names int) *Tree {
	t := &Tree{folders: map[string]bool{}}
	for queue := []*place{{dir: "/"}}; len(queue) > 0; queue = queue[1:] {
		if ctx.Err() != nil || len(t.Files) == maxFiles {
			t.Partial = true
			break
		}
		p := queue[0]
		full := filepath.Join(root, p.dir)
		if !p.enter(full) {
			continue
		}
		t.folders[p.dir] = true
		t.add(p, readFile(full, p.dir))

		entries, more := list(full, min(names, maxInFolder))
		names -= len(entries)
		t.Partial = t.Partial || more
		queue = append(queue, t.sort(p, full, entries)...)
	}
	return t
}

// enter reports whether the place is a folder, other than one that the way to it has passed.
func (p *place) enter(full string) bool {
	info, err := os.Stat(full)
	if err != nil || !info.IsDir() {
		return false
	}
	for above := p.above; above != nil; above = above.above {
		if os.SameFile(above.info, info) {
			return false
		}
	}
	p.info = info
	return true
}

// add records the file of a place, if it has one.
func (t *Tree) add(p *place, f *File) {
	if f == nil {
		return
	}
	t.Files = append(t.Files, f)
	p.files = append(slices.Clip(p.files), f)
	for _, above := range p.files {
		above.open(f)
	}

	var opened []string
	for _, above := range p.files {
		opened = append(opened, above.exceptedNames(f.Dir)...)
	}
	for _, g := range f.Guards {
		g.openAbove = opened
	}
}

// exceptedNames returns paths in dir whose names the guards of f make an exception for.
func (f *File) exceptedNames(dir string) (paths []string) {
	for _, g := range f.Guards {
		for _, s := range g.Except {
			for _, example := range s.examples[:min(len(s.examples), maxSamples-len(paths))] {
				paths = append(paths, dir+filepath.Base(example))
			}
		}
	}
	return paths
}

// sort records the scripts and the guarded files among the entries of a place, and returns its folders.
func (t *Tree) sort(p *place, full string, entries []fs.DirEntry) (folders []*place) {
	guarded := slices.ContainsFunc(p.files, func(f *File) bool { return len(f.Guards) > 0 })
	for _, e := range entries {
		path := p.dir + e.Name()
		switch {
		case rules.IsHidden(path):
		case path == rules.WellKnown+"/acme-challenge": // it is served whatever the rules say
		case isFolder(full, e):
			folders = append(folders, &place{dir: path + "/", above: p, files: p.files})
		default:
			if strings.HasSuffix(path, ".php") {
				t.Scripts = append(t.Scripts, path)
			}
			if guarded {
				t.guarded = append(t.guarded, path)
			}
		}
	}
	return folders
}

func isFolder(parent string, e fs.DirEntry) bool {
	if e.Type()&fs.ModeSymlink == 0 {
		return e.IsDir()
	}
	info, err := os.Stat(filepath.Join(parent, e.Name()))
	return err == nil && info.IsDir()
}

// list returns at most limit entries of a folder by name, and whether it has more.
func list(full string, limit int) (entries []fs.DirEntry, more bool) {
	f, err := os.Open(full + "/") // the slash keeps it from opening a pipe
	if err != nil {
		return nil, false
	}
	defer func() { _ = f.Close() }() // it was only read

	entries, _ = f.ReadDir(limit + 1) // what it has read before an error still counts
	more = len(entries) > limit
	entries = entries[:min(limit, len(entries))]
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, more
}

// readFile returns the .htaccess of a folder, or nil if it has none.
func readFile(full, dir string) *File {
	name := filepath.Join(full, fileName)
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() { // a pipe would never end
		return nil
	}
	text, err := textfile.Read(name, maxSize)
	if err != nil {
		return unreadable(dir, err)
	}
	return read(dir, string(text), namesBelow(full))
}

// namesBelow returns a lister that reads each folder once.
func namesBelow(full string) lister {
	known := map[string][]string{}
	return func(dir string) []string {
		if _, done := known[dir]; !done && filepath.IsLocal("./"+dir) {
			known[dir] = nil
			entries, _ := list(filepath.Join(full, dir), maxInFolder)
			for _, e := range entries {
				known[dir] = append(known[dir], e.Name())
			}
		}
		return known[dir]
	}
}
