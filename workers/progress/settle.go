package progress

import (
	"pogod/internal/command"
	"pogod/queue"
)

// Leftovers returns the commands that settle the jobs which an earlier process of the node has left reserved. A job
// that ran gets none: the end of its session interrupts it. Call it once this process has written an entry, and before
// Follow.
func (r *Record) Leftovers(session uint64, reserved []queue.Delivery) []*command.Command {
	r.mu.Lock()
	stages, known := r.left, r.head.session == session
	r.mu.Unlock()

	if !known {
		r.cfg.Log.Warn("the node has no record of which jobs had begun, as after a power cut: "+
			"each job that it had reserved spends an attempt", "jobs", len(reserved), "reason", queue.ReasonInDoubt)
		return r.inDoubt(reserved)
	}

	var all []*command.Command
	count := map[stage]int{}
	for i := range reserved {
		d := &reserved[i]
		count[stages[d.Lease]]++
		switch stages[d.Lease] {
		case waiting:
			all = append(all, d.Release(command.Unstarted, ""))
		case done:
			all = append(all, &command.Command{Op: command.Ack, Queue: d.Queue, Job: d.Job, Lease: d.Lease})
		case begun:
		}
	}

	r.cfg.Log.Info("settling the jobs that the node had reserved when its last process ended",
		"acked", count[done], "given_back", count[waiting], "interrupted", count[begun])
	return all
}

// inDoubt spares the jobs that a script may be running: they outlive the session.
func (r *Record) inDoubt(reserved []queue.Delivery) (all []*command.Command) {
	for _, d := range reserved {
		if !r.ScriptsGoOn || !queue.IsReserver(d.Worker) {
			all = append(all, d.Release(command.Interrupted, queue.ReasonInDoubt))
		}
	}
	return all
}
