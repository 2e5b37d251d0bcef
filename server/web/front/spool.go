package front

import (
	"os"
	"sync"

	"pogod/internal/wake"
)

// Limits on the unsent part of one answer, in bytes. Beyond them, its script waits for the client.
const (
	answerMemory = 256 << 10
	answerFile   = 1 << 30
)

// spool holds the unsent part of an answer, first in memory and then in a file. One goroutine adds
// to it, and another takes from it.
type spool struct {
	store *store
	freed chan struct{} // holds one signal: there may be space again

	mu     sync.Mutex // guards the rest, and what is in the file
	bytes  []byte     // they come before the bytes in the file
	lent   []byte     // what take returned last, reused
	file   *os.File   // nil: it was never needed
	from   int64      // up to which the file was taken
	to     int64      // up to which it was written
	kept   int64      // bytes of the store's file quota
	closed bool       // the reader has gone
}

func newSpool(from *store) *spool { return &spool{store: from, freed: make(chan struct{}, 1)} }

// try adds p if there is space. freed gets a signal when that may have changed. After close, p is
// dropped.
func (s *spool) try(p []byte) (done bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return true
	}

	if s.from == s.to {
		s.from, s.to = 0, 0
		waits := len(s.bytes) + len(s.lent)
		fits := waits+len(p) <= answerMemory && s.store.memory.take(len(p))
		if !fits && waits == 0 { // its client is fast, but others have used all the space
			s.store.memory.force(len(p))
			fits = true
		}
		if fits {
			s.bytes = append(s.bytes, p...)
			return true
		}
	}

	end := s.to + int64(len(p))
	if more := end - s.kept; more > 0 {
		if end > answerFile || !s.store.files.take(int(more)) {
			return false
		}
		s.kept = end
	}

	if s.file == nil {
		file, err := s.store.file()
		if err != nil {
			return false // as on a disk that is full: the script waits
		}
		s.file = file
	}
	if _, err := s.file.WriteAt(p, s.to); err != nil {
		return false // likewise
	}
	s.to = end
	return true
}

// take returns the next bytes to write, which may be none. They are valid until the next call.
func (s *spool) take() ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.store.memory.give(int64(len(s.lent)))
	s.lent, s.bytes = s.bytes, s.lent[:0]

	if len(s.lent) == 0 && s.to > s.from {
		n := int(min(s.to-s.from, step))
		s.store.memory.force(n)
		if cap(s.lent) < n {
			s.lent = make([]byte, step)
		}
		s.lent = s.lent[:n]
		if _, err := s.file.ReadAt(s.lent, s.from); err != nil {
			return nil, err
		}
		s.from += int64(n)
	}

	wake.Signal(s.freed)
	return s.lent, nil
}

// empty reports whether everything was taken.
func (s *spool) empty() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.bytes) == 0 && s.from == s.to
}

// close drops the contents, and everything that is added later.
func (s *spool) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return
	}
	s.closed = true
	s.store.memory.give(int64(len(s.bytes) + len(s.lent)))
	s.store.files.give(s.kept)
	if s.file != nil {
		s.store.drop(s.file)
	}
	s.bytes, s.lent, s.file = nil, nil, nil
	wake.Signal(s.freed)
}
