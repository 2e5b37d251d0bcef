package queue

import (
	"encoding/binary"
	"errors"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// A group stands in at most one line, so that nobody has to search for the next one. The bucket groupLines has:
//
//	inTurn (1), rank of its next job (1), turn (8), number (8)  it may have a job now
//	asleep (1), steady time (8), heldUntil (8), number (8)      it may then
//	leftOver (1), steady time (8), number (8)                   it has no jobs, and is forgotten then
const (
	inTurn byte = iota
	asleep
	leftOver
)

func (g *group) lineKey(prefix []byte, order uint64) string {
	return string(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(prefix, order), g.number))
}

// fileGroups stores the groups that a command has changed. If it has changed their limits, it files the first of the
// others, and Ticks do the rest.
func (r *queueSet) fileGroups(env *Env) (err error) {
	if len(r.touched)+len(r.relimited) == 0 {
		return nil
	}
	for _, g := range r.touched {
		if g.touched { // otherwise it has been filed since
			err = errors.Join(err, g.queue.file(env, g))
		}
	}

	a := env.allow(command.MaxRecords)
	for _, q := range r.relimited {
		err = errors.Join(err, q.sweep(a))
	}
	clear(r.touched)
	r.touched, r.relimited = r.touched[:0], nil
	return err
}

// file stores a group in the line that the limits give it now, or deletes it if nothing is left of it.
func (q *queueState) file(env *Env, g *group) error {
	all, now := &q.groups, q.timeline.Steady(env.Now)
	g.meter.Adopt(q.limits.GroupRate, now)
	if g.heldUntil <= now {
		g.heldUntil = 0
	}
	line, offered, err := q.lineFor(env.Tx, g, now)
	if err != nil {
		return err
	}
	all.offered += offered - g.offered
	g.offered = offered
	g.touched = false
	if g.reserved == 0 {
		delete(all.open, g.name)
	}

	if err := q.moveTo(env.Tx, g, line); err != nil {
		return err
	}
	if g.empty() && line == "" {
		return q.dropGroup(env, g)
	}
	return q.buckets.Put(env.Tx, groupRecords, buckets.Number(g.number), g.encode())
}

// lineFor returns where a group must stand at a steady time, and how many of its jobs may be reserved.
func (q *queueState) lineFor(tx *storage.Tx, g *group, now int64) (line string, offered uint64, err error) {
	l := &q.limits
	next, recovered := g.meter.Times(l.GroupRate)
	switch {
	case g.empty() && max(g.heldUntil, recovered) > now:
		at := max(g.heldUntil, recovered)/1000*1000 + 1000 // so that many groups share a Tick
		return g.lineKey([]byte{leftOver}, uint64(at)), 0, nil
	case g.ready == 0 || g.room(l) == 0:
		return "", 0, nil
	case max(g.heldUntil, next) > now:
		wakes := binary.BigEndian.AppendUint64([]byte{asleep}, uint64(max(g.heldUntil, next)))
		return g.lineKey(wakes, uint64(g.heldUntil)), 0, nil
	}

	key, err := q.nextOf(tx, g)
	if err != nil {
		return "", 0, err
	}
	return g.lineKey([]byte{inTurn, key[0]}, g.turn), min(g.ready, g.room(l), g.meter.Allows(l.GroupRate, now)), nil
}

// moveTo gives a group another key in the lines, or none.
func (q *queueState) moveTo(tx *storage.Tx, g *group, line string) (err error) {
	was := g.line
	g.line = line
	if was == line {
		return nil
	}
	if was != "" {
		err = q.buckets.Delete(tx, groupLines, []byte(was))
	}
	if line != "" {
		err = errors.Join(err, q.buckets.Put(tx, groupLines, []byte(line), nil))
	}

	in := func(which byte) bool { return (was != "" && was[0] == which) || (line != "" && line[0] == which) }
	if in(asleep) && err == nil {
		q.groups.wakeAt, q.groups.wakeHold, err = q.firstAsleep(tx)
	}
	if in(leftOver) && err == nil {
		q.groups.dropAt, err = q.firstDrop(tx)
	}
	return err
}

func (q *queueState) firstIn(tx *storage.Tx, line byte) ([]byte, error) {
	return q.buckets.First(tx, groupLines, []byte{line}, []byte{line})
}

func (q *queueState) firstAsleep(tx *storage.Tx) (wakeAt, heldUntil int64, err error) {
	k, err := q.firstIn(tx, asleep)
	if k == nil {
		return 0, 0, err
	}
	return int64(binary.BigEndian.Uint64(k[1:])), int64(binary.BigEndian.Uint64(k[9:])), err
}

func (q *queueState) firstDrop(tx *storage.Tx) (int64, error) {
	k, err := q.firstIn(tx, leftOver)
	if k == nil {
		return 0, err
	}
	return int64(binary.BigEndian.Uint64(k[1:])), err
}

func (q *queueState) dropGroup(env *Env, g *group) error {
	q.groups.count--
	if q.groups.count == 0 {
		turns := q.groups.turns
		q.groups = groupSet{}
		if q.gauges.Reserved > 0 && env.Features.Follows(command.OffersStartNothing) {
			q.groups.turns = turns // an offer may bring back its turn, which must stay below all later ones
		}
	}

	tx := env.Tx
	tx.Scattered(1)
	return errors.Join(q.buckets.Delete(tx, groupNames, []byte(g.name)), q.buckets.Delete(tx, groupRecords, buckets.Number(g.number)))
}

// fileDue files the groups of a line whose time has come. first points to that line's first time.
func (q *queueState) fileDue(a *allowance, line byte, first *int64) error {
	for ; *first != 0 && *first <= q.timeline.Steady(a.env.Now) && !a.Spent(); a.Moved++ {
		k, err := q.firstIn(a.env.Tx, line)
		if err != nil || k == nil {
			return errors.Join(err, q.buckets.Lacks("a group whose time has come"))
		}
		if err := q.fileAt(a.env, k); err != nil {
			return err
		}
	}
	return nil
}

func (q *queueState) fileAt(env *Env, key []byte) error {
	g, err := q.groupAt(env.Tx, key)
	if err != nil {
		return err
	}
	return q.file(env, g)
}

// sweep files groups by new limits, as many as the command may.
func (q *queueState) sweep(a *allowance) error {
	for all := &q.groups; all.unswept != 0 && !a.Spent(); a.Moved++ {
		k, err := q.buckets.First(a.env.Tx, groupRecords, nil, buckets.Number(all.unswept))
		if err != nil || k == nil {
			all.unswept = 0
			return err
		}

		all.unswept = binary.BigEndian.Uint64(k) + 1
		if err := q.fileAt(a.env, k); err != nil {
			return err
		}
	}
	return nil
}

// tidyGroups is what a Tick does for the groups of a queue.
func (q *queueState) tidyGroups(a *allowance) error {
	if q.groups.count == 0 {
		return nil
	}
	return errors.Join(q.fileDue(a, leftOver, &q.groups.dropAt), q.sweep(a))
}
