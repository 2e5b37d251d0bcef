package wal

import (
	"encoding/binary"
	"fmt"
	"io"

	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"
)

// raft-wal reads 64 KiB for each entry, however small that is, and a start reads all entries. These segments read only
// an entry's own frame:
//
//	type (1) | zeros (3) | length (4, little-endian) | the entry
//
// A sealed segment ends with an index, which has the offset of each frame in four bytes.

const (
	frameHeader = 8
	offsetBytes = 4
)

// frameFiler makes such segments.
type frameFiler struct {
	*segment.Filer // lists and deletes them
	dir            string
	disk           types.VFS
}

func newFrameFiler(dir string, disk types.VFS) frameFiler {
	return frameFiler{segment.NewFiler(dir, disk), dir, disk}
}

func (f frameFiler) Create(info types.SegmentInfo) (types.SegmentWriter, error) {
	return f.tail(info, (*segment.Filer).Create)
}

func (f frameFiler) RecoverTail(info types.SegmentInfo) (types.SegmentWriter, error) {
	return f.tail(info, (*segment.Filer).RecoverTail)
}

func (f frameFiler) tail(
	info types.SegmentInfo, open func(*segment.Filer, types.SegmentInfo) (types.SegmentWriter, error),
) (types.SegmentWriter, error) {
	disk := &bufferingDisk{VFS: f.disk}
	w, err := open(segment.NewFiler(f.dir, disk), info)
	if err != nil {
		return nil, err
	}
	return tailFrames{w.(*segment.Writer), disk.file}, nil
}

func (f frameFiler) Open(info types.SegmentInfo) (types.SegmentReader, error) {
	disk := &bufferingDisk{VFS: f.disk}
	r, err := segment.NewFiler(f.dir, disk).Open(info)
	if err != nil {
		return nil, err
	}
	return sealedFrames{r, disk.file, info}, nil
}

type tailFrames struct {
	*segment.Writer
	file io.ReaderAt
}

func (s tailFrames) GetLog(index uint64) (*types.PooledBuffer, error) {
	offset, err := s.OffsetForFrame(index)
	if err != nil {
		return nil, err
	}
	return readFrame(s.file, offset)
}

type sealedFrames struct {
	io.Closer
	file io.ReaderAt
	info types.SegmentInfo
}

func (s sealedFrames) GetLog(index uint64) (*types.PooledBuffer, error) {
	if index < s.info.MinIndex || s.info.MaxIndex > 0 && index > s.info.MaxIndex {
		return nil, types.ErrNotFound
	}

	var offset [offsetBytes]byte
	if _, err := s.file.ReadAt(offset[:], int64(s.info.IndexStart+(index-s.info.BaseIndex)*offsetBytes)); err != nil {
		return nil, fmt.Errorf("read the index of a segment: %w", err)
	}
	return readFrame(s.file, binary.LittleEndian.Uint32(offset[:]))
}

func readFrame(file io.ReaderAt, offset uint32) (*types.PooledBuffer, error) {
	var header [frameHeader]byte
	if _, err := file.ReadAt(header[:], int64(offset)); err != nil {
		return nil, err
	}
	size := binary.LittleEndian.Uint32(header[4:])
	if header[0] != segment.FrameEntry || size > segment.MaxEntrySize {
		return nil, fmt.Errorf("%w: a frame of type %d has %d bytes", types.ErrCorrupt, header[0], size)
	}

	entry := make([]byte, size)
	if _, err := file.ReadAt(entry, int64(offset)+frameHeader); err != nil {
		return nil, err
	}
	return &types.PooledBuffer{Bs: entry}, nil
}
