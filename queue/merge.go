package queue

import (
	"maps"
	"slices"
)

// Definitions returns the current definitions of the queues, as the last Define carried them.
func (s *State) Definitions() Definitions {
	d := Definitions{Default: s.defaults, AutoCreate: s.autoCreate, Queues: map[string]Definition{}}
	for _, q := range s.queues.all {
		if q.declared && !q.auto {
			d.Queues[q.name] = q.def
		}
	}
	return d
}

// Change is a three-way merge: it applies the difference between before and after, two versions of a file, to d. What
// did not change stays as d has it. A table that d lacks is added only if it is new in after. A need creates a missing
// queue, and never changes a declared one or removes any. A schedule is one value.
func (d Definitions) Change(before, after Definitions) Definitions {
	queues := make(map[string]Definition, len(d.Queues))
	maps.Copy(queues, d.Queues)
	for name, was := range before.Queues {
		if _, stays := after.Queues[name]; !stays && was.Origin != FromNeed && queues[name].Origin != FromNeed {
			delete(queues, name)
		}
	}

	for name, is := range after.Queues {
		was, known := before.Queues[name]
		hadTable := known && was.Origin != FromNeed
		now, there := d.Queues[name]
		switch {
		case !there && hadTable && is.Origin != FromNeed: // another node has removed it
		case !there:
			queues[name] = is
		case is.Origin == FromNeed && !hadTable:
			if !known {
				was = is
			}
			queues[name] = now.afterNeed(was, is, d.Default)
		case !known, !hadTable && now.Origin == FromNeed: // a new table
			queues[name] = is
		default:
			queues[name] = now.afterTable(was, is)
		}
	}

	next := d.Rebase(before.withoutQueues(), after.withoutQueues())
	next.Queues = queues
	return next
}

func (d Definitions) withoutQueues() Definitions {
	d.Queues = nil
	return d
}

// afterNeed returns what becomes of a queue that a file needed and still needs. Only [queue] can make was and is
// differ, and a queue without a table follows it. An unmarked queue counts as declared if it has settings of its own.
func (d Definition) afterNeed(was, is, defaults Definition) Definition {
	if d.Origin == FromTable || (d.Origin == Unmarked && !d.Same(was) && !d.Same(defaults)) {
		return d
	}
	d = d.change(was, is)
	d.Origin = FromNeed
	return d
}

// afterTable returns what becomes of a queue whose table a file has changed, kept or removed. An unchanged table does
// not bring back one that another node has removed.
func (d Definition) afterTable(was, is Definition) Definition {
	next := d.change(was, is)
	if d.Origin == Unmarked || !was.Same(is) || next.Same(is) {
		next.Origin = is.Origin
	}
	return next
}

// Rebase applies the difference between before and after to d, value by value and whatever the origins. Where both
// have changed a value, after wins.
func (d Definitions) Rebase(before, after Definitions) Definitions {
	return Definitions{
		Default:    d.Default.change(before.Default, after.Default),
		AutoCreate: changed(d.AutoCreate, before.AutoCreate, after.AutoCreate),
		Queues:     changeNamed(d.Queues, before.Queues, after.Queues, Definition.change),
		Schedules:  changeNamed(d.Schedules, before.Schedules, after.Schedules, changed[string]),
	}
}

