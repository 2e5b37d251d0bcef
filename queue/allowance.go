package queue

import "pogod/storage"

// EntryBudget is how many bytes of stored jobs the commands of one log entry may move. A command stops after the job
// that exceeds it, and leaves the rest to later entries; each command moves at least one job. So a thousand large jobs
// that come due at once cost no more memory and time per entry than small ones.
const EntryBudget = 8 << 20

// allowance is what one command may still move.
type allowance struct {
	env   *Env
	jobs  int // records
	moved int
}

func (e *Env) allow(jobs int) *allowance { return &allowance{env: e, jobs: jobs} }

// spent reports whether the command may move nothing more.
func (a *allowance) spent() bool { return a.moved >= a.jobs || (a.moved > 0 && a.env.Budget <= 0) }

// take counts a job that the command moves. Check spent first.
func (a *allowance) take(j *Job) {
	a.moved++
	a.env.Budget -= j.Size() + j.indexed()*storage.PageSize + int(j.trailWeight) + j.Kept.weight()
}

// affordsStepsOf reports whether an entry may still delete the steps of a job that has completed. An entry may have a
// thousand acks. The jobs that it cannot afford stay as completed, until a Tick trims them.
func (e *Env) affordsStepsOf(j *Job) bool { return j.Kept.Count == 0 || e.Budget > 0 }

// Size is the size of a job in memory and in the data file, without its fixed part.
func (j *Job) Size() int {
	n := len(j.Payload) + len(j.Output) + len(j.Reason)
	for i := range j.History {
		n += len(j.History[i].Reason) + len(j.History[i].Output)
	}
	return n
}
