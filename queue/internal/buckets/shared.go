package buckets

import "pogod/storage"

// Shared is the name of a bucket that all queues share. Its methods are those of a Set.
type Shared []byte

// Settings has a few single records, each under a key of its owner.
var Settings = Shared("queue-settings")

// Get returns a value, or nil.
func (s Shared) Get(tx *storage.Tx, key []byte) ([]byte, error) {
	b, err := tx.Bucket(s)
	if err != nil {
		return nil, err
	}
	return b.Get(key)
}

// Put is storage.Bucket.Put.
func (s Shared) Put(tx *storage.Tx, key, value []byte) error { return tx.Put(s, key, value) }

// Delete removes a key, if the bucket has it.
func (s Shared) Delete(tx *storage.Tx, key []byte) error {
	b, err := tx.Bucket(s)
	if err != nil {
		return err
	}
	return b.Delete(key)
}

// Walk visits the entries, starting at the key from.
func (s Shared) Walk(tx *storage.Tx, from []byte, visit Visitor) error {
	b, err := tx.Bucket(s)
	if err != nil {
		return err
	}
	return walk(b, from, visit)
}

// First returns the first key at or after from if that has a prefix, and otherwise nil.
func (s Shared) First(tx *storage.Tx, prefix, from []byte) ([]byte, error) {
	b, err := tx.Bucket(s)
	if err != nil {
		return nil, err
	}
	return first(b, prefix, from)
}

// Count reads all entries.
func (s Shared) Count(tx *storage.Tx) (entries uint64, err error) {
	err = tx.Each(s, func(_, _ []byte) error {
		entries++
		return nil
	})
	return entries, err
}
