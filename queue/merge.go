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

// Change is a three-way merge: it applies the difference between before and after to d. What did not change stays as d
// has it. A queue that d lacks is added only if it is new in after. A schedule is one value.
func (d Definitions) Change(before, after Definitions) Definitions {
	return Definitions{
		Default:    d.Default.change(before.Default, after.Default),
		AutoCreate: changed(d.AutoCreate, before.AutoCreate, after.AutoCreate),
		Queues:     changeNamed(d.Queues, before.Queues, after.Queues, Definition.change),
		Schedules:  changeNamed(d.Schedules, before.Schedules, after.Schedules, changed[string]),
	}
}

// changeNamed is Change for a map. merge decides a value that all three have.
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

// New returns the before argument for a Change that only adds the queues and schedules that d
// lacks. A node uses it when its file is read for the first time.
func (d Definitions) New(after Definitions) (before Definitions) {
	before = after
	before.Queues, before.Schedules = alsoIn(after.Queues, d.Queues), alsoIn(after.Schedules, d.Schedules)
	return before
}

// alsoIn returns the entries of all whose names other has too.
func alsoIn[V any](all, other map[string]V) map[string]V {
	both := maps.Clone(all)
	maps.DeleteFunc(both, func(name string, _ V) bool { _, there := other[name]; return !there })
	return both
}

// Equal reports whether both have the same settings.
func (d Definitions) Equal(other Definitions) bool {
	return len(d.Differences(other)) == 0 && maps.Equal(d.Schedules, other.Schedules)
}

// ScheduleDifferences returns the sorted names of the schedules that differ, or that only one side has.
func (d Definitions) ScheduleDifferences(other Definitions) (names []string) {
	return differences(d.Schedules, other.Schedules, func(a, b string) bool { return a == b })
}

// Differences does the same for queues. The name "" stands for the defaults.
func (d Definitions) Differences(other Definitions) (names []string) {
	same := func(a, b Definition) bool { return slices.Equal(a.encode(), b.encode()) }
	if !same(d.Default, other.Default) || d.AutoCreate != other.AutoCreate {
		names = append(names, "")
	}
	return append(names, differences(d.Queues, other.Queues, same)...)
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
