package wal

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/hashicorp/raft-wal/metadb"

	"pogod/internal/datadir"
	"pogod/storage"
)

// After a failed sync, the kernel marks pages clean that never reached the disk. These functions write them again.

// rewritten is the name under which the end of the log is rewritten.
const rewritten = "tail.rewritten"

// tailOf returns the path of the newest segment of the log in dir; "" when there is none.
func tailOf(dir string) (string, error) {
	all, err := filepath.Glob(filepath.Join(dir, "*.wal"))
	tail, newest := "", ""
	for _, path := range all { // "<first index>-<segment's id>.wal", of fixed widths
		if _, id, _ := strings.Cut(filepath.Base(path), "-"); id > newest {
			tail, newest = path, id
		}
	}
	return tail, err
}

// RewriteTail replaces the newest segment of the log with a synced copy. The other segments were
// fully synced before that one was created.
func RewriteTail(dir string) error {
	tail, err := tailOf(dir)
	if tail == "" || err != nil {
		return err
	}

	from, err := os.Open(tail)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }() // it was only read
	to, err := os.OpenFile(filepath.Join(dir, rewritten), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}

	_, err = io.Copy(to, from)
	if err == nil {
		err = to.Sync()
	}
	if err = errors.Join(err, to.Close()); err != nil {
		return errors.Join(err, os.Remove(to.Name()))
	}
	if err := os.Rename(to.Name(), tail); err != nil {
		return err
	}
	return datadir.SyncDir(dir)
}

// ResyncTail rewrites the newest segment of the log in dir in place, so the log may be open.
func ResyncTail(dir string) error {
	tail, err := tailOf(dir)
	if tail == "" || err != nil {
		return err
	}
	return resyncFile(tail)
}

// ResyncMeta rewrites what may be missing on the disk of term, vote and the list of segments.
func ResyncMeta(dir string) error { return storage.Resync(filepath.Join(dir, metadb.FileName)) }

// resyncFile writes a file's content back in place, and syncs it. It skips chunks of zeros, which
// nobody has written yet.
func resyncFile(path string) (err error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	chunk, empty := make([]byte, 1<<16), make([]byte, 1<<16)
	for at := int64(0); ; at += int64(len(chunk)) {
		n, err := f.ReadAt(chunk, at)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if !bytes.Equal(chunk[:n], empty[:n]) {
			if _, err := f.WriteAt(chunk[:n], at); err != nil {
				return err
			}
		}
		if err != nil {
			return f.Sync()
		}
	}
}
