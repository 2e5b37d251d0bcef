package storage

import (
	"errors"

	bolt "go.etcd.io/bbolt"
	bolterrors "go.etcd.io/bbolt/errors"
)

// bbolt writes a whole leaf for each change, and a leaf has two to four values however large they are. So a small
// change may rewrite megabytes of its neighbours. A value that is stored apart is alone in a nested bucket, which has
// the value's key as its name. The leaf then has only that bucket's header.
//
// Readers see no difference, so a digest does not depend on where a value is.

// largeValue is the size in bytes above which a value is stored apart. It then takes whole pages.
const largeValue = 2 * PageSize

// apartPrefix and its own key are the key of a value in its bucket. That tells such a bucket from any other. The
// prefix is not UTF-8, so no name begins with it.
const apartPrefix = "\xff\x00apart"

// StoreLargeApart makes the rest of the transaction store large values apart. Every transaction reads both kinds.
func (t *Tx) StoreLargeApart() { t.largeApart = true }

func apartKey(key []byte) []byte { return append([]byte(apartPrefix), key...) }

// putApart replaces whatever value key has.
func putApart(b *bolt.Bucket, key, value []byte) error {
	own, err := b.CreateBucketIfNotExists(key)
	if errors.Is(err, bolterrors.ErrIncompatibleValue) { // the old value is in the leaf
		if err := b.Delete(key); err != nil {
			return err
		}
		own, err = b.CreateBucket(key)
	}
	if err != nil {
		return err
	}

	inner := apartKey(key)
	return errors.Join(own.SetSequence(nameSum(key)), own.Put(inner, seal(inner, value)))
}

// putInLeaf replaces whatever value key has.
func putInLeaf(b *bolt.Bucket, key, value []byte) error {
	sealed := seal(key, value)
	err := b.Put(key, sealed)
	if !isApart(b, key, err) {
		return err
	}
	return errors.Join(b.DeleteBucket(key), b.Put(key, sealed))
}

// deleteValue deletes a value, wherever it is.
func deleteValue(b *bolt.Bucket, key []byte) error {
	err := b.Delete(key)
	if !isApart(b, key, err) {
		return err
	}
	return b.DeleteBucket(key)
}

// isApart reports whether bbolt has refused a change because the key's value is stored apart.
func isApart(b *bolt.Bucket, key []byte, refusal error) bool {
	return errors.Is(refusal, bolterrors.ErrIncompatibleValue) && holdsValue(b.Bucket(key), key)
}

// holdsValue reports whether the bucket with that name is a value that is stored apart.
func holdsValue(own *bolt.Bucket, name []byte) bool { return own.Get(apartKey(name)) != nil }

// getApart returns the value that is stored apart under key, or nil if the key is not there.
func getApart(b *bolt.Bucket, key []byte) ([]byte, error) {
	own := b.Bucket(key)
	if own == nil {
		return nil, nil
	}

	inner := apartKey(key)
	return open(inner, own.Get(inner))
}
