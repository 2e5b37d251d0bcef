package wal

import (
	"errors"
	"os"

	"github.com/hashicorp/raft-wal/types"

	"pogod/raftfsm/disk"
)

// logFiles wraps the files of raft-wal to time each sync and to keep the first failure. raft-wal only logs a failure to
// begin a segment, and the next append then fails with another reason.
type logFiles struct {
	types.VFS
	failed func(error)
	syncs  *disk.Syncs
}

func (f logFiles) Create(dir, name string, size uint64) (types.WritableFile, error) {
	return f.file(f.VFS.Create(dir, name, size))
}

func (f logFiles) OpenWriter(dir, name string) (types.WritableFile, error) {
	w, err := f.VFS.OpenWriter(dir, name)
	if errors.Is(err, os.ErrNotExist) {
		return nil, err // the node was killed before the file was created; raft-wal creates it
	}
	return f.file(w, err)
}

func (f logFiles) file(w types.WritableFile, err error) (types.WritableFile, error) {
	if err != nil {
		return nil, f.note(err)
	}
	return logFile{w, f}, nil
}

func (f logFiles) note(err error) error {
	if err != nil {
		f.failed(err)
	}
	return err
}

type logFile struct {
	types.WritableFile
	of logFiles
}

func (f logFile) WriteAt(p []byte, off int64) (int, error) {
	n, err := f.WritableFile.WriteAt(p, off)
	return n, f.of.note(err)
}

func (f logFile) Sync() error { return f.of.note(f.of.syncs.Time(f.WritableFile.Sync)) }
