package raftfsm

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"hash"

	"pogod/storage"
)

// Digest has a SHA-256, in hexadecimal, of each part of the state: a bucket at the top of the data file that holds a
// value. Members of different versions compare their digests, so a change of how one is computed needs a feature level.
type Digest map[string]string

// digestOf returns the Digest of what a transaction sees. It tells read of the bytes, and stops at its error.
func digestOf(tx *storage.Tx, read storage.Progress) (Digest, error) {
	parts := map[string]*valueHash{}
	err := tx.WalkUntil(func(path [][]byte, key, value []byte) error {
		h := parts[string(path[0])]
		if h == nil {
			h = &valueHash{Hash: sha256.New()}
			parts[string(path[0])] = h
		}
		return read(h.add(path, key, value))
	})

	digest := Digest{}
	for part, h := range parts {
		digest[part] = hex.EncodeToString(h.Sum(nil))
	}
	return digest, err
}

// Hash returns a SHA-256 of the replicated state, and the last entry that this state includes.
// Nodes at the same entry have the same hash. Hash reads the whole state, and nothing is applied
// until the read has begun.
func (f *FSM) Hash() (sum [sha256.Size]byte, applied uint64, err error) {
	f.flush() // empty batches count too
	err = f.View(func(tx *storage.Tx) (err error) {
		sum, applied, err = hashState(tx)
		return err
	})
	return sum, applied, err
}

// hashState is the Hash of what a transaction sees.
func hashState(tx *storage.Tx) (sum [sha256.Size]byte, applied uint64, err error) {
	m := readMeta(tx)
	if applied = m.number(keyApplied); m.err != nil {
		return sum, 0, m.err
	}

	h := valueHash{Hash: sha256.New()}
	err = tx.Walk(func(path [][]byte, key, value []byte) { h.add(path, key, value) })
	return [sha256.Size]byte(h.Sum(nil)), applied, err
}

// valueHash hashes values of the data file, each with its place.
type valueHash struct {
	hash.Hash
	head []byte // reused
}

// add returns how many bytes it has hashed.
func (h *valueHash) add(path [][]byte, key, value []byte) int {
	if len(path) == 1 && bytes.Equal(path[0], metaBucket) && bytes.Equal(key, keyEpoch) {
		return 0 // differs between files
	}

	head := h.head[:0]
	for _, name := range path {
		head = append(binary.AppendUvarint(head, uint64(len(name))), name...)
	}
	head = append(binary.AppendUvarint(head, uint64(len(key))), key...)
	h.head = binary.AppendUvarint(head, uint64(len(value)))

	_, _ = h.Write(h.head) // never fails
	_, _ = h.Write(value)
	return len(h.head) + len(value)
}
