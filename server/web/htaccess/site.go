package htaccess

import (
	"errors"
	"io/fs"
	"os"
	"strings"
	"sync"
	"syscall"
)

// A Site keeps what it has read within maxKept bytes of text, of which each file counts as keptPerFile more.
const (
	maxKept     = 2 << 20
	keptPerFile = 1 << 10
)

// Site finds the files on the way to a path. Like Apache, it looks for them at each request, because a plug-in may write
// one just before the data that it protects. It reads one again only when that has changed. It may be used by several
// goroutines.
type Site struct {
	root string

	mu    sync.Mutex       // guards the rest
	files map[string]*kept // by File.Dir
	size  int64            // of files
}

// kept is one version of a file.
type kept struct {
	version version
	read    func() *File // it reads once
}

// version differs after each change of a file, or of its permissions.
type version struct {
	inode   uint64
	size    int64
	changed syscall.Timespec
}

func (k *kept) size() int64 { return min(k.version.size, maxSize) + keptPerFile }

// NewSite returns the Site of a document root.
func NewSite(root string) *Site { return &Site{root: root, files: map[string]*kept{}} }

// Way has the files that count for a path, from the root down.
type Way struct {
	files []*File
	name  string // the path up to its first part that is no folder; Apache takes the rest for PATH_INFO
}

// WayTo returns the way to a clean path, which is known to be a file if isFile is set. It fails if a file cannot be
// read at the moment.
func (s *Site) WayTo(path string, isFile bool) (Way, error) {
	var w Way
	for dir := "/"; ; {
		f, err := s.file(dir)
		if err != nil {
			return Way{}, err
		}
		if f != nil {
			w.files = append(w.files, f)
		}

		part, _, more := strings.Cut(path[min(len(dir), len(path)):], "/")
		w.name = dir + part
		if part == "" || isFile && !more || !isFile && !s.isFolder(w.name) {
			return w, nil
		}
		dir = w.name + "/"
	}
}

func (s *Site) isFolder(name string) bool {
	info, err := os.Stat(s.root + name)
	return err == nil && info.IsDir()
}

// file returns the .htaccess of a folder, or nil.
func (s *Site) file(dir string) (*File, error) {
	var stat syscall.Stat_t
	if syscall.Stat(s.root+dir+fileName, &stat) != nil {
		return nil, nil
	}

	k := s.keep(dir, version{stat.Ino, stat.Size, stat.Ctim})
	f := k.read()
	if f == nil || !isPassing(f.Err) {
		return f, nil
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.forgetLocked(dir)
	return nil, f.Err
}

// isPassing reports whether a file may be readable at the next request, as when descriptors have run out.
func isPassing(err error) bool {
	_, ofSystem := errors.AsType[*fs.PathError](err)
	return ofSystem && !errors.Is(err, fs.ErrPermission)
}

// keep returns the entry for a version of a folder's file. It makes room by forgetting any others.
func (s *Site) keep(dir string, v version) *kept {
	s.mu.Lock()
	defer s.mu.Unlock()
	if k := s.files[dir]; k != nil && k.version == v {
		return k
	}

	s.forgetLocked(dir)
	k := &kept{v, sync.OnceValue(func() *File { return readFile(s.root+dir, dir) })}
	for other := range s.files {
		if s.size+k.size() <= maxKept {
			break
		}
		s.forgetLocked(other)
	}
	s.files[dir] = k
	s.size += k.size()
	return k
}

func (s *Site) forgetLocked(dir string) {
	if k := s.files[dir]; k != nil {
		s.size -= k.size()
		delete(s.files, dir)
	}
}
