package wal

import (
	"errors"
	"io"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft-wal/types"
)

// aheadBytes is how much a small read fetches. The next hundreds of small entries then need no system call.
const aheadBytes = 32 << 10

// bufferedFile is a segment whose small reads are mostly in sequence.
type bufferedFile struct {
	types.ReadableFile
	writes atomic.Uint64 // each makes the buffers stale; it must not wait for a read of the disk

	mu      sync.Mutex // guards buffers
	buffers [2]buffer  // for the entries and for their index; the one that was used last is first
}

// buffer is a part of the file, as it was after so many writes.
type buffer struct {
	bytes  []byte
	offset int64
	writes uint64
}

func (b *buffer) has(size int, offset int64, writes uint64) bool {
	return b.writes == writes && offset >= b.offset && offset+int64(size) <= b.offset+int64(len(b.bytes))
}

func (f *bufferedFile) ReadAt(p []byte, offset int64) (int, error) {
	if len(p) > aheadBytes/2 {
		return f.ReadableFile.ReadAt(p, offset)
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	b, writes := &f.buffers[0], f.writes.Load()
	if !b.has(len(p), offset, writes) {
		f.buffers[0], f.buffers[1] = f.buffers[1], f.buffers[0]
	}
	if !b.has(len(p), offset, writes) {
		if err := f.fill(b, offset, writes); err != nil {
			return 0, err
		}
	}

	n := copy(p, b.bytes[offset-b.offset:])
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

func (f *bufferedFile) fill(b *buffer, offset int64, writes uint64) error {
	if b.bytes == nil {
		b.bytes = make([]byte, aheadBytes)
	}
	n, err := f.ReadableFile.ReadAt(b.bytes[:aheadBytes], offset)
	*b = buffer{b.bytes[:n], offset, writes}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}

// bufferedTail is the segment that is appended to.
type bufferedTail struct {
	*bufferedFile
	writer types.WritableFile
}

func (f bufferedTail) WriteAt(p []byte, offset int64) (int, error) {
	defer f.writes.Add(1)
	return f.writer.WriteAt(p, offset)
}

func (f bufferedTail) Sync() error { return f.writer.Sync() }

// bufferingDisk opens one segment, and keeps its file.
type bufferingDisk struct {
	types.VFS
	file *bufferedFile
}

func (d *bufferingDisk) Create(dir, name string, size uint64) (types.WritableFile, error) {
	return d.tail(d.VFS.Create(dir, name, size))
}

func (d *bufferingDisk) OpenWriter(dir, name string) (types.WritableFile, error) {
	return d.tail(d.VFS.OpenWriter(dir, name))
}

func (d *bufferingDisk) OpenReader(dir, name string) (types.ReadableFile, error) {
	r, err := d.VFS.OpenReader(dir, name)
	if err != nil {
		return nil, err
	}
	d.file = &bufferedFile{ReadableFile: r}
	return d.file, nil
}

func (d *bufferingDisk) tail(w types.WritableFile, err error) (types.WritableFile, error) {
	if err != nil {
		return nil, err
	}
	d.file = &bufferedFile{ReadableFile: w}
	return bufferedTail{d.file, w}, nil
}
