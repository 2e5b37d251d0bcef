package storage

import (
	"encoding/binary"
	"fmt"

	bolt "go.etcd.io/bbolt"
)

const (
	// FormatVersion is the newest format of the data file. A file with a greater one is refused.
	FormatVersion = 2
	// Unmarked is the version that a file has until MarkFormat. Both of the first two formats call themselves 1, and
	// the pogod of the second must be able to open a file until the cluster's feature level rises. Package migrate
	// tells the two apart by their contents.
	Unmarked = 1
)

var (
	formatBucket = []byte("format")
	versionKey   = []byte("version")
)

// checkFormat reads the format version, or writes it into a new file.
func checkFormat(db *bolt.DB) error {
	var version int
	err := db.View(func(tx *bolt.Tx) (err error) {
		version, err = (&Tx{tx: tx}).Format()
		return err
	})

	switch {
	case err != nil:
		return err
	case version == 0:
		return db.Update(func(tx *bolt.Tx) error { return putFormat(tx, Unmarked) })
	case version > FormatVersion:
		return fmt.Errorf("%w: format %d, this pogod reads up to %d; "+
			"run the pogod that wrote it, or name another data directory", ErrNewerFormat, version, FormatVersion)
	}
	return nil
}

// Format returns the version that the file names, or 0 for a file that has none yet.
func (t *Tx) Format() (int, error) {
	var stored []byte
	if b := t.tx.Bucket(formatBucket); b != nil {
		stored = b.Get(versionKey)
	}

	switch len(stored) {
	case 0:
		return 0, nil
	case 4:
		return int(binary.BigEndian.Uint32(stored)), nil
	}
	return 0, fmt.Errorf("%w: the format version has %d bytes", ErrCorrupt, len(stored))
}

// MarkFormat makes the file name FormatVersion, so that no earlier pogod opens it.
func (t *Tx) MarkFormat() error { return putFormat(t.tx, FormatVersion) }

func putFormat(tx *bolt.Tx, version uint32) error {
	b, err := tx.CreateBucketIfNotExists(formatBucket)
	if err != nil {
		return err
	}
	return b.Put(versionKey, binary.BigEndian.AppendUint32(nil, version))
}
