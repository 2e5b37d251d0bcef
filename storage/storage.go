// Package storage is the node's data file, a single bbolt file. Writes go through one open
// transaction, which is committed periodically, always with fsync. Reads use snapshots of what was
// committed.
//
// Every value carries a CRC32C over its key and itself, because bbolt's pages carry
// none. The file carries a format version; a newer one is refused. NoSync is never
// used: after a power loss such a file can be unreadable. DESIGN.md says why the
// transaction stays open.
//
// Only one goroutine at a time may use the writing methods (Tx, Commit, Rollback, Close); raftfsm
// calls them under its lock. Any goroutine may open a view.
package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"slices"
	"sync"
	"time"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// mmapSize is address space, not memory. bbolt cannot grow its map while a read transaction is
// open, so the map is so large that it never needs to grow.
const mmapSize = 64 << 30

var (
	// ErrNewerFormat is returned when a later version of pogod wrote the file.
	ErrNewerFormat = errors.New("storage: the data file was written by a newer pogod")
	// ErrCorrupt is returned when a value does not match its CRC32C.
	ErrCorrupt = errors.New("storage: corrupt value")
	// ErrClosed is returned by a View after Close.
	ErrClosed = errors.New("storage: the data file is closed")
	// ErrLocked is returned when another process has the file open.
	ErrLocked = errors.New("storage: the data file is in use by another process")
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// Store is an open data file.
type Store struct {
	// opening guards db and file for all but the writer, which alone replaces them. A view holds it until its end. The
	// writer never waits for it, so a reader may take it twice.
	opening sync.RWMutex
	db      *bolt.DB
	file    *os.File // db's file; its path may name another file by now

	path     string
	pageSize int64
	list     listChoice
	tx       *Tx // the open transaction; nil before the first write after a commit
}

// Open opens the file at path, or makes it with mode 0600.
//
// Leaving out the list of free pages (NoFreelistSync) would cost more than writing it. Verify would miss a damaged
// pointer to an older version of a page, and old jobs would come back. A start after a crash would also read every
// page in use, which took 20 s instead of 0.4 for 256 MiB of values.
func Open(path string) (*Store, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	s := &Store{path: path}
	if err := s.open(file, bolt.FreelistArrayType); err != nil {
		return nil, err
	}

	err = Guard(func() error {
		s.pageSize = int64(s.db.Info().PageSize)
		if err := checkFormat(s.db); err != nil {
			return err
		}
		return s.db.View(func(tx *bolt.Tx) error { s.list = storedChoice(tx); return nil })
	})
	if err != nil {
		if !errors.Is(err, ErrCorrupt) { // after ErrCorrupt, bbolt may hold its locks
			err = errors.Join(err, s.db.Close())
		}
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	return s, nil
}

// open gives the file to bbolt, which closes it.
func (s *Store) open(file *os.File, list bolt.FreelistType) error {
	var db *bolt.DB
	err := Guard(func() (err error) {
		db, err = bolt.Open(file.Name(), 0, &bolt.Options{
			Timeout:         time.Second,
			InitialMmapSize: mmapSize,
			FreelistType:    list,
			OpenFile:        func(string, int, os.FileMode) (*os.File, error) { return file, nil },
		})
		return err
	})

	if errors.Is(err, bolterrors.ErrTimeout) {
		return fmt.Errorf("%w: %s", ErrLocked, file.Name())
	}
	if errors.Is(err, bolterrors.ErrInvalid) || errors.Is(err, bolterrors.ErrChecksum) ||
		errors.Is(err, bolterrors.ErrVersionMismatch) {
		err = fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	if err != nil {
		return fmt.Errorf("open %s: %w", file.Name(), err)
	}
	s.db, s.file = db, file
	return nil
}

// Tx returns the open write transaction, and begins one if there is none.
func (s *Store) Tx() (*Tx, error) {
	if s.tx == nil {
		tx, err := s.begin()
		if err != nil {
			return nil, fmt.Errorf("begin: %w", err)
		}
		s.tx = &Tx{tx: tx}
	}
	return s.tx, nil
}

// Dirty reports whether a write transaction is open.
func (s *Store) Dirty() bool { return s.tx != nil }

// Commit writes the open transaction, if there is one, to the disk and waits for fsync. After an
// error the file must not be written again.
func (s *Store) Commit() error {
	if s.tx == nil {
		return nil
	}
	tx := s.tx.tx
	s.tx = nil
	if err := tx.Commit(); err != nil {
		return fmt.Errorf("commit: %w", err)
	}
	return nil
}

// Written is how many bytes of values the open transaction was given.
func (s *Store) Written() int {
	if s.tx == nil {
		return 0
	}
	return s.tx.written
}

// ChangedBytes is the size of the pages that the open transaction has changed, also by deleting. It leaves out what
// they have grown by.
func (s *Store) ChangedBytes() int {
	if s.tx == nil {
		return 0
	}
	stats := s.tx.tx.Stats()
	return int(stats.GetNodeCount()) * PageSize
}

// ScatteredBytes is the part of Written that Tx.Scattered has recorded.
func (s *Store) ScatteredBytes() int {
	if s.tx == nil {
		return 0
	}
	return s.tx.scattered
}

// Rollback drops the open transaction.
func (s *Store) Rollback() error {
	if s.tx == nil {
		return nil
	}
	tx := s.tx.tx
	s.tx = nil
	return tx.Rollback()
}

// View calls f with what was committed last. Keep it short: pages that it can see
// are not reused meanwhile. Byte slices from tx are valid until f returns.
func (s *Store) View(f func(tx *Tx) error) error {
	s.opening.RLock()
	defer s.opening.RUnlock()
	return asClosed(s.db.View(func(tx *bolt.Tx) error { return f(&Tx{tx: tx}) }))
}

// asClosed turns bbolt's error for a closed file into ErrClosed, and leaves others as they are.
func asClosed(err error) error {
	if errors.Is(err, bolterrors.ErrDatabaseNotOpen) {
		return ErrClosed
	}
	return err
}

// Path returns the name under which the file was opened.
func (s *Store) Path() string { return s.path }

// Close drops the open transaction, waits for views and closes the file. It does
// not commit.
func (s *Store) Close() error { return errors.Join(s.Rollback(), s.db.Close()) }

// Stats says how large the file is.
type Stats struct {
	FileBytes int64 // on disk; bbolt files do not shrink
	FreeBytes int64 // the part of it in free pages, which the next writes reuse
}

// Stats returns the size of the file, as of the last commit.
func (s *Store) Stats() (Stats, error) {
	s.opening.RLock()
	defer s.opening.RUnlock()
	st, err := s.file.Stat()
	if err != nil {
		return Stats{}, err
	}
	return Stats{FileBytes: st.Size(), FreeBytes: int64(s.freePages()) * s.pageSize}, nil
}

// Tx is the open write transaction, or a view.
type Tx struct {
	tx        *bolt.Tx
	written   int // bytes of values
	scattered int // of those
	opened    int // buckets

	largeApart bool         // see StoreLargeApart
	readAround surroundings // see ReadsMany
}

// PageSize is the least that a commit writes for each changed place in the file.
const PageSize = 4 << 10

// Scattered records changes that are each likely to be on a different page, as in an index. Written
// counts a page for each.
func (t *Tx) Scattered(changes int) {
	t.written += changes * PageSize
	t.scattered += changes * PageSize
}

// Opened is how often the write transaction has opened a bucket. Its commit visits each of them,
// also those that were only read.
func (t *Tx) Opened() int { return t.opened }

// Bucket returns the bucket at path, which lists parents before nested buckets. A write transaction
// creates a missing bucket. A view returns nil for it, and a nil Bucket is empty.
func (t *Tx) Bucket(path ...[]byte) (*Bucket, error) {
	if !t.tx.Writable() {
		b := t.find(path)
		if b == nil {
			return nil, nil //nolint:nilnil // a nil *Bucket is an empty bucket
		}
		return &Bucket{b, t}, nil
	}

	t.opened += len(path)
	var b *bolt.Bucket
	for i, name := range path {
		var err error
		if i == 0 {
			b, err = t.tx.CreateBucketIfNotExists(name)
		} else {
			b, err = b.CreateBucketIfNotExists(name)
		}
		if err == nil && b.Sequence() == 0 {
			err = b.SetSequence(nameSum(name)) // for Verify: bbolt has no checksum of the name
		}
		if err != nil {
			return nil, fmt.Errorf("bucket %s: %w", path, err)
		}
	}
	return &Bucket{b, t}, nil
}

// find returns the bucket at path, or nil.
func (t *Tx) find(path [][]byte) *bolt.Bucket {
	b := t.tx.Bucket(path[0])
	for _, name := range path[1:] {
		if b != nil {
			b = b.Bucket(name)
		}
	}
	return b
}

// Put is Bucket.Put in a top-level bucket.
func (t *Tx) Put(bucket, key, value []byte) error {
	b, err := t.Bucket(bucket)
	if err != nil {
		return err
	}
	return b.Put(key, value)
}

// Each calls f with the keys and values of a top-level bucket, in order, until the first error. f must not change
// that bucket.
func (t *Tx) Each(bucket []byte, f func(key, value []byte) error) error {
	b, err := t.Bucket(bucket)
	if err != nil {
		return err
	}

	c := b.Cursor()
	k, v, err := c.First()
	for ; k != nil && err == nil; k, v, err = c.Next() {
		if err := f(k, v); err != nil {
			return err
		}
	}
	return err
}

// Drop removes the bucket at path, with all that it holds, if it is there. Nobody may use it
// afterwards.
func (t *Tx) Drop(path ...[]byte) error {
	last := len(path) - 1
	b := t.find(path[:last])
	if b == nil {
		return nil
	}
	if err := drop(b, path[last]); err != nil {
		return fmt.Errorf("drop bucket %x: %w", path, err)
	}
	return nil
}

// drop deletes a bucket from the inside out. bbolt would delete the nested ones while it walks over
// them, and miss some when the bucket was changed in this transaction: their pages would be neither
// used nor free.
func drop(parent *bolt.Bucket, name []byte) error {
	b := parent.Bucket(name)
	if b == nil {
		return nil
	}

	var nested [][]byte
	err := b.ForEachBucket(func(name []byte) error {
		nested = append(nested, name)
		return nil
	})
	for _, name := range nested {
		err = errors.Join(err, drop(b, name))
	}
	return errors.Join(err, parent.DeleteBucket(name))
}

// Walk calls f with every value, in the order of buckets and keys; path names the bucket. It skips
// the format version. The arguments of f are valid only during the call.
func (t *Tx) Walk(f func(path [][]byte, key, value []byte)) error {
	return t.WalkUntil(func(path [][]byte, key, value []byte) error {
		f(path, key, value)
		return nil
	})
}

// WalkUntil is Walk up to the first error of f.
func (t *Tx) WalkUntil(f func(path [][]byte, key, value []byte) error) error {
	return t.tx.ForEach(func(name []byte, b *bolt.Bucket) error {
		if bytes.Equal(name, formatBucket) {
			return nil
		}
		return walk([][]byte{name}, b, f)
	})
}

func walk(path [][]byte, b *bolt.Bucket, f func(path [][]byte, key, value []byte) error) error {
	return b.ForEach(func(k, v []byte) error {
		if v == nil && !holdsValue(b.Bucket(k), k) {
			return walk(append(slices.Clip(path), k), b.Bucket(k), f)
		}
		value, err := valueOf(b, k, v)
		if err != nil {
			return err
		}
		return f(path, k, value)
	})
}

// Bucket is a sorted map of values, each stored with its checksum.
type Bucket struct {
	b  *bolt.Bucket
	tx *Tx
}

// GrowsAtEnd says that most new keys follow the others. The commit then fills pages, where it would leave half of each.
func (b *Bucket) GrowsAtEnd() {
	if b != nil {
		b.b.FillPercent = 1
	}
}

// Put stores value under key, and takes ownership of value: do not use it again, because bbolt
// keeps it until the commit. Leave SealSize bytes of spare capacity to avoid a copy.
func (b *Bucket) Put(key, value []byte) error {
	b.tx.written += len(value)

	var err error
	if b.tx.largeApart && len(value) > largeValue {
		err = putApart(b.b, key, value)
	} else {
		err = putInLeaf(b.b, key, value)
	}
	if err != nil {
		return fmt.Errorf("put: %w", err)
	}
	return nil
}

// Get returns the value under key, nil when there is none. It is valid until the
// transaction ends and must not be changed.
func (b *Bucket) Get(key []byte) ([]byte, error) {
	if b == nil {
		return nil, nil
	}
	return valueOf(b.b, key, b.b.Get(key))
}

// Delete removes key, if it is there.
func (b *Bucket) Delete(key []byte) error {
	if err := deleteValue(b.b, key); err != nil {
		return fmt.Errorf("delete: %w", err)
	}
	return nil
}

// Cursor returns a cursor over b in the order of keys. Do not change the bucket while using it:
// collect the keys first.
func (b *Bucket) Cursor() *Cursor {
	if b == nil {
		return &Cursor{}
	}
	return &Cursor{c: b.b.Cursor(), around: b.tx.readAround}
}

// Cursor moves over a bucket. Its methods return a nil key at the end; key and
// value are valid until the transaction ends.
type Cursor struct {
	c      *bolt.Cursor
	around surroundings
}

// First moves to the smallest key.
func (c *Cursor) First() (key, value []byte, err error) { return c.move((*bolt.Cursor).First) }

// Last moves to the greatest key. Use it only in a view: in the write transaction, bbolt can loop
// forever in pages that were emptied and not yet committed.
func (c *Cursor) Last() (key, value []byte, err error) { return c.move((*bolt.Cursor).Last) }

// Seek moves to the first key at or after key.
func (c *Cursor) Seek(key []byte) (k, value []byte, err error) {
	if c.c == nil {
		return nil, nil, nil
	}
	return c.opened(c.c.Seek(key))
}

// Next moves to the next key.
func (c *Cursor) Next() (key, value []byte, err error) {
	if c.c == nil {
		return nil, nil, nil
	}
	return c.opened(c.c.Next())
}

// Prev moves to the previous key. Use it only in a view; see Last.
func (c *Cursor) Prev() (key, value []byte, err error) { return c.move((*bolt.Cursor).Prev) }

// move makes one step. Seek and Next avoid this indirect call, because every reservation uses them.
func (c *Cursor) move(step func(*bolt.Cursor) (key, sealed []byte)) (key, value []byte, err error) {
	if c.c == nil {
		return nil, nil, nil
	}
	return c.opened(step(c.c))
}

// SealSize is the size of the checksum that is added to a value, in bytes.
const SealSize = 4

// seal appends the CRC32C of key and value, little-endian. With the key in it, the sum also reveals a
// value that is stored under the wrong key.
func seal(key, value []byte) []byte {
	sum := crc32.Update(crc32.Checksum(key, castagnoli), castagnoli, value)
	return binary.LittleEndian.AppendUint32(value, sum)
}

func (c *Cursor) opened(key, sealed []byte) (k, value []byte, err error) {
	if key == nil {
		return nil, nil, nil
	}
	if c.around != nil {
		c.around.read(c.c.Bucket(), key, sealed)
	}
	value, err = valueOf(c.c.Bucket(), key, sealed)
	return key, value, err
}

// valueOf returns the value of a key, given what its leaf has.
func valueOf(b *bolt.Bucket, key, sealed []byte) ([]byte, error) {
	if sealed == nil {
		return getApart(b, key)
	}
	return open(key, sealed)
}

func open(key, sealed []byte) ([]byte, error) {
	n := len(sealed) - SealSize
	if n < 0 {
		return nil, fmt.Errorf("%w: key %x has %d bytes", ErrCorrupt, key, len(sealed))
	}
	sum := sumMapped(crc32.Checksum(key, castagnoli), sealed[:n])
	if sum != binary.LittleEndian.Uint32(sealed[n:]) {
		return nil, fmt.Errorf("%w: key %x does not match its CRC32C", ErrCorrupt, key)
	}
	return sealed[:n:n], nil
}
