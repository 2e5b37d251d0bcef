package storage

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"io"
	"os"
	"slices"

	bolt "go.etcd.io/bbolt"
)

// bbolt's file, little-endian on all machines that pogod runs on:
//
//	page     id 8 | flags 2 | count 2 | overflow 4 | elements, and what they point to
//	meta     magic 4 | version 4 | page size 4 | flags 4 | root 8 | sequence 8 | freelist 8 | pages 8 |
//	         transaction 8 | FNV-64a 8
//	branch   position 4 | key size 4 | page 8, for each element
//	leaf     flags 4 | position 4 | key size 4 | value size 4, for each element
//	bucket   root 8 | sequence 8 | a page, when root is 0        the value of a leaf element with flag 1
//	freelist ids of 8 bytes; when count is 0xffff the first is their number
//
// bbolt has checksums only for its meta pages. But it writes pages without gaps, and each page is
// either in the tree or free. So a flipped bit outside the values' CRC32C causes a malformed page,
// a key out of order, or a page that is used twice or not at all.
const (
	pageHeader   = 16
	elementSize  = 16 // of a branch or a leaf
	bucketSize   = 16
	headSize     = pageHeader + 64
	metaMagic    = 0xED0CDAED
	metaVersion  = 2
	branchFlag   = 0x01
	leafFlag     = 0x02
	metaFlag     = 0x04
	freelistFlag = 0x10
	noFreelist   = 1<<64 - 1
	maxDepth     = 64
)

// Progress is called by Verify for each page, on the same goroutine, with the number of bytes read
// for that page. An error stops Verify.
type Progress func(read int) error

// VerifyFile checks a file that is not open: see Store.Verify.
func VerifyFile(path string) error { return verifyFile(path, true) }

// VerifyPages checks the pages of any bbolt file that is not open. It does not check the values,
// which have checksums only in a data file.
func VerifyPages(path string) error { return verifyFile(path, false) }

func verifyFile(path string, values bool) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }() // only read
	if err := verifyAt(f, values, func(int) error { return nil }); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return nil
}

// VerifyAt checks the data file that r reads: see Store.Verify.
func VerifyAt(r io.ReaderAt, p Progress) error { return verifyAt(r, true, p) }

func verifyAt(f io.ReaderAt, values bool, p Progress) error {
	newest, err := readMeta(f, 0)
	size := os.Getpagesize()
	if err == nil {
		size = newest.pageSize
	}
	if m, err2 := readMeta(f, int64(size)); err2 == nil && (err != nil || m.tx > newest.tx) {
		newest = m
	}
	if newest == nil {
		return fmt.Errorf("%w: it has no intact meta page", ErrCorrupt)
	}
	return verify(f, newest, values, p)
}

// Verify reads everything in the last commit. It checks each value's CRC32C, and that the pages are
// intact and form one tree. The writer continues meanwhile. It fails with ErrCorrupt, or with the
// error of p.
func (s *Store) Verify(p Progress) error {
	s.opening.RLock()
	defer s.opening.RUnlock()
	tx, m, err := s.committed()
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }() // only read
	return verify(s.file, m, true, p)
}

// committed begins a view and returns it with its meta page. The commit after the next one
// overwrites that page. So the page is read at once, and if that was too late, committed tries
// again with a newer view.
func (s *Store) committed() (*bolt.Tx, *meta, error) {
	const attempts = 100
	for i := 1; ; i++ {
		tx, err := s.db.Begin(false)
		if err != nil {
			return nil, nil, asClosed(err)
		}

		m, err := readMeta(s.file, int64(tx.ID()%2)*s.pageSize)
		if err == nil && m.tx == uint64(tx.ID()) {
			return tx, m, nil
		}
		_ = tx.Rollback() // only read
		if i == attempts {
			return nil, nil, errors.Join(err,
				fmt.Errorf("%w: the meta page of the last commit is not there", ErrCorrupt))
		}
	}
}

type meta struct {
	pageSize                  int
	root, freelist, pages, tx uint64
}

func readMeta(r io.ReaderAt, at int64) (*meta, error) {
	b := make([]byte, headSize)
	if _, err := r.ReadAt(b, at); err != nil {
		return nil, fmt.Errorf("%w: a meta page: %w", ErrCorrupt, err)
	}

	p := b[pageHeader:]
	m := &meta{
		pageSize: int(u32(p, 8)), root: u64(p, 16), freelist: u64(p, 32), pages: u64(p, 40), tx: u64(p, 48),
	}
	switch {
	case u32(p, 0) != metaMagic:
		return nil, fmt.Errorf("%w: it is not a data file", ErrCorrupt)
	case u64(p, 56) != metaSum(p):
		return nil, fmt.Errorf("%w: a meta page does not match its checksum", ErrCorrupt)
	}
	return m, nil
}

