// Package ahead keeps the jobs that are reserved for a node before a process can start them.
//
// Any reservation may arrive a moment before its process is free. It is then pending: it waits in the node, not in a
// process, so whichever process comes free takes the first. If none comes in time, the node gives it back.
//
// A worker with work_ahead does this on purpose, so that it does not wait for the log between two short jobs. Its
// credits ask for the jobs that its processes will need next. One entry then acks some jobs and reserves as many.
//
// A script with short jobs takes some of those into its tray. They still count as ahead, and go back by the same rules.
//
// An offer waits for its remote worker instead, and goes back unless that accepts it in time, on any node.
//
// The package has no lock, clock or goroutine. A job must stop being pending in the same step in which its process
// stops being free, so the owner of the processes guards both with one lock.
package ahead

const (
	// MaxJobs is the most jobs that a worker reserves ahead.
	MaxJobs = 256
	// MaxBytes is the size of their payloads from which it asks for no more.
	MaxBytes = 4 << 20
)

// Credits returns how many jobs to ask for, for a worker that has so many free processes and needs so many jobs
// ahead. Its pending jobs fill both, in that order. Those in trays are ahead too.
func (p *Pending) Credits(worker string, free, needs int) (now, ahead int) {
	if p.IsReturning(worker) {
		return 0, 0
	}

	has := p.lines[worker]
	now = max(free-len(has.jobs), 0)
	if needs > 0 && has.bytes < MaxBytes {
		ahead = max(free+min(needs, MaxJobs)-len(has.jobs)-len(p.laid[worker])-now, 0)
	}
	return now, ahead
}
