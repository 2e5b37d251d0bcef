package definitions

import (
	"maps"

	"pogod/internal/command"
	"pogod/queue"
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
	// s.early is forgotten at a proposal or a restart. keepAll still marks the queues that lack their limits.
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
	before := beforeFirst(now, file, s.cfg.Current())
	if s.cfg.Disposable() { // its file may be an old one, and no later reload would remove what it adds
		before.Schedules = file.Schedules
	}
	return merge.File(now, before, file)
}

// beforeFirst returns what a file counts as having been, at a node's first proposal. A new cluster takes a file at
// command.Floor, or at level 1 if an earlier release has founded it, and may have left that level by then. What it took
// lacks the settings of later levels.
func beforeFirst(now, file queue.Definitions, cfg *config.Config) queue.Definitions {
	before := merge.Known(now, file)
	for _, level := range []uint64{1, command.Floor} {
		keepTaken(&before, now, fileAt(cfg, level))
	}
	return before
}

// keepTaken gives before what is in force, wherever that is as in first.
func keepTaken(before *queue.Definitions, now, first queue.Definitions) {
	if now.Default.Same(first.Default) {
		before.Default = now.Default
	}
	for name, q := range before.Queues {
		if taken := now.Queues[name]; taken.Same(first.Queues[name]) {
			taken.Source = q.Source
			before.Queues[name] = taken
		}
	}
	for name := range before.Schedules {
		if now.Schedules[name] == first.Schedules[name] {
			before.Schedules[name] = now.Schedules[name]
		}
	}
}
