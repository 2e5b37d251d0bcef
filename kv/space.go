package kv

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"pogod/internal/tagged"
	"pogod/storage"
)

// never is the due time of a space in which nothing expires.
const never = math.MaxInt64

// record is a stored lock or value.
type record struct {
	value   []byte // of a lock: its owner. It aliases the transaction
	expires int64  // on the store's clock; 0: never

	// Only locks have the rest.
	fence   uint64
	ticket  uint64 // chosen by the node for one call, so that it can give back what that call took
	session uint64 // that it is tied to; 0: none
	since   int64  // cluster time
	node    string
	origin  string // command.Origin.Encode
}

// fields has the tags of a stored record. Append-only.
func (r *record) fields() tagged.Fields {
	return tagged.Fields{
		1: &r.value, 2: &r.expires, 3: &r.fence, 4: &r.ticket, 5: &r.session, 6: &r.since, 7: &r.node, 8: &r.origin,
	}
}

func decodeRecord(key, stored []byte) (*record, error) {
	r := &record{}
	if err := r.fields().Decode(stored); err != nil {
		return nil, fmt.Errorf("the record of the key %q: %w", key, err)
	}
	return r, nil
}

// size is what r counts against Capacity. It is zero for nil.
func (r *record) size(key string) Size {
	if r == nil {
		return Size{}
	}
	return Size{1, uint64(len(key) + len(r.value) + len(r.node) + len(r.origin))}
}

// second is where the index of expiries has r. It is 0 if it is not there, and for nil.
func (r *record) second() uint64 {
	if r == nil {
		return 0
	}
	return uint64(r.expires+999) / 1000
}

// tie is where the index of tied locks has r, likewise.
func (r *record) tie() uint64 {
	if r == nil {
		return 0
	}
	return r.session
}

// space is the locks, or the values.
type space struct {
	records, expiry []byte // names of buckets

	size Size  // of all records, also those that have expired and are not deleted yet
	due  int64 // on the store's clock: nothing can be deleted before. It is not stored, and replicas may differ in it
}

var (
	topBucket = []byte("kv")
	stateKey  = []byte("state")

	locksBucket       = []byte("locks")
	lockExpiryBucket  = []byte("locks-expiry")
	tiedBucket        = []byte("locks-tied")
	valuesBucket      = []byte("values")
	valueExpiryBucket = []byte("values-expiry")
)

// get returns the record of a key, also an expired one, or nil.
func (sp *space) get(tx *storage.Tx, key string) (*record, error) {
	b, err := tx.Bucket(topBucket, sp.records)
	if err != nil {
		return nil, err
	}
	stored, err := b.Get([]byte(key))
	if stored == nil {
		return nil, err
	}
	return decodeRecord([]byte(key), stored)
}

// sizeWith returns the size that the space has once r has replaced old.
func (sp *space) sizeWith(key string, old, r *record) Size {
	less, more := old.size(key), r.size(key)
	return Size{sp.size.Keys - less.Keys + more.Keys, sp.size.Bytes - less.Bytes + more.Bytes}
}

// replace stores r in place of old, and keeps the indexes and the size right. Either may be nil.
func (sp *space) replace(tx *storage.Tx, key string, old, r *record) error {
	b, err := tx.Bucket(topBucket, sp.records)
	if err != nil {
		return err
	}

	sp.size = sp.sizeWith(key, old, r)
	tx.Scattered(1)
	if r == nil {
		err = b.Delete([]byte(key))
	} else {
		err = b.Put([]byte(key), r.fields().Append(make([]byte, 0, r.size("").Bytes+64)))
	}

	if second := r.second(); second != 0 {
		sp.due = min(sp.due, int64(second)*1000)
	}
	return errors.Join(err,
		reindex(tx, sp.expiry, key, old.second(), r.second()), reindex(tx, tiedBucket, key, old.tie(), r.tie()))
}

// reindex moves a key in an index from one number to another. 0 means that the index does not have it.
func reindex(tx *storage.Tx, index []byte, key string, from, to uint64) error {
	if from == to {
		return nil
	}
	b, err := tx.Bucket(topBucket, index)
	if err == nil && from != 0 {
		err = b.Delete(indexKey(from, key))
	}
	if err == nil && to != 0 {
		err = b.Put(indexKey(to, key), nil)
	}
	return err
}

func indexKey(number uint64, key string) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 8+len(key)), number), key...)
}

func splitIndexKey(k []byte) (number uint64, key []byte) { return binary.BigEndian.Uint64(k), k[8:] }
