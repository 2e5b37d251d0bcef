// Package merge is the three-way merge of definitions: it applies what has changed between two versions of a node's
// file to the definitions in force, which other nodes may have changed too. The log carries only its result.
package merge

import (
	"maps"
	"slices"

	"pogod/queue"
)

// File applies the difference between before and after, two versions of a file, to d. What
// did not change stays as d has it. A table that d lacks is added only if it is new in after. A need creates a missing
// queue, and never changes a declared one or removes any. A schedule is one value.
func File(d, before, after queue.Definitions) queue.Definitions {
	queues := make(map[string]queue.Definition, len(d.Queues))
	maps.Copy(queues, d.Queues)
	for name, was := range before.Queues {
		_, stays := after.Queues[name]
		if !stays && was.Source != queue.FromNeed && queues[name].Source != queue.FromNeed {
			delete(queues, name)
		}
	}

	for name, is := range after.Queues {
		was, known := before.Queues[name]
		hadTable := known && was.Source != queue.FromNeed
		now, there := d.Queues[name]
		switch {
		case !there && hadTable && is.Source != queue.FromNeed: // another node has removed it
		case !there:
			queues[name] = is
		case is.Source == queue.FromNeed && !hadTable:
			if !known {
				was = is
			}
			queues[name] = afterNeed(now, was, is, d.Default)
		case !known, !hadTable && now.Source == queue.FromNeed: // a new table
			queues[name] = is
		default:
			queues[name] = afterTable(now, was, is)
		}
	}

	next := Rebase(d, before, after)
	next.Queues = queues
	return next
}

// afterNeed returns what becomes of a queue that a file needed and still needs. Only [queue] can make was and is
// differ, and a queue without a table follows it. An unmarked queue counts as declared if it has settings of its own.
func afterNeed(d, was, is, defaults queue.Definition) queue.Definition {
	if d.Source == queue.FromTable || (d.Source == queue.Unmarked && !d.Same(was) && !d.Same(defaults)) {
		return d
	}
	d = changeQueue(d, was, is)
	d.Source = queue.FromNeed
	return d
}

// afterTable returns what becomes of a queue whose table a file has changed, kept or removed. An unchanged table does
// not bring back one that another node has removed.
func afterTable(d, was, is queue.Definition) queue.Definition {
	next := changeQueue(d, was, is)
	if d.Source == queue.Unmarked || !was.Same(is) || next.Same(is) {
		next.Source = is.Source
	}
	return next
}

// Rebase applies the difference between before and after to d, value by value and whatever the sources. Where both
// have changed a value, after wins.
func Rebase(d, before, after queue.Definitions) queue.Definitions {
	return queue.Definitions{
		Default:    changeQueue(d.Default, before.Default, after.Default),
		AutoCreate: changed(d.AutoCreate, before.AutoCreate, after.AutoCreate),
		Queues:     changeNamed(d.Queues, before.Queues, after.Queues, changeQueue),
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

func changeQueue(d, before, after queue.Definition) queue.Definition {
	next := queue.Definition{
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
		MaxCompletedBytes:  changed(d.MaxCompletedBytes, before.MaxCompletedBytes, after.MaxCompletedBytes),
		RetainCompleted:    changed(d.RetainCompleted, before.RetainCompleted, after.RetainCompleted),
		MaxIdempotencyKeys: changed(d.MaxIdempotencyKeys, before.MaxIdempotencyKeys, after.MaxIdempotencyKeys),
		FailedTo:           changed(d.FailedTo, before.FailedTo, after.FailedTo),
		Source:             changed(d.Source, before.Source, after.Source),
		Limits:             changeLimits(d.Limits, before.Limits, after.Limits),
	}

	if !slices.Equal(before.Backoff, after.Backoff) {
		next.Backoff = after.Backoff
	}
	return next
}

func changeLimits(l, before, after queue.Limits) queue.Limits {
	return queue.Limits{
		Concurrency:      changed(l.Concurrency, before.Concurrency, after.Concurrency),
		GroupConcurrency: changed(l.GroupConcurrency, before.GroupConcurrency, after.GroupConcurrency),
		Rate:             changed(l.Rate, before.Rate, after.Rate),
		GroupRate:        changed(l.GroupRate, before.GroupRate, after.GroupRate),
	}
}

// bare reports whether no table seems to declare a queue of d.
func bare(d queue.Definitions, q queue.Definition) bool {
	return q.Source == queue.FromNeed || (q.Source == queue.Unmarked && q.Same(d.Default))
}

func changed[T comparable](now, before, after T) T {
	if before == after {
		return now
	}
	return after
}

// Known returns the argument before with which File only adds the queues and schedules that d
// lacks, and the tables of queues that have none. A node uses it when its file is read for the first time.
func Known(d, after queue.Definitions) (before queue.Definitions) {
	before = after
	before.Queues, before.Schedules = alsoIn(after.Queues, d.Queues), alsoIn(after.Schedules, d.Schedules)
	maps.DeleteFunc(before.Queues, func(name string, q queue.Definition) bool {
		return q.Source == queue.FromTable && bare(d, d.Queues[name])
	})
	return before
}

// alsoIn returns the entries of all whose names other has too.
func alsoIn[V any](all, other map[string]V) map[string]V {
	both := maps.Clone(all)
	maps.DeleteFunc(both, func(name string, _ V) bool {
		_, there := other[name]
		return !there
	})
	return both
}

// Against returns d as it is compared with a file: a queue that the file only needs may have any settings, and one that
// only other files need does not count. Once sources are stored, nor does a bare one that no file has claimed.
func Against(d, file queue.Definitions) queue.Definitions {
	marked := slices.ContainsFunc(slices.Collect(maps.Values(d.Queues)),
		func(q queue.Definition) bool { return q.Source != queue.Unmarked })
	queues := make(map[string]queue.Definition, len(d.Queues))
	for name, q := range d.Queues {
		switch own, has := file.Queues[name]; {
		case own.Source == queue.FromNeed:
			queues[name] = own
		case has || !marked || !bare(d, q):
			queues[name] = q
		}
	}
	d.Queues = queues
	return d
}
