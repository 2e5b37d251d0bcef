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

// maxEncoders is how many answers may be compressed while their clients read them. Each takes about a megabyte.
//
// A short, complete answer is compressed in one go, and keeps no encoder.
const maxEncoders = 256

// maxUnawaited is how many requests may wait for a process although their clients have gone. It corresponds to the
// backlog of php-fpm's socket.
const maxUnawaited = 2048

// store holds request bodies and unsent answers. Each gets some memory first, and then an unnamed
// file. The file disappears when it is closed or the process exits.
type store struct {
	dir       string // of the files
	memory    quota
	files     quota
	open      quota         // files, by their number
	encoders  quota         // of answers that are compressed as they are sent
	unawaited quota         // requests that wait without their clients
	patience  time.Duration // with a client that moves nothing
}

// newStore makes a store whose files are in dir. "" is TMPDIR, or else /var/tmp: /tmp is memory
// on many systems. But it is often all that a container may write to.
func newStore(dir string) *store {
	dir = cmp.Or(dir, os.Getenv("TMPDIR"))
	if dir == "" {
		dir = writableOr("/var/tmp", os.TempDir())
	}
	s := &store{dir: dir, patience: patience}
	s.memory.most, s.files.most = maxMemory, maxFiles
	s.open.most, s.encoders.most = maxDescriptors()/2, maxEncoders
	s.unawaited.most = min(maxUnawaited, maxDescriptors()/4) // each keeps its connection open
	return s
}

// keepWithin lowers the memory for slow clients to so many bytes, and that of encoders too. 0 lowers nothing.
func (s *store) keepWithin(bytes int64) {
	const encoderBytes, leastEncoders = 1 << 20, 2 * shares
	if bytes > 0 {
		s.memory.most = min(s.memory.most, bytes)
		s.encoders.most = min(s.encoders.most, max(bytes/encoderBytes, leastEncoders))
	}
}

// writableOr returns dir if this process can make files in it, and otherwise the other one.
func writableOr(dir, other string) string {
	if unix.Access(dir, unix.W_OK|unix.X_OK) != nil {
		return other
	}
	return dir
}

// shareOf makes s a share of whole. files is its limit in bytes; 0 means the same part as of everything else.
func (s *store) shareOf(whole *store, files int64) {
	s.dir, s.patience = whole.dir, whole.patience
	s.memory.shareOf(&whole.memory)
	s.files.shareOf(&whole.files)
	s.open.shareOf(&whole.open)
	s.encoders.shareOf(&whole.encoders)
	s.unawaited.shareOf(&whole.unawaited)
	s.files.most = cmp.Or(files, s.files.most)
}

// maxDescriptors is how many files and sockets this process may have open.
func maxDescriptors() int64 {
	limit := unix.Rlimit{Cur: 1024}
	_ = unix.Getrlimit(unix.RLIMIT_NOFILE, &limit) // on failure, keep the usual limit
	return int64(min(limit.Cur, 1<<30))
}

// quota is a number of bytes, or of things, that may be taken.
type quota struct {
	most  int64
	taken atomic.Int64
	whole *quota // what is taken counts there too; nil: this is no share
}

func (r *quota) shareOf(whole *quota) { r.most, r.whole = whole.most/shares, whole }

// take takes n bytes, or none.
func (r *quota) take(n int) bool { return r.claim(n) == nil }

// claim takes n bytes, or fails with errShare or errFull.
func (r *quota) claim(n int) (err error) {
	switch over := r.taken.Add(int64(n)) > r.most; {
	case over && r.whole != nil:
		err = errShare
	case over:
		err = errFull
	case r.whole != nil:
		err = r.whole.claim(n)
	}

	if err != nil {
		r.taken.Add(int64(-n))
	}
	return err
}

// room fails as claim would now, but takes nothing.
func (r *quota) room(n int64) error {
	switch over := r.taken.Load()+n > r.most; {
	case over && r.whole != nil:
		return errShare
	case over:
		return errFull
	case r.whole != nil:
		return r.whole.room(n)
	}
	return nil
}

// force takes n bytes in any case.
func (r *quota) force(n int) { r.give(int64(-n)) }

func (r *quota) give(n int64) {
	for ; r != nil; r = r.whole {
		r.taken.Add(-n)
	}
}

// file makes a file, unless too many are open. drop closes it.
func (s *store) file() (*os.File, error) {
	if err := s.open.claim(1); err != nil {
		return nil, fmt.Errorf("%w: too many files are open", err)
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
