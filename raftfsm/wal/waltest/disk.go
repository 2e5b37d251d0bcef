// Package waltest has a disk for tests of the log and of its users.
package waltest

import (
	"sync/atomic"

	"github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/types"
)

// Disk is a disk whose syncs do what a test wants.
type Disk struct {
	types.VFS
	sync atomic.Pointer[func() error] // before each one; its error is the sync's. nil: nothing
}

// NewDisk returns a Disk on the real file system.
func NewDisk() *Disk { return &Disk{VFS: fs.New()} }

// Syncs sets what is done before each sync from now on.
func (d *Disk) Syncs(f func() error) { d.sync.Store(&f) }

// Create implements types.VFS.
func (d *Disk) Create(dir, name string, size uint64) (types.WritableFile, error) {
	f, err := d.VFS.Create(dir, name, size)
	return &file{f, d}, err
}

// OpenWriter implements types.VFS.
func (d *Disk) OpenWriter(dir, name string) (types.WritableFile, error) {
	f, err := d.VFS.OpenWriter(dir, name)
	return &file{f, d}, err
}

type file struct {
	types.WritableFile
	on *Disk
}

func (f *file) Sync() error {
	if first := f.on.sync.Load(); first != nil {
		if err := (*first)(); err != nil {
			return err
		}
	}
	return f.WritableFile.Sync()
}
