package storage

import (
	"errors"
	"fmt"
	"os"

	bolt "go.etcd.io/bbolt"
)

// compactBatch is how much of a file Compact writes with one fsync, in bytes.
const compactBatch = 16 << 20

// Compact copies the data file at from, which nobody may have open, to a new file at to, without
// the free pages. It syncs the new file, and fully verifies both. It fails with ErrCorrupt; the
// caller must then remove the file at to.
//
// The old file is verified first, because bbolt would copy any damage that leaves the tree readable.
func Compact(from, to string) error {
	if err := VerifyFile(from); err != nil {
		return err
	}
	if err := os.Remove(to); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}

	src, err := Open(from)
	if err != nil {
		return err
	}
	size := int64(0)
	err = Guard(func() error {
		dst, err := bolt.Open(to, 0o600, &bolt.Options{InitialMmapSize: mmapSize, FreelistType: bolt.FreelistMapType})
		if err != nil {
			return err
		}
		err = bolt.Compact(dst, src.db, compactBatch)
		if err == nil { // the choice was made for the pages that are now gone
			err = dst.Update(func(tx *bolt.Tx) error { return tx.Bucket(formatBucket).Delete(listKey) })
		}
		err2 := dst.View(func(tx *bolt.Tx) error { size = tx.Size(); return nil })
		return errors.Join(err, err2, dst.Close())
	})

	if err == nil {
		err = cut(to, size)
	}
	if err = errors.Join(err, src.Close()); err != nil {
		return fmt.Errorf("compact %s: %w", from, err)
	}
	return VerifyFile(to)
}

// cut removes the space that bbolt has allocated after the last page.
func cut(path string, size int64) error {
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return errors.Join(f.Truncate(size), f.Sync(), f.Close())
}
