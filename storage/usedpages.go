package storage

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
)

// usedPages is one commit of a file without its free pages. The others keep their order, so the number of each falls by
// the free pages before it, and the file is read from start to end.
type usedPages struct {
	r    io.ReaderAt
	m    *meta
	gaps []gap // in the order of the file
	free uint64
}

// gap is a run of pages that are left out.
type gap struct {
	first, end uint64
	upToEnd    uint64 // pages that are left out, with these
}

// readUsedPages reads the list of free pages. The list's own pages are left out too.
func readUsedPages(r io.ReaderAt, m *meta) (*usedPages, error) {
	list, err := newVerifier(r, m, false, func(int) error { return nil }).page(m.freelist, 0)
	if err != nil {
		return nil, err
	}
	ids, err := freeIDs(list)
	if err != nil {
		return nil, err
	}
	for i := range uint64(len(list) / m.pageSize) {
		ids = append(ids, m.freelist+i)
	}
	slices.Sort(ids)

	u := &usedPages{r: r, m: m}
	for i, id := range ids {
		if id < 2 || id >= m.pages || i > 0 && id == ids[i-1] {
			return nil, fmt.Errorf("%w: the list of free pages is damaged", ErrCorrupt)
		}
		if i == 0 || id != ids[i-1]+1 {
			u.gaps = append(u.gaps, gap{first: id})
		}
		u.free++
		last := &u.gaps[len(u.gaps)-1]
		last.end, last.upToEnd = id+1, u.free
	}
	return u, nil
}

// pages counts those of the new file, whose last is an empty list of free pages.
func (u *usedPages) pages() uint64 { return u.m.pages - u.free + 1 }

func (u *usedPages) size() int64 { return int64(u.pages()) * int64(u.m.pageSize) }

// renumber rewrites the page number at the start of b. That of a free page becomes 1, which Verify refuses.
func (u *usedPages) renumber(b []byte) {
	id := u64(b, 0)
	i, _ := slices.BinarySearchFunc(u.gaps, id, func(g gap, id uint64) int {
		if g.first > id {
			return 1
		}
		return -1
	})
	switch {
	case i > 0 && id < u.gaps[i-1].end:
		id = 1
	case i > 0:
		id -= u.gaps[i-1].upToEnd
	}
	binary.LittleEndian.PutUint64(b, id)
}

// write writes the new file.
func (u *usedPages) write(to io.Writer) error {
	w := bufio.NewWriterSize(to, 32<<10) // it keeps its first error for Flush
	for id := range uint64(2) {
		_, _ = w.Write(u.metaPage(id))
	}

	r := bufio.NewReaderSize(nil, 128<<10)
	var page []byte
	id, pageSize := uint64(2), int64(u.m.pageSize)
	for _, next := range append(slices.Clip(u.gaps), gap{first: u.m.pages}) {
		r.Reset(io.NewSectionReader(u.r, int64(id)*pageSize, int64(next.first-id)*pageSize))
		for ; id < next.first; id += uint64(len(page) / u.m.pageSize) {
			var err error
			if page, err = u.nextPage(r, page, id, next.first); err != nil {
				return err
			}
			if _, err := w.Write(page); err != nil {
				return err
			}
		}
		id = next.end
	}

	_, _ = w.Write(u.emptyPage(u.pages()-1, freelistFlag))
	return w.Flush()
}

// nextPage reads page id, whose overflow pages lie before end, into the space of buffer, and renumbers it.
func (u *usedPages) nextPage(r *bufio.Reader, buffer []byte, id, end uint64) ([]byte, error) {
	head, err := r.Peek(pageHeader)
	if err != nil {
		return nil, fmt.Errorf("page %d: %w", id, err)
	}
	overflow := u32(head, 12)
	if u64(head, 0) != id || overflow >= end-id {
		return nil, fmt.Errorf("%w: the header of page %d is damaged", ErrCorrupt, id)
	}

	size := int(overflow+1) * u.m.pageSize
	page := slices.Grow(buffer[:0], size)[:size]
	if _, err := io.ReadFull(r, page); err != nil {
		return nil, fmt.Errorf("page %d: %w", id, err)
	}
	all, err := elements(id, page, false, id == u.m.root)
	if err != nil {
		return nil, err
	}

	u.renumber(page)
	for i, e := range all {
		if flags(page) == branchFlag {
			u.renumber(page[pageHeader+i*elementSize+8:])
		} else if e.flags == 1 && len(e.value) >= bucketSize {
			u.renumber(e.value) // 0 stays, and an inline bucket has no buckets
		}
	}
	return page, nil
}

// metaPage returns the first or second page. As in bbolt, the newer one's number is the parity of its transaction.
func (u *usedPages) metaPage(id uint64) []byte {
	page := u.emptyPage(id, metaFlag)
	p := page[pageHeader:]
	binary.LittleEndian.PutUint32(p, metaMagic)
	binary.LittleEndian.PutUint32(p[4:], metaVersion)
	binary.LittleEndian.PutUint32(p[8:], uint32(u.m.pageSize))
	binary.LittleEndian.PutUint64(p[16:], u.m.root)
	u.renumber(p[16:])
	binary.LittleEndian.PutUint64(p[32:], u.pages()-1)
	binary.LittleEndian.PutUint64(p[40:], u.pages())
	binary.LittleEndian.PutUint64(p[48:], u.m.tx-(u.m.tx+id)%2)
	binary.LittleEndian.PutUint64(p[56:], metaSum(p))
	return page
}

func (u *usedPages) emptyPage(id uint64, flags uint16) []byte {
	page := make([]byte, u.m.pageSize)
	binary.LittleEndian.PutUint64(page, id)
	binary.LittleEndian.PutUint16(page[8:], flags)
	return page
}
