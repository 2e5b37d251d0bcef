package queue

import (
	"maps"
	"slices"
)

// Definitions returns those of the queues that are in force, as the last Define carried them.
func (s *State) Definitions() Definitions {
	d := Definitions{Default: s.defaults, AutoCreate: s.autoCreate, Queues: map[string]Definition{}}
	for _, q := range s.roll.all {
		if q.declared && !q.auto {
			d.Queues[q.name] = q.def
		}
	}
	return d
}

// Change returns d with what somebody changed who had before and now has after: queues that
// came or went, and values. What he left alone stays as d has it, whatever he has; a queue
// that d does not have stays away unless it is new to him. A schedule is one value.
func (d Definitions) Change(before, after Definitions) Definitions {
	next := Definitions{
		Default:    d.Default.change(before.Default, after.Default),
		AutoCreate: changed(d.AutoCreate, before.AutoCreate, after.AutoCreate),
		Queues:     maps.Clone(d.Queues),
	}
	for name := range before.Queues {
		if _, stays := after.Queues[name]; !stays {
			delete(next.Queues, name)
		}
	}
	for name, is := range after.Queues {
		was, known := before.Queues[name]
		now, there := d.Queues[name]
		switch {
		case !known:
			next.Queues[name] = is
		case there:
			next.Queues[name] = now.change(was, is)
		}
	}
	next.Schedules = changeSchedules(d.Schedules, before.Schedules, after.Schedules)
	return next
}

func changeSchedules(now, before, after map[string]string) map[string]string {
	next := maps.Clone(now)
	for name := range before {
		if _, stays := after[name]; !stays {
			delete(next, name)
		}
	}
	for name, is := range after {
		was, known := before[name]
		if _, there := now[name]; !known || there && was != is {
			if next == nil {
				next = map[string]string{}
			}
			next[name] = is
		}
	}
	return next
}

func (d Definition) change(before, after Definition) Definition {
	next := Definition{
		MaxMessages:        changed(d.MaxMessages, before.MaxMessages, after.MaxMessages),
		MaxBytes:           changed(d.MaxBytes, before.MaxBytes, after.MaxBytes),
		MaxPayloadBytes:    changed(d.MaxPayloadBytes, before.MaxPayloadBytes, after.MaxPayloadBytes),
		MaxAttempts:        changed(d.MaxAttempts, before.MaxAttempts, after.MaxAttempts),
		VisibilityTimeout:  changed(d.VisibilityTimeout, before.VisibilityTimeout, after.VisibilityTimeout),
		Backoff:            d.Backoff,
		MaxCrashes:         changed(d.MaxCrashes, before.MaxCrashes, after.MaxCrashes),
		MaxFailed:          changed(d.MaxFailed, before.MaxFailed, after.MaxFailed),
		RetainFailed:       changed(d.RetainFailed, before.RetainFailed, after.RetainFailed),
		MaxCompleted:       changed(d.MaxCompleted, before.MaxCompleted, after.MaxCompleted),
		MaxIdempotencyKeys: changed(d.MaxIdempotencyKeys, before.MaxIdempotencyKeys, after.MaxIdempotencyKeys),
		FailedTo:           changed(d.FailedTo, before.FailedTo, after.FailedTo),
	}
	if !slices.Equal(before.Backoff, after.Backoff) {
		next.Backoff = after.Backoff
	}
	return next
}

func changed[T comparable](now, before, after T) T {
	if before == after {
		return now
	}
	return after
}

// New returns what a Change of d takes for before, so that just the queues and schedules are
// added which d does not have: for somebody whose definitions nobody has read yet.
func (d Definitions) New(after Definitions) (before Definitions) {
	before = Definitions{Default: after.Default, AutoCreate: after.AutoCreate, Queues: map[string]Definition{}}
	for name, is := range after.Queues {
		if _, there := d.Queues[name]; there {
			before.Queues[name] = is
		}
	}
	before.Schedules = maps.Clone(after.Schedules)
	maps.DeleteFunc(before.Schedules, func(name, _ string) bool { _, there := d.Schedules[name]; return !there })
	return before
}

// Equal reports whether both say the same.
func (d Definitions) Equal(other Definitions) bool {
	return len(d.Differences(other)) == 0 && maps.Equal(d.Schedules, other.Schedules)
}

// ScheduleDifferences names the schedules, sorted, that one has and the other does not, or not so.
func (d Definitions) ScheduleDifferences(other Definitions) (names []string) {
	all := maps.Clone(d.Schedules)
	if all == nil {
		all = map[string]string{}
	}
	maps.Copy(all, other.Schedules)
	for _, name := range sortedKeys(all) {
		mine, has := d.Schedules[name]
		theirs, hasToo := other.Schedules[name]
		if has != hasToo || mine != theirs {
			names = append(names, name)
		}
	}
	return names
}

// Differences names the queues, sorted, that one has and the other does not, or not so. ""
// stands for what all queues have in common.
func (d Definitions) Differences(other Definitions) (names []string) {
	same := func(a, b Definition) bool { return slices.Equal(a.encode(), b.encode()) }
	if !same(d.Default, other.Default) || d.AutoCreate != other.AutoCreate {
		names = append(names, "")
	}
	for name, def := range d.Queues {
		if theirs, ok := other.Queues[name]; !ok || !same(def, theirs) {
			names = append(names, name)
		}
	}
	for name := range other.Queues {
		if _, ok := d.Queues[name]; !ok {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
