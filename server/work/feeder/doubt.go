package feeder

import "time"

// DoubtFor is how long a call that has failed may still take effect.
const DoubtFor = 10 * time.Second

// doubt follows the jobs that a node may hold for a process, and that its feeder does not have. The answers to beats
// show them.
type doubt struct {
	failedAt time.Time // of the last call that may have accepted jobs, or may yet; zero: there is none
	endedAt  time.Time // of the process; the supervisor may die before it has given back that one's own job

	seenAt  time.Time     // when the last beat was sent
	seen    []Name        // in its answer, until strays has looked at that
	isNew   bool          // it has not
	unknown map[Name]bool // in the answer before
}

func (d *doubt) see(held []Name, since time.Time) { d.seen, d.seenAt, d.isNew = held, since, true }

// lasts reports whether a node may hold jobs that it has not shown yet, or that are not back.
func (d *doubt) lasts() bool {
	isRecent := func(at time.Time) bool { return !at.IsZero() && d.seenAt.Sub(at) < DoubtFor }
	return isRecent(d.endedAt) || isRecent(d.failedAt) || !d.failedAt.IsZero() && len(d.seen)+len(d.unknown) > 0
}

// strays returns the jobs that two answers in a row show, and that the feeder does not have. One answer alone mostly
// shows jobs that are settled by now.
func (d *doubt) strays(has map[Name]bool) (found []Name) {
	before := d.unknown
	d.unknown = map[Name]bool{}
	for _, name := range d.seen {
		if has[name] {
			continue
		}
		d.unknown[name] = true
		if before[name] {
			found = append(found, name)
		}
	}
	d.seen, d.isNew = nil, false
	return found
}
