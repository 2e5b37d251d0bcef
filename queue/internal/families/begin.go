package families

import (
	"errors"

	"pogod/internal/command"
)

// A step founds a family, or a retried parent reopens one. It then pushes jobs, tells each child its job with Born, and
// stores all with Begin.

// Found returns a new family, with a child for each key.
func (fs Store) Found(id ID, step string, keys []string) (*Family, []Child) {
	total := uint64(len(keys))
	f := &Family{Step: step, Total: total, id: id, swept: total, bytes: RecordBytes}
	children := make([]Child, total)
	for place, key := range keys {
		children[place] = Child{Key: key, id: ChildID{id, uint64(place)}}
		f.count(&children[place], 1)
	}

	fs.set.count++
	fs.set.isUnstored = true
	return f, children
}

// Reopen lets a chore retry the children that have ended badly, except those that are gone.
func (Store) Reopen(f *Family, children []Child, gone map[string]*Child) {
	f.Closed = false
	f.TimedOut = false
	f.cancelled = false
	for i := range children {
		c := &children[i]
		c.fixed = ChildOpen
		if c.EndedBadly() && gone[c.Key] == nil {
			f.change(c, ChildOpen, "", "")
			c.awaitsRetry = true
			f.swept = 0
		}
	}
}

// PassOn lets the fixed outcomes of a closed family count for the job that replaces its parent.
func (fs Store) PassOn(f *Family, parent command.JobID) error {
	f.Parent = parent
	return fs.put(f)
}

// ID returns what the child's job must store.
func (c *Child) ID() ChildID { return c.id }

// Born gives a child a new job.
func (Store) Born(f *Family, c *Child, queue string, job command.JobID) {
	f.count(c, -1)
	*c = Child{Key: c.Key, Queue: queue, Job: job, id: c.id}
	f.count(c, 1)
}

// Begin stores a family with its children. group is the ordered group that waits with the parent, or "".
func (fs Store) Begin(f *Family, children []Child, parent Job, group string) error {
	if isNew := f.Parent.Seq == 0; isNew || f.group != "" { // otherwise an earlier child may be in that group
		f.group = group
	}
	f.Parent = parent.ID
	f.above = parent.Child.Family

	err := fs.put(f)
	if f.swept < f.Total {
		err = fs.AddChore(f)
	}
	for i := range children {
		err = errors.Join(err, fs.putChild(&children[i]))
	}
	if f.Open() == 0 {
		err = errors.Join(err, fs.close(f))
	}
	return err
}
