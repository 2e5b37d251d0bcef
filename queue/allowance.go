package queue

import (
	"pogod/internal/command"
	"pogod/queue/internal/quota"
	"pogod/storage"
)

// EntryBudget is how many bytes of stored jobs the commands of one log entry may move. A command stops after the job
// that exceeds it, and leaves the rest to later entries; each command moves at least one job. So a thousand large jobs
// that come due at once cost no more memory and time per entry than small ones.
const EntryBudget = 8 << 20

// allowance is the Quota of a command, with its Env.
type allowance struct {
	env *Env
	quota.Quota
}

func (e *Env) allow(jobs int) *allowance {
	return &allowance{e, quota.Quota{Records: jobs, Budget: &e.Budget}}
}

// take counts a job that the command moves. Check Spent first.
func (a *allowance) take(j *Job) {
	a.Moved++
	a.env.Budget -= j.Size() + j.indexed()*storage.PageSize + j.attached()
	if j.IsChild() { // its family may be on a page of its own
		a.env.Budget -= storage.PageSize
	}
}

// takeWithName is take for a job whose name or UUID enters or leaves an index, where it may be on a page of its own.
func (a *allowance) takeWithName(j *Job) {
	a.take(j)
	a.env.Budget -= storage.PageSize
}

// affordsReserving reports whether an entry may reserve more. It has a Reserve for each node, worker and queue, and each
// takes at least one job. What other commands have moved does not count, or they could keep all workers idle.
func (e *Env) affordsReserving() bool {
	return e.Leased < EntryBudget || !e.Features.Follows(command.ReservingBudgeted)
}

// affordsErasing reports whether an entry may still delete what is stored beside a job that has ended. An entry may
// have a thousand acks. The jobs that it cannot afford stay as completed, until a Tick trims them.
func (e *Env) affordsErasing(j *Job) bool { return e.Budget > 0 || e.costOfErasing(j) == 0 }

// costOfErasing is what that takes of the entry's budget.
func (e *Env) costOfErasing(j *Job) int {
	if e.Features.Follows(command.ErasingBudgeted) {
		return j.attached()
	}
	return j.Kept.weight()
}

// attached is what it costs of an entry's budget to change or delete a job's steps and its trail.
func (j *Job) attached() int { return j.Kept.weight() + int(j.trailWeight) }

// Size is the size of a job in memory and in the data file, without its fixed part.
func (j *Job) Size() int {
	n := j.PayloadSize() + len(j.Output) + len(j.Reason) + j.reportedSize()
	for i := range j.History {
		n += len(j.History[i].Reason) + len(j.History[i].Output) + len(j.History[i].OwnLine)
	}
	return n
}
