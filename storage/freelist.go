package storage

import (
	"encoding/binary"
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
	leeway int64 // the size that the file may reach with the map; 0 with the array
}

// after returns the choice for a file that has come to this size.
func (c listChoice) after(st Stats) listChoice {
	switch {
	case c.kind == bolt.FreelistArrayType && st.FreeBytes > c.long:
		c.kind, c.leeway = bolt.FreelistMapType, st.FileBytes+st.FileBytes/8
	case c.kind == bolt.FreelistMapType && st.FreeBytes < c.long/2:
		c.kind, c.leeway = bolt.FreelistArrayType, 0
	case c.kind == bolt.FreelistMapType && st.FileBytes > c.leeway: // so many free pages are too few for the map
		c = listChoice{kind: bolt.FreelistArrayType, long: max(c.long, 2*st.FreeBytes)}
	}
	return c
}

// listKey has the choice in the format's bucket, which is no part of the state. If a start forgot it, the map would
// be given another eighth each time.
var listKey = []byte("free list")

// storedChoice returns the choice that the file has, or that for a new one.
func storedChoice(tx *bolt.Tx) listChoice {
	c := listChoice{kind: bolt.FreelistArrayType, long: longList}
	if stored := tx.Bucket(formatBucket).Get(listKey); len(stored) == 16 {
		c.long, c.leeway = int64(binary.BigEndian.Uint64(stored)), int64(binary.BigEndian.Uint64(stored[8:]))
	}
	if c.leeway > 0 {
		c.kind = bolt.FreelistMapType
	}
	return c
}

func (c listChoice) store(tx *bolt.Tx) error {
	stored := binary.BigEndian.AppendUint64(nil, uint64(c.long))
	return tx.Bucket(formatBucket).Put(listKey, binary.BigEndian.AppendUint64(stored, uint64(c.leeway)))
}

// begin begins a write transaction with the list that suits the file. It waits for no view: a later one tries again.
func (s *Store) begin() (*bolt.Tx, error) {
	st, err := s.Stats()
	if err != nil {
		return nil, err
	}
	next := s.list.after(st)
	if next.kind != s.db.FreelistType {
		if err := s.reopen(next.kind); err != nil {
			return nil, err
		}
	}

	tx, err := s.db.Begin(true)
	if err != nil || next == s.list || next.kind != s.db.FreelistType {
		return tx, err
	}
	if err := next.store(tx); err != nil {
		return nil, errors.Join(err, tx.Rollback())
	}
	s.list = next
	return tx, nil
}

// reopen does nothing while the file is in use.
func (s *Store) reopen(kind bolt.FreelistType) error {
	if !s.opening.TryLock() {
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
	return s.open(file, kind)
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
