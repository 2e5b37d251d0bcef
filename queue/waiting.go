package queue

// Waiting lists the queues from which a job could be reserved now, in no order. It leaves out the queues of runs.
func (t *Table) Waiting() (names []string) {
	t.queues.Range(func(key, entry any) bool {
		if name := key.(string); entry.(*tableEntry).ready.Load() > 0 && !holdsRuns(name) {
			names = append(names, name)
		}
		return true
	})
	return names
}
