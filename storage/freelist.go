package storage

import (
	"errors"
	"fmt"
	"os"

	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"
)

// bbolt keeps its free pages in an array or in a map, and takes the choice only when it opens a file. The array gives
// the lowest pages that fit, which leaves long runs whole. The map cuts pages from any run, so the file grows with each
// large value that finds none. But the array moves its whole rest for such a value, which is slow if it is long.

// longList is the number of free bytes above which the map is tried.
const longList = 256 << 20

// listChoice decides how the free pages are kept.
type listChoice struct {
	kind   bolt.FreelistType
	long   int64 // free bytes above which the map is chosen
	leeway int64 // with the map: the size that the file may reach
}

// after returns the choice for a file that has come to this size.
func (c listChoice) after(st Stats) listChoice {
	switch {
	case c.kind == bolt.FreelistArrayType && st.FreeBytes > c.long:
		c.kind, c.leeway = bolt.FreelistMapType, st.FileBytes+st.FileBytes/8
	case c.kind == bolt.FreelistMapType && st.FreeBytes < c.long/2:
		c.kind = bolt.FreelistArrayType
	case c.kind == bolt.FreelistMapType && st.FileBytes > c.leeway: // so many free pages are too few for the map
		c.kind, c.long = bolt.FreelistArrayType, max(c.long, 2*st.FreeBytes)
	}
	return c
}

// chooseFreeList opens the file anew if the other kind of list suits it better. It waits for no view: a later commit
// tries again.
func (s *Store) chooseFreeList() error {
	st, err := s.Stats()
	if err != nil {
		return err
	}
	next := s.list.after(st)
	if next == s.list || !s.opening.TryLock() {
		return nil
	}
	defer s.opening.Unlock()

	same, err := unix.FcntlInt(s.file.Fd(), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return nil //nolint:nilerr // no descriptor is free now, and either list works
	}
	file := os.NewFile(uintptr(same), s.file.Name())
	if err := s.db.Close(); err != nil {
		return errors.Join(fmt.Errorf("close %s: %w", file.Name(), err), file.Close())
	}
	s.list = next
	return s.open(file)
}

// FreeListBytes is the size of the list of free pages, which every commit writes whole.
func (s *Store) FreeListBytes() int {
	const idSize = 8
	return s.freePages() * idSize
}

func (s *Store) freePages() int {
	s.opening.RLock()
	defer s.opening.RUnlock()
	stats := s.db.Stats()
	return stats.FreePageN + stats.PendingPageN
}
