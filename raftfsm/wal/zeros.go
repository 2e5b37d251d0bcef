package wal

import (
	"errors"
	"os"

	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/types"
	"golang.org/x/sys/unix"
)

// A sync of blocks that were never written must also record that they now are, which takes as long again. So the blocks
// after the log's end are written with zeros, many at a time. They read as zeros before, too.

const (
	zerosAhead = 256 << 10 // bytes
	// largeAppend is the size from which writing everything twice costs more than it saves.
	largeAppend = 64 << 10
)

var zeros [zerosAhead]byte

// Disk returns the real file system, for OpenOn.
func Disk() types.VFS { return zeroingDisk{fs.New()} }

type zeroingDisk struct{ types.VFS }

func (d zeroingDisk) Create(dir, name string, size uint64) (types.WritableFile, error) {
	return zeroing(d.VFS.Create(dir, name, size))
}

func (d zeroingDisk) OpenWriter(dir, name string) (types.WritableFile, error) {
	return zeroing(d.VFS.OpenWriter(dir, name))
}

// osFile is what the files of raft-wal have from os.File.
type osFile interface {
	types.WritableFile
	Fd() uintptr
	Name() string
	Stat() (os.FileInfo, error)
}

// zeroingFile is a segment. raft-wal only appends to it, from one goroutine at a time.
type zeroingFile struct {
	osFile
	size    int64 // as it was allocated; zeros never make the file grow
	written int64 // up to here, with entries or zeros
	synced  bool
}

func zeroing(w types.WritableFile, err error) (types.WritableFile, error) {
	f, ok := w.(osFile)
	if err != nil || !ok {
		return w, err
	}
	info, err := f.Stat()
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &zeroingFile{osFile: f, size: info.Size()}, nil
}

func (f *zeroingFile) WriteAt(p []byte, off int64) (int, error) {
	end := off + int64(len(p))
	if end > f.written && end < f.size && len(p) < largeAppend {
		n, err := f.osFile.WriteAt(zeros[:min(zerosAhead, f.size-end)], end)
		if err != nil {
			return 0, err
		}
		end += int64(n)
	}
	f.written = max(f.written, end)
	return f.osFile.WriteAt(p, off)
}

// Sync leaves out the file's times. The first one is raft-wal's own, which also syncs the directory of a new file.
func (f *zeroingFile) Sync() error {
	if !f.synced {
		f.synced = true
		return f.osFile.Sync()
	}
	for {
		switch err := unix.Fdatasync(int(f.Fd())); {
		case err == nil:
			return nil
		case !errors.Is(err, unix.EINTR):
			return &os.PathError{Op: "sync", Path: f.Name(), Err: err}
		}
	}
}