// changeNamed is Rebase for a map. merge decides a value that all three have.
func changeNamed[V any](now, before, after map[string]V, merge func(now, before, after V) V) map[string]V {
	next := maps.Clone(now)
	for name := range before {
		if _, stays := after[name]; !stays {
			delete(next, name)
		}
	}

	for name, is := range after {
		was, known := before[name]
		current, there := now[name]
		switch {
		case !known && next == nil:
			next = map[string]V{name: is}
		case !known:
			next[name] = is
		case there:
			next[name] = merge(current, was, is)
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
		Origin:             changed(d.Origin, before.Origin, after.Origin),
		Limits:             d.Limits.change(before.Limits, after.Limits),
	}

	if !slices.Equal(before.Backoff, after.Backoff) {
		next.Backoff = after.Backoff
	}
	return next
}

func (l Limits) change(before, after Limits) Limits {
	return Limits{
		Concurrency:      changed(l.Concurrency, before.Concurrency, after.Concurrency),
		GroupConcurrency: changed(l.GroupConcurrency, before.GroupConcurrency, after.GroupConcurrency),
		Rate:             changed(l.Rate, before.Rate, after.Rate),
		GroupRate:        changed(l.GroupRate, before.GroupRate, after.GroupRate),
	}
}

// Same reports whether both have the same settings, whatever their origins.
func (d Definition) Same(other Definition) bool {
	d.Origin = other.Origin
	return slices.Equal(d.encode(), other.encode())
}

// bare reports whether no table seems to declare a queue of d.
func (d Definitions) bare(q Definition) bool {
	return q.Origin == FromNeed || (q.Origin == Unmarked && q.Same(d.Default))
}

func changed[T comparable](now, before, after T) T {
	if before == after {
		return now
	}
	return after
}

// New returns the before argument for a Change that only adds the queues and schedules that d
// lacks, and the tables of queues that have none. A node uses it when its file is read for the first time.
func (d Definitions) New(after Definitions) (before Definitions) {
	before = after
	before.Queues, before.Schedules = alsoIn(after.Queues, d.Queues), alsoIn(after.Schedules, d.Schedules)
	maps.DeleteFunc(before.Queues, func(name string, q Definition) bool {
		return q.Origin == FromTable && d.bare(d.Queues[name])
	})
	return before
}

// alsoIn returns the entries of all whose names other has too.
func alsoIn[V any](all, other map[string]V) map[string]V {
	both := maps.Clone(all)
	maps.DeleteFunc(both, func(name string, _ V) bool { _, there := other[name]; return !there })
	return both
}

// Equal reports whether both have the same settings and origins.
func (d Definitions) Equal(other Definitions) bool {
	sameOrigin := func(a, b Definition) bool { return a.Origin == b.Origin }
	return len(d.Differences(other)) == 0 && maps.EqualFunc(d.Queues, other.Queues, sameOrigin) &&
		d.Default.Origin == other.Default.Origin && maps.Equal(d.Schedules, other.Schedules)
}

// Against returns d as it is compared with a file: a queue that the file only needs may have any settings, and one that
// only other files need does not count. Once origins are stored, nor does a bare one that no file has claimed.
func (d Definitions) Against(file Definitions) Definitions {
	marked := slices.ContainsFunc(slices.Collect(maps.Values(d.Queues)),
		func(q Definition) bool { return q.Origin != Unmarked })
	queues := make(map[string]Definition, len(d.Queues))
	for name, q := range d.Queues {
		switch own, has := file.Queues[name]; {
		case own.Origin == FromNeed:
			queues[name] = own
		case has || !marked || !d.bare(q):
			queues[name] = q
		}
	}
	d.Queues = queues
	return d
}

// ScheduleDifferences returns the sorted names of the schedules that differ, or that only one side has.
func (d Definitions) ScheduleDifferences(other Definitions) (names []string) {
	return differences(d.Schedules, other.Schedules, func(a, b string) bool { return a == b })
}

// Differences does the same for queues. The name "" stands for the defaults.
func (d Definitions) Differences(other Definitions) (names []string) {
	if !d.Default.Same(other.Default) || d.AutoCreate != other.AutoCreate {
		names = append(names, "")
	}
	return append(names, differences(d.Queues, other.Queues, Definition.Same)...)
}

func differences[V any](a, b map[string]V, same func(a, b V) bool) (names []string) {
	for name, mine := range a {
		if theirs, ok := b[name]; !ok || !same(mine, theirs) {
			names = append(names, name)
		}
	}
	for name := range b {
		if _, ok := a[name]; !ok {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
