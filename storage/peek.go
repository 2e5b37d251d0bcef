package storage

import (
	"errors"
	"os"
	"time"

	bolt "go.etcd.io/bbolt"
	"golang.org/x/sys/unix"
)

// VerifiedWhole is the size up to which a data file is verified before it is opened. That of a larger file would take
// too long.
const VerifiedWhole = 64 << 20

// Peek calls f with a view of a file that is not open, of whatever format. It never changes the file, and leaves no
// lock on it, even if it is damaged.
func Peek(path string, f func(tx *Tx) error) error {
	st, err := os.Stat(path)
	if err == nil && st.Size() <= VerifiedWhole {
		err = VerifyPages(path)
	}
	if err != nil {
		return err
	}

	var file *os.File
	err = Guard(func() error {
		db, err := bolt.Open(path, 0, &bolt.Options{
			ReadOnly: true, Timeout: time.Second,
			OpenFile: func(name string, flag int, mode os.FileMode) (_ *os.File, err error) {
				file, err = os.OpenFile(name, flag, mode)
				return file, err
			},
		})
		if err != nil {
			return err
		}
		return errors.Join(db.View(func(tx *bolt.Tx) error { return f(&Tx{tx: tx}) }), db.Close())
	})

	if errors.Is(err, ErrCorrupt) && file != nil { // after a panic, bbolt has not closed it
		_ = unix.Flock(int(file.Fd()), unix.LOCK_UN)
		_ = file.Close()
	}
	return err
}
