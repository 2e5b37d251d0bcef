package queue

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"

	"pogod/storage"
)

var (
	familiesBucket = []byte("families")
	childrenBucket = []byte("children")
	choresBucket   = []byte("family-chores")
)

// familySet is what the state has in memory of all families.
type familySet struct {
	count  uint64
	chores uint64
	dirty  bool // those two have changed

	complete []familyID // whose last child has ended in the current command
}

// families are all of them, in a transaction. Each child is a record of its own, so its end rewrites neither its
// siblings nor its parent.
type families struct {
	set *familySet
	tx  *storage.Tx
}

func (r *queueSet) families(tx *storage.Tx) families { return families{&r.familySet, tx} }

// find returns a family, or nil.
func (fs families) find(id familyID) (*Family, error) {
	v, err := fs.read(familiesBucket, id.key())
	if v == nil {
		return nil, err
	}
	f := &Family{id: id}
	return f, f.fields().Decode(v)
}

// get returns a family that must exist.
func (fs families) get(id familyID) (*Family, error) {
	f, err := fs.find(id)
	if f == nil {
		return nil, cmp.Or(err, fmt.Errorf("%w: family %d is missing", ErrInconsistent, id.number))
	}
	return f, err
}

// findChild returns a child, or nil.
func (fs families) findChild(id childID) (*Child, error) {
	v, err := fs.read(childrenBucket, id.key())
	if v == nil {
		return nil, err
	}
	c := &Child{id: id}
	return c, c.fields().Decode(v)
}

// getChild returns a child that must exist.
func (fs families) getChild(f *Family, place uint64) (*Child, error) {
	c, err := fs.findChild(childID{f.id, place})
	if c == nil {
		return nil, cmp.Or(err, fmt.Errorf("%w: family %d lacks child %d", ErrInconsistent, f.id.number, place))
	}
	return c, err
}

// children returns those of a family that is not dropped, in their order.
func (fs families) children(f *Family) ([]Child, error) {
	all := make([]Child, f.Total)
	for place := range f.Total {
		c, err := fs.getChild(f, place)
		if err != nil {
			return nil, err
		}
		all[place] = *c
	}
	return all, nil
}

func (fs families) put(f *Family) error {
	return fs.tx.Put(familiesBucket, f.id.key(), f.fields().Append(make([]byte, 0, recordBytes)))
}

func (fs families) putChild(c *Child) error {
	return fs.tx.Put(childrenBucket, c.id.key(), c.fields().Append(make([]byte, 0, c.size())))
}

// putWithChore stores a family, and lets Ticks visit it.
func (fs families) putWithChore(f *Family) error {
	if !f.hasChore {
		f.hasChore = true
		fs.set.chores++
		fs.set.dirty = true
	}
	return errors.Join(fs.tx.Put(choresBucket, f.id.key(), nil), fs.put(f))
}

// sweep is putWithChore for a family whose children all need a visit.
func (fs families) sweep(f *Family) error {
	f.swept = 0
	return fs.putWithChore(f)
}

// first returns the first family in a bucket whose key has a prefix, or nil.
func (fs families) first(bucket, prefix []byte) (*Family, error) {
	b, err := fs.tx.Bucket(bucket)
	if err != nil {
		return nil, err
	}
	key, _, err := b.Cursor().Seek(prefix)
	if key == nil || !bytes.HasPrefix(key, prefix) {
		return nil, err
	}
	return fs.get(familyAt(key))
}

func (fs families) read(bucket, key []byte) ([]byte, error) {
	b, err := fs.tx.Bucket(bucket)
	if err != nil {
		return nil, err
	}
	return b.Get(key)
}

func (fs families) delete(bucket, key []byte) error {
	b, err := fs.tx.Bucket(bucket)
	if err != nil {
		return err
	}
	return b.Delete(key)
}
