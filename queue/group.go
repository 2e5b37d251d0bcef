package queue

import (
	"cmp"
	"encoding/binary"
	"fmt"

	"pogod/internal/tagged"
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/rate"
	"pogod/storage"
)

// Groups are in the data file, so that there may be as many as jobs. They are stored by a number that rises, not by
// name: groups take turns in about the order in which they came, and so a commit writes few pages.

// group is the jobs of a queue that have the same option Group.
type group struct {
	name      string
	ready     uint64
	reserved  uint64
	parked    uint64     // delayed jobs that keep their places
	turn      uint64     // the lowest goes first
	meter     rate.Meter // of Limits.GroupRate
	heldUntil int64      // steady time

	// As of when it was last filed.
	offered uint64 // how many of its jobs may be reserved, at least
	line    string // its key in groupLines; "": only the end of one of its jobs can let it go on

	number  uint64
	queue   *queueState
	touched bool // it is in queueSet.touched
}

// groupSet is what a queue knows of all its groups.
type groupSet struct {
	count     uint64
	ready     uint64 // the sum of group.ready
	offered   uint64 // likewise
	turns     uint64 // the last turn or number that was given
	looseTurn uint64 // that of the jobs without a group
	wakeAt    int64  // the first steady time in the line asleep; 0: it is empty
	wakeHold  int64  // the heldUntil of that group, which tells whether it waits for a hold or for the rate
	dropAt    int64  // the first steady time in the line leftOver; 0: it is empty
	unswept   uint64 // from this number on, groups may be filed by former limits; 0: none is

	open map[string]*group // those that have reserved jobs, or that the current command has changed
}

// fields has the tags of a stored group. Append-only.
func (g *group) fields() tagged.Fields {
	pace, started := g.meter.Stored()
	return tagged.Fields{
		1: &g.name, 2: &g.ready, 3: &g.reserved, 4: &g.parked, 5: &g.turn, 6: pace, 7: &g.heldUntil,
		8: &g.offered, 9: &g.line, 10: started,
	}
}

// fields has the tags of a queue's groupSet. Append-only.
func (all *groupSet) fields() tagged.Fields {
	return tagged.Fields{
		1: &all.count, 2: &all.ready, 3: &all.offered, 4: &all.turns, 5: &all.looseTurn, 6: &all.wakeAt, 7: &all.dropAt,
		8: &all.unswept, 9: &all.wakeHold,
	}
}

func (all *groupSet) nextTurn() uint64 {
	all.turns++
	return all.turns
}

func (g *group) encode() []byte {
	return g.fields().Append(make([]byte, 0, 64+len(g.name)+len(g.line)))
}

func decodeGroup(key, value []byte) (*group, error) {
	g := &group{number: binary.BigEndian.Uint64(key)}
	if err := g.fields().Decode(value); err != nil {
		return nil, fmt.Errorf("a stored group: %w", err)
	}
	return g, nil
}

func (g *group) empty() bool { return g.ready+g.reserved+g.parked == 0 }

// room is how many more of its jobs may be reserved at a time. An ordered group also waits for a head that is delayed.
func (g *group) room(l *Limits) uint64 {
	if l.ordered() {
		return room(1, g.reserved+g.parked)
	}
	return room(l.GroupConcurrency, g.reserved)
}

// waitsFor says why the group's ready jobs may not be reserved at a steady time.
func (g *group) waitsFor(l *Limits, now int64) Wait {
	switch {
	case g.ready == 0:
		return ""
	case g.heldUntil > now:
		return ForGroupHold
	case g.room(l) == 0:
		return ForGroupConcurrency
	case g.meter.Allows(l.GroupRate, now) == 0:
		return ForGroupRate
	}
	return ""
}

// groupAt returns the group with the number at the end of a key.
func (q *queueState) groupAt(tx *storage.Tx, key []byte) (*group, error) {
	key = key[len(key)-8:]
	v, err := q.buckets.Get(tx, groupRecords, key)
	if v == nil {
		return nil, cmp.Or(err, fmt.Errorf("%w: queue %s lacks its group %x", ErrInconsistent, q.name, key))
	}
	g, err := decodeGroup(key, v)
	if err != nil {
		return nil, err
	}
	g.queue = q
	return cmp.Or(q.groups.open[g.name], g), nil
}

// findGroup returns the group with a name. ok is false if there is none.
func (q *queueState) findGroup(tx *storage.Tx, name string) (g *group, ok bool, err error) {
	if g := q.groups.open[name]; g != nil || q.groups.count == 0 {
		return g, g != nil, nil
	}
	number, err := q.buckets.Get(tx, groupNames, []byte(name))
	if number == nil {
		return nil, false, err
	}
	g, err = q.groupAt(tx, number)
	return g, err == nil, err
}

// openGroup returns the group with a name, creates it if need be, and keeps it in memory until it is filed.
func (q *queueState) openGroup(tx *storage.Tx, name string) (*group, error) {
	g, ok, err := q.findGroup(tx, name)
	if err != nil {
		return nil, err
	}
	if !ok {
		g = &group{name: name, number: q.groups.nextTurn(), queue: q}
		q.groups.count++
		tx.Scattered(1)
		err = q.buckets.Put(tx, groupNames, []byte(name), buckets.Number(g.number))
	}
	q.groups.keep(g)
	return g, err
}

func (all *groupSet) keep(g *group) {
	if all.open == nil {
		all.open = map[string]*group{}
	}
	all.open[g.name] = g
}

// touchGroup is openGroup for a group that the caller changes.
func (q *queueState) touchGroup(tx *storage.Tx, name string) (*group, error) {
	g, err := q.openGroup(tx, name)
	if err == nil {
		g.touch()
	}
	return g, err
}

// touch has an open group filed at the end of the command.
func (g *group) touch() {
	if set := g.queue.set; !g.touched {
		g.touched, set.touched = true, append(set.touched, g)
	}
}

// countsInGroup reports whether a job that is not reserved is among the ready or parked ones of a group.
func (j *Job) countsInGroup() bool {
	return j.Group() != "" && (j.State == IsReady || (j.State == IsDelayed && j.keptPlace != 0))
}

func (g *group) jobKey(readyKey []byte) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 8+len(readyKey)), g.number), readyKey...)
}

// joinGroup counts a job that is being inserted under a key.
func (q *queueState) joinGroup(tx *storage.Tx, j *Job, key []byte) error {
	if !j.countsInGroup() {
		return nil
	}
	g, err := q.touchGroup(tx, j.Group())
	if err != nil {
		return err
	}
	if g.empty() && j.group == nil { // otherwise the job has only changed its state
		g.turn = q.groups.nextTurn()
	}

	if j.State == IsDelayed {
		g.parked++
		return nil
	}
	g.ready++
	q.groups.ready++
	return q.buckets.Put(tx, groupJobs, g.jobKey(key), nil)
}

// leaveGroup undoes joinGroup.
func (q *queueState) leaveGroup(tx *storage.Tx, j *Job, key []byte) (err error) {
	if !j.countsInGroup() {
		return nil
	}
	if j.group, err = q.touchGroup(tx, j.Group()); err != nil {
		return err
	}

	if j.State == IsDelayed {
		j.group.parked--
		return nil
	}
	j.group.ready--
	q.groups.ready--
	return q.buckets.Delete(tx, groupJobs, j.group.jobKey(key))
}
