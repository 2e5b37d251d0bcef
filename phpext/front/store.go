package front

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"golang.org/x/sys/unix"
)

// errFull is returned when there is no more space for request bodies and unsent answers.
var errFull = errors.New("front: no space for more bytes of slow clients")

// Limits on what is kept for all clients together, in bytes.
const (
	maxMemory = 128 << 20
	maxFiles  = 8 << 30
)

// store holds request bodies and unsent answers. Each gets some memory first, and then an unnamed
// file. The file disappears when it is closed or the process exits.
type store struct {
	dir      string // of the files
	memory   quota
	files    quota
	open     quota         // files, by their number
	patience time.Duration // with a client that moves nothing
}

// newStore makes a store whose files are in dir. "" is TMPDIR, or else /var/tmp: /tmp is memory
// on many systems.
func newStore(dir string) *store {
	dir = cmp.Or(dir, os.Getenv("TMPDIR"))
	if dir == "" {
		dir = "/var/tmp"
		if _, err := os.Stat(dir); err != nil {
			dir = os.TempDir()
		}
	}
	s := &store{dir: dir, patience: patience}
	s.memory.most, s.files.most = maxMemory, maxFiles
	s.open.most = maxDescriptors() / 2
	return s
}

// maxDescriptors is how many files and sockets this process may have open.
func maxDescriptors() int64 {
	limit := unix.Rlimit{Cur: 1024}
	_ = unix.Getrlimit(unix.RLIMIT_NOFILE, &limit) // on failure, keep the usual limit
	return int64(min(limit.Cur, 1<<30))
}

// quota is a number of bytes that may be taken.
type quota struct {
	most  int64
	taken atomic.Int64
}

// take takes n bytes, or none.
func (r *quota) take(n int) bool {
	if r.taken.Add(int64(n)) <= r.most {
		return true
	}
	r.give(int64(n))
	return false
}

// force takes n bytes in any case.
func (r *quota) force(n int) { r.taken.Add(int64(n)) }

func (r *quota) give(n int64) { r.taken.Add(-n) }

// file makes a file, unless too many are open. drop closes it.
func (s *store) file() (*os.File, error) {
	if !s.open.take(1) {
		return nil, fmt.Errorf("%w: %d files are open", errFull, s.open.most)
	}

	f, err := s.nameless()
	if err != nil {
		s.open.give(1)
	}
	return f, err
}

func (s *store) drop(f *os.File) {
	_ = f.Close() // nobody reads it here
	s.open.give(1)
}

// nameless makes a file without a name.
func (s *store) nameless() (*os.File, error) {
	fd, err := unix.Open(s.dir, unix.O_TMPFILE|unix.O_RDWR|unix.O_CLOEXEC, 0o600)
	if err == nil {
		return os.NewFile(uintptr(fd), "kept for a client"), nil
	}
	f, err := os.CreateTemp(s.dir, "pogod-") // not every file system can make one without a name
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errFull, err)
	}
	if err := os.Remove(f.Name()); err != nil {
		_ = f.Close() // it is empty
		return nil, err
	}
	return f, nil
}
