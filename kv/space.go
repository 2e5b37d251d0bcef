package kv

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/google/btree"

	"pogod/storage"
)

// never is the due time of a space in which nothing expires.
const never = math.MaxInt64

// place is where the data file has the record of a key.
type place struct {
	key            string
	second, serial uint64
}

func (p place) stored() []byte {
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(make([]byte, 0, 16), p.second), p.serial)
}

func placeOf(key string, stored []byte) place {
	return place{key, binary.BigEndian.Uint64(stored), binary.BigEndian.Uint64(stored[8:])}
}

// space is the locks, or the values.
type space struct {
	bucket []byte
	serial uint64 // of the last place that was given

	// The rest follows from the records, also from those that have expired and are not deleted yet.
	places *btree.BTreeG[place]
	size   Size
	due    int64  // on the store's clock: nothing can be deleted before. Replicas may differ in it
	last   uint64 // the second of the last place that was given. Likewise
}

func newSpace(bucket []byte) space {
	const degree = 32
	return space{bucket: bucket, due: never, places: btree.NewG(degree, func(a, b place) bool { return a.key < b.key })}
}

var (
	topBucket = []byte("kv")
	stateKey  = []byte("state")

	locksBucket  = []byte("locks")
	tiedBucket   = []byte("locks-tied")
	valuesBucket = []byte("values")
)

// load reads all records into an empty space.
func (sp *space) load(tx *storage.Tx) error {
	return sp.scan(tx, func(p place, r *record) bool {
		sp.add(p)
		sp.size = sp.sizeWith(nil, r)
		return true
	})
}

// scan calls f with the records in the order in which they expire, until it returns false. f must change none.
func (sp *space) scan(tx *storage.Tx, f func(p place, r *record) bool) error {
	b, err := tx.Bucket(topBucket, sp.bucket)
	if err != nil {
		return err
	}

	cursor := b.Cursor()
	k, stored, err := cursor.First()
	for ; k != nil && err == nil; k, stored, err = cursor.Next() {
		r, err := decodeRecord(k, stored)
		if err != nil || !f(placeOf(r.key, k), r) {
			return err
		}
	}
	return err
}

func (sp *space) add(p place) {
	sp.places.ReplaceOrInsert(p)
	sp.due = min(sp.due, dueAt(p.second))
}

// dueAt returns when a second begins, on the store's clock.
func dueAt(second uint64) int64 {
	if second == endless {
		return never
	}
	return int64(second) * 1000
}

// keys returns the first keys that begin with prefix, from the key from on.
func (sp *space) keys(prefix, from string, most int) (keys []string) {
	sp.places.AscendGreaterOrEqual(place{key: max(prefix, from)}, func(p place) bool {
		wanted := len(keys) < most && strings.HasPrefix(p.key, prefix)
		if wanted {
			keys = append(keys, p.key)
		}
		return wanted
	})
	return keys
}

// get returns the record of a key, also an expired one, or nil.
func (sp *space) get(tx *storage.Tx, key string) (*record, error) {
	p, ok := sp.places.Get(place{key: key})
	if !ok {
		return nil, nil //nolint:nilnil // nil is a key without a record
	}
	b, err := tx.Bucket(topBucket, sp.bucket)
	if err != nil {
		return nil, err
	}
	return sp.recordAt(b, p)
}

// getAll is get for several keys, until f returns false. It opens the bucket once, which costs as much as a record.
func (sp *space) getAll(tx *storage.Tx, keys []string, f func(r *record) bool) (err error) {
	var b *storage.Bucket
	if sp.size.Keys > 0 { // opening may create it, which a read must not
		b, err = tx.Bucket(topBucket, sp.bucket)
	}
	for i := 0; i < len(keys) && err == nil; i++ {
		var r *record
		if p, ok := sp.places.Get(place{key: keys[i]}); ok {
			r, err = sp.recordAt(b, p)
		}
		if err == nil && !f(r) {
			break
		}
	}
	return err
}

// recordAt reads a record from the space's bucket.
func (sp *space) recordAt(b *storage.Bucket, p place) (*record, error) {
	stored, err := b.Get(p.stored())
	if stored == nil {
		return nil, cmp.Or(err, fmt.Errorf("%w: the %s lack the record of %q", storage.ErrCorrupt, sp.bucket, p.key))
	}
	return decodeRecord(p.stored(), stored)
}

// sizeWith returns the size that the space has once r has replaced old.
func (sp *space) sizeWith(old, r *record) Size {
	less, more := old.size(), r.size()
	return Size{sp.size.Keys - less.Keys + more.Keys, sp.size.Bytes - less.Bytes + more.Bytes}
}

// replace stores r in place of old, and keeps the indexes and the size right. One of them may be nil.
func (sp *space) replace(tx *storage.Tx, old, r *record) error {
	b, err := tx.Bucket(topBucket, sp.bucket)
	if err != nil {
		return err
	}
	key := cmp.Or(old, r).key
	sp.size = sp.sizeWith(old, r)

	p, placed := sp.places.Get(place{key: key})
	if placed {
		tx.Scattered(1)
	}
	if placed && (r == nil || r.second() != p.second) {
		sp.places.Delete(p)
		placed, err = false, b.Delete(p.stored())
	}

	if r != nil && err == nil {
		if !placed {
			p = sp.newPlace(tx, r)
		}
		err = b.Put(p.stored(), r.fields().Append(make([]byte, 0, r.size().Bytes+64)))
	}
	return errors.Join(err, retie(tx, key, old.tie(), r.tie()))
}

// newPlace returns the place after all others that expire in the same second.
func (sp *space) newPlace(tx *storage.Tx, r *record) place {
	sp.serial++
	p := place{r.key, r.second(), sp.serial}
	if p.second != sp.last {
		tx.Scattered(1)
	}
	sp.last = p.second
	sp.add(p)
	return p
}

// retie moves a lock in the index of tied ones from one session to another. 0 means that the index does not have it.
func retie(tx *storage.Tx, name string, from, to uint64) error {
	if from == to {
		return nil
	}
	tx.Scattered(1)
	b, err := tx.Bucket(topBucket, tiedBucket)
	if err == nil && from != 0 {
		err = b.Delete(tiedKey(from, name))
	}
	if err == nil && to != 0 {
		err = b.Put(tiedKey(to, name), nil)
	}
	return err
}

func tiedKey(session uint64, name string) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 8+len(name)), session), name...)
}

func splitTiedKey(k []byte) (session uint64, name []byte) { return binary.BigEndian.Uint64(k), k[8:] }
