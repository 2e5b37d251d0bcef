package storage

import (
	"errors"
	"io"
	"os"
)

// Resync rewrites the meta pages of a bbolt file and syncs it. After a failed sync the page cache may show a meta page
// that the disk lacks, and later commits would reuse pages that the disk's meta page needs. Other pages are always
// written before a meta page names them. Nobody else may write the file. A missing file is no error.
func Resync(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}

	metas := make([]byte, 2*os.Getpagesize())
	n, err := f.ReadAt(metas, 0)
	if err == nil || errors.Is(err, io.EOF) {
		_, err = f.WriteAt(metas[:n], 0)
	}
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}
