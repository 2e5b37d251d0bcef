package queue

// What a node needs to change the schedules of a restored data file, before any entry is applied to it.

// HasRuns reports whether a queue is one of runs, and has a job that waits, runs or has failed.
func (rd *Reader) HasRuns(queue string) bool {
	q := rd.queues.byName[queue]
	return q != nil && HoldsRuns(queue) && q.gauges.jobs() > 0
}

// SetDefinitionsHash replaces the hash of the last Define, which covers the schedules too.
func (s *State) SetDefinitionsHash(hash string) { s.defHash, s.settingsDirty = hash, true }
