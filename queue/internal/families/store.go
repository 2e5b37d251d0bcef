package families

import (
	"cmp"
	"fmt"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

var (
	familiesBucket = buckets.Shared("families")
	childrenBucket = buckets.Shared("children")
	choresBucket   = buckets.Shared("family-chores")
)

// Set is what the state has in memory of all families.
type Set struct {
	count      uint64
	chores     uint64
	isUnstored bool // those two have changed

	complete []ID // whose last child has ended in the current command
}

// Stored points to the numbers that the state's settings have of the families.
func (s *Set) Stored() (count, chores *uint64) { return &s.count, &s.chores }

// TakeUnstored reports whether those have changed since the last call.
func (s *Set) TakeUnstored() (was bool) {
	was, s.isUnstored = s.isUnstored, false
	return was
}

// HasChores reports whether a Tick is due.
func (s *Set) HasChores() bool { return s.chores > 0 }

// HasComplete reports whether TakeComplete would return a family.
func (s *Set) HasComplete() bool { return len(s.complete) > 0 }

// TakeComplete returns the families whose last child has ended since the last call.
func (s *Set) TakeComplete() (ids []ID) {
	ids, s.complete = s.complete, nil
	return ids
}

// Store is all families, in a transaction. Each child is a record of its own, so its end rewrites neither its siblings
// nor its parent. A Family or a Child is a copy, which only the Store's methods store again.
type Store struct {
	set *Set
	tx  *storage.Tx
}

// In returns the families in a transaction.
func (s *Set) In(tx *storage.Tx) Store { return Store{s, tx} }

// Find returns a family, or nil.
func (fs Store) Find(id ID) (*Family, error) {
	v, err := familiesBucket.Get(fs.tx, id.key())
	if v == nil {
		return nil, err
	}
	f := &Family{id: id}
	return f, f.fields().Decode(v)
}

// Get returns a family that must exist.
func (fs Store) Get(id ID) (*Family, error) {
	f, err := fs.Find(id)
	if f == nil {
		return nil, cmp.Or(err, id.inconsistent("is missing"))
	}
	return f, err
}

// findChild returns a child, or nil.
func (fs Store) findChild(id ChildID) (*Child, error) {
	v, err := childrenBucket.Get(fs.tx, id.key())
	if v == nil {
		return nil, err
	}
	c := &Child{id: id}
	return c, c.fields().Decode(v)
}

// Child returns a child that must exist.
func (fs Store) Child(f *Family, place uint64) (*Child, error) {
	c, err := fs.findChild(ChildID{f.id, place})
	if c == nil {
		return nil, cmp.Or(err, f.id.inconsistent("lacks child %d", place))
	}
	return c, err
}

// Children returns those of a family that is not dropped, in their order.
func (fs Store) Children(f *Family) ([]Child, error) {
	all := make([]Child, f.Total)
	for place := range f.Total {
		c, err := fs.Child(f, place)
		if err != nil {
			return nil, err
		}
		all[place] = *c
	}
	return all, nil
}

func (fs Store) put(f *Family) error {
	return familiesBucket.Put(fs.tx, f.id.key(), f.fields().Append(make([]byte, 0, RecordBytes)))
}

func (fs Store) putChild(c *Child) error {
	return childrenBucket.Put(fs.tx, c.id.key(), c.fields().Append(make([]byte, 0, c.Size())))
}

// first returns the first family in a bucket whose key has a prefix, or nil.
func (fs Store) first(in buckets.Shared, prefix []byte) (*Family, error) {
	key, err := in.First(fs.tx, prefix, prefix)
	if key == nil {
		return nil, err
	}
	return fs.Get(familyAt(key))
}

func (id ID) inconsistent(format string, args ...any) error {
	return fmt.Errorf("%w: family %d %s", buckets.ErrInconsistent, id.Number, fmt.Sprintf(format, args...))
}