func metaSum(p []byte) uint64 {
	h := fnv.New64a()
	_, _ = h.Write(p[:56]) // never fails
	return h.Sum64()
}

// verifier walks the pages of one commit.
type verifier struct {
	r      io.ReaderAt
	m      *meta
	values bool // the values have checksums
	p      Progress
	seen   []uint64 // a bit for each page
	pages  [][]byte // the last page read at each depth; it is needed until its children were walked
}

func newVerifier(r io.ReaderAt, m *meta, values bool, p Progress) *verifier {
	return &verifier{r: r, m: m, values: values, p: p, seen: make([]uint64, m.pages/64+1)}
}

func verify(r io.ReaderAt, m *meta, values bool, p Progress) error {
	v := newVerifier(r, m, values, p)
	if err := errors.Join(v.take(0, 0), v.take(1, 0)); err != nil { // the meta pages
		return err
	}
	if err := v.tree(m.root, nil, nil, nil, 0); err != nil || m.freelist == noFreelist {
		return err
	}
	return v.freelist()
}

// take marks a page and its overflow pages as used.
func (v *verifier) take(id, overflow uint64) error {
	if id >= v.m.pages || overflow >= v.m.pages-id {
		return fmt.Errorf("%w: page %d with %d more is beyond the last, %d", ErrCorrupt, id, overflow, v.m.pages)
	}
	for i := id; i <= id+overflow; i++ {
		if v.seen[i/64]&(1<<(i%64)) != 0 {
			return fmt.Errorf("%w: page %d is used twice", ErrCorrupt, i)
		}
		v.seen[i/64] |= 1 << (i % 64)
	}
	return nil
}

// page reads a page with its overflow pages. The result is valid until the next page of that depth is read.
func (v *verifier) page(id uint64, depth int) ([]byte, error) {
	if id < 2 || id >= v.m.pages {
		return nil, fmt.Errorf("%w: there is no page %d", ErrCorrupt, id)
	}

	for depth >= len(v.pages) {
		v.pages = append(v.pages, make([]byte, v.m.pageSize))
	}
	b, at := v.pages[depth][:v.m.pageSize], int64(id)*int64(v.m.pageSize)
	if _, err := v.r.ReadAt(b, at); err != nil {
		return nil, fmt.Errorf("%w: page %d: %w", ErrCorrupt, id, err)
	}
	if got := u64(b, 0); got != id {
		return nil, fmt.Errorf("%w: page %d says that it is page %d", ErrCorrupt, id, got)
	}

	overflow := u32(b, 12)
	if err := v.take(id, overflow); err != nil {
		return nil, err
	}
	if overflow > 0 {
		b = slices.Grow(b, int(overflow)*v.m.pageSize)[:int(overflow+1)*v.m.pageSize]
		v.pages[depth] = b
		if _, err := v.r.ReadAt(b[v.m.pageSize:], at+int64(v.m.pageSize)); err != nil {
			return nil, fmt.Errorf("%w: page %d: %w", ErrCorrupt, id, err)
		}
	}
	return b, v.p(len(b))
}

func flags(page []byte) uint16 { return binary.LittleEndian.Uint16(page[8:]) }
func count(page []byte) int    { return int(binary.LittleEndian.Uint16(page[10:])) }

// u32 and u64 read a number at an offset.
func u32(b []byte, at int) uint64 { return uint64(binary.LittleEndian.Uint32(b[at:])) }
func u64(b []byte, at int) uint64 { return binary.LittleEndian.Uint64(b[at:]) }

// element is one element of a page, with its key and, in a leaf, its value.
type element struct {
	flags      uint32
	page       uint64
	key, value []byte
}

// elements returns the elements of a branch or leaf. Their data has no gaps: it starts after the
// last element header, and each element's data follows the previous one's. An inline page ends with
// that data. Only an inline page and the root of a new file may have no elements.
func elements(id uint64, page []byte, inline, root bool) ([]element, error) {
	broken := func(i int) error { return fmt.Errorf("%w: element %d of page %d is damaged", ErrCorrupt, i, id) }
	all := make([]element, count(page))
	next := uint64(pageHeader + len(all)*elementSize)
	if next > uint64(len(page)) || len(all) == 0 && !inline && !root {
		return nil, broken(len(all))
	}

	for i := range all {
		at := uint64(pageHeader + i*elementSize)
		b := page[at:]
		e := &all[i]
		var position, key, value uint64
		if flags(page) == branchFlag {
			position, key, e.page = u32(b, 0), u32(b, 4), u64(b, 8)
		} else {
			e.flags, position, key, value = uint32(u32(b, 0)), u32(b, 4), u32(b, 8), u32(b, 12)
		}

		if at+position != next || next+key+value > uint64(len(page)) || e.flags > 1 {
			return nil, broken(i)
		}
		e.key, e.value = page[next:next+key], page[next+key:next+key+value]
		next += key + value
		if i > 0 && bytes.Compare(all[i-1].key, e.key) >= 0 {
			return nil, fmt.Errorf("%w: the keys of page %d are out of order", ErrCorrupt, id)
		}
	}
	if inline && next != uint64(len(page)) {
		return nil, broken(len(all))
	}
	return all, nil
}

