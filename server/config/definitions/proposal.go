package definitions

import (
	"maps"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm"
	"pogod/server/config"
	"pogod/server/config/definitions/merge"
)

// merged returns the definitions in force with the changes of file. A single node follows its whole file.
func (s *Submitter) merged(now, file queue.Definitions, whole bool) queue.Definitions {
	if whole || s.cfg.Editor.Alone {
		return withBenchQueues(file, now.Queues)
	}

	// The queues that were created early make way for the definitions of the file.
	now.Queues = maps.Clone(now.Queues)
	for name, early := range s.early {
		q := now.Queues[name]
		if _, wanted := file.Queues[name]; wanted && q.Source != queue.FromTable && q.Same(early) {
			delete(now.Queues, name)
		}
	}
	// p.early is forgotten at a proposal or a restart. keepAll still marks the queues that lack their limits.
	maps.DeleteFunc(now.Queues, func(name string, q queue.Definition) bool {
		return q.MaxCompleted == keepAll && file.Queues[name].Source == queue.FromNeed
	})

	last := s.last
	if last == nil { // a reload may come before the first proposal, and is then a change of the file of the start
		last = &s.first
		now = s.withFirst(now, *last)
	}
	next := merge.File(now, *last, file)

	// A queue that only the files of other nodes need has the settings of [queue], and follows their changes. pogod's
	// own queues do not: they have limits of their own.
	for name, q := range next.Queues {
		_, inFile := file.Queues[name]
		hasDefaults := q.Source != queue.FromTable && q.Same(now.Default)
		if !inFile && hasDefaults && !config.IsOwnQueue(name) {
			followed := next.Default
			followed.Source = q.Source
			next.Queues[name] = followed
		}
	}
	return next
}

// withFirst returns the definitions in force with what the first file of this node adds.
func (s *Submitter) withFirst(now, file queue.Definitions) queue.Definitions {
	before := beforeFirst(now, file)
	if s.cfg.Disposable() { // its file may be an old one, and no later reload would remove what it adds
		before.Schedules = file.Schedules
	}
	return merge.File(now, before, file)
}

// beforeFirst returns what a file counts as having been, at a node's first proposal. A new cluster begins at feature
// level 1, and may have left it by then. What it took from such a file lacks the settings of later levels.
func beforeFirst(now, file queue.Definitions) queue.Definitions {
	before, first := merge.Known(now, file), raftfsm.DefinitionsWithin(file, command.At(1))
	if isAsFirst(now.Default, first.Default) {
		before.Default = now.Default
	}
	for name, q := range before.Queues {
		if taken := now.Queues[name]; isAsFirst(taken, first.Queues[name]) {
			taken.Source = q.Source
			before.Queues[name] = taken
		}
	}
	for name := range before.Schedules {
		if now.Schedules[name] == first.Schedules[name] {
			before.Schedules[name] = now.Schedules[name]
		}
	}
	return before
}

// isAsFirst reports whether a queue is as level 1 has taken it from a file, perhaps with the former default.
func isAsFirst(taken, first queue.Definition) bool {
	if taken.MaxCompleted == formerMaxCompleted {
		first.MaxCompleted = formerMaxCompleted
	}
	return taken.Same(first)
}
