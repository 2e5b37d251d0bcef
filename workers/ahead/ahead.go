// Package ahead keeps the jobs that are reserved for a node before a process can start them.
//
// Any reservation may arrive a moment before its process is free. It is then pending: it waits in the node, not in a
// process, so whichever process comes free takes the first. If none comes in time, the node gives it back.
//
// A worker with work_ahead does this on purpose, so that it does not wait for the log between two short jobs. Its
// credits ask for the jobs that its processes will need next. One entry then acks some jobs and reserves as many.
//
// The package has no lock, clock or goroutine. A job must stop being pending in the same step in which its process
// stops being free, so the owner of the processes guards both with one lock.
package ahead

import "time"

const (
	// shortJob is the longest usual time of a process's jobs for which any are reserved ahead.
	shortJob = 10 * time.Millisecond
	// Horizon is how long the jobs that are reserved ahead should last: some commits of a slow disk.
	Horizon = 25 * time.Millisecond

	// IdleAfter is how long a process may wait for a job and still need some ahead.
	IdleAfter = 250 * time.Millisecond
	// MaxJobs is the most jobs that a worker reserves ahead.
	MaxJobs = 256
	// MaxBytes is the size of their payloads from which it asks for no more.
	MaxBytes = 4 << 20
)

// Pace is how fast one process works: a moving average of the time that its attempts take.
type Pace struct{ usual time.Duration }

// NewPace returns the pace of a process that has run no job yet. It needs none ahead.
func NewPace() Pace { return Pace{usual: shortJob} }

// Record takes the time of an attempt. One long job stops the reserving ahead, and some dozen short ones bring all
// of it back.
func (p *Pace) Record(took time.Duration) { p.usual += (min(took, 10*shortJob) - p.usual) / 8 }

// Needs returns how many jobs the process is likely to start within Horizon, or 0 unless they are short.
func (p *Pace) Needs() int {
	if p.usual >= shortJob {
		return 0
	}
	return int(Horizon / max(p.usual, Horizon/MaxJobs))
}

// Credits returns how many jobs to ask for, for a worker that has so many free processes and needs so many jobs
// ahead. Its pending jobs fill both, in that order.
func (p *Pending) Credits(worker string, free, needs int) (now, ahead int) {
	if p.IsReturning(worker) {
		return 0, 0
	}

	has := p.lines[worker]
	now = max(free-len(has.jobs), 0)
	if needs > 0 && has.bytes < MaxBytes {
		ahead = max(free+min(needs, MaxJobs)-len(has.jobs), 0) - now
	}
	return now, ahead
}