// tree walks page id and the pages below it. Their keys must be at least low and less than high;
// nil means no bound. path names the bucket.
func (v *verifier) tree(id uint64, path [][]byte, low, high []byte, depth int) error {
	if depth > maxDepth {
		return fmt.Errorf("%w: the tree is too deep at page %d", ErrCorrupt, id)
	}
	page, err := v.page(id, depth)
	if err != nil {
		return err
	}
	return v.walk(id, page, false, path, low, high, depth)
}

// walk checks the elements of a page. An inline one is a part of the page with that id.
func (v *verifier) walk(id uint64, page []byte, inline bool, path [][]byte, low, high []byte, depth int) error {
	all, err := elements(id, page, inline, depth == 0)
	if err != nil {
		return err
	}

	kind, n := flags(page), len(all)
	if kind != branchFlag && kind != leafFlag {
		return fmt.Errorf("%w: page %d is neither a branch nor a leaf", ErrCorrupt, id)
	}
	if n > 0 && (bytes.Compare(all[0].key, low) < 0 || high != nil && bytes.Compare(all[n-1].key, high) >= 0) {
		return fmt.Errorf("%w: page %d has keys that belong elsewhere", ErrCorrupt, id)
	}

	for i, e := range all {
		switch {
		case kind == branchFlag:
			to := high
			if i+1 < len(all) {
				to = all[i+1].key
			}
			err = v.tree(e.page, path, e.key, to, depth+1)
		case e.flags == 1:
			err = v.bucket(id, e, path, depth)
		case len(path) == 0:
			err = fmt.Errorf("%w: page %d has a value outside of all buckets", ErrCorrupt, id)
		case v.values && !bytes.Equal(path[0], formatBucket):
			_, err = open(e.key, e.value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// bucket checks a bucket's name and walks it.
func (v *verifier) bucket(id uint64, e element, path [][]byte, depth int) error {
	if len(e.value) < bucketSize {
		return fmt.Errorf("%w: the bucket %x in page %d is damaged", ErrCorrupt, e.key, id)
	}
	root, sum := u64(e.value, 0), u64(e.value, 8)
	// Only buckets that Tx.Bucket made have a sum: not the format's, and not those in a file of raft-wal.
	bare := sum == 0 && (!v.values || len(path) == 0 && bytes.Equal(e.key, formatBucket))
	if !bare && sum != nameSum(e.key) {
		return fmt.Errorf("%w: the name of the bucket %x in page %d does not match its CRC32C", ErrCorrupt, e.key, id)
	}

	path = append(slices.Clip(path), e.key)
	if root != 0 {
		return v.tree(root, path, nil, nil, depth+1)
	}

	inline := e.value[bucketSize:]
	if len(inline) < pageHeader || flags(inline) != leafFlag {
		return fmt.Errorf("%w: the bucket %x in page %d is damaged", ErrCorrupt, e.key, id)
	}
	return v.walk(id, inline, true, path, nil, nil, depth+1)
}

// nameSum is the CRC32C of a bucket's name. A bucket stores it as its sequence number.
func nameSum(name []byte) uint64 { return uint64(crc32.Checksum(name, castagnoli)) }

// freelist marks the free pages, and then checks that every page is either used or free.
func (v *verifier) freelist() error {
	page, err := v.page(v.m.freelist, 0)
	if err != nil {
		return err
	}

	ids, err := freeIDs(page)
	if err != nil {
		return err
	}
	for _, id := range ids {
		if err := v.take(id, 0); err != nil {
			return fmt.Errorf("a free page: %w", err)
		}
	}

	for id := range v.m.pages {
		if v.seen[id/64]&(1<<(id%64)) == 0 {
			return fmt.Errorf("%w: page %d is neither used nor free", ErrCorrupt, id)
		}
	}
	return nil
}

// freeIDs returns the pages that a list of free pages names.
func freeIDs(page []byte) ([]uint64, error) {
	n, list := uint64(count(page)), page[pageHeader:]
	if n == 0xffff && len(list) >= 8 {
		n, list = u64(list, 0), list[8:]
	}
	if flags(page) != freelistFlag || n > uint64(len(list)/8) {
		return nil, fmt.Errorf("%w: the list of free pages is damaged", ErrCorrupt)
	}

	ids := make([]uint64, n)
	for i := range ids {
		ids[i] = u64(list, 8*i)
	}
	return ids, nil
}
