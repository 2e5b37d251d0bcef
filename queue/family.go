package queue

import "pogod/queue/internal/families"

// A step may push children, for which its job then waits. They are ordinary jobs, and package families keeps their
// outcomes.

// What a job's children may be, beside the limits of a step's pushes.
const (
	MaxChildKey     = 256                 // bytes
	MaxChildResults = families.MaxResults // bytes of the results of one family
	MaxFamilyBytes  = 64 << 20            // a job whose families may keep so much gets no further one
	MaxGenerations  = 10                  // of children, below a job that is none
)

// Why a child has failed, although its handler has not.
const (
	reasonParentTimedOut = "cancelled: its parent's wait has timed out"
	reasonResultTooLarge = "it is done, but its result does not fit: the children of one call may return 4 MiB in total"
	reasonNotRetried     = "it was not retried: it is gone, its queue is full, or another job has its unique key"
)

type (
	// Family is what one step knows of all its children.
	Family = families.Family
	// Child is what a family keeps of one job, also after that job is gone.
	Child = families.Child
	// ChildState says whether a child has ended, and how.
	ChildState = families.ChildState
)

// The states. A child that has expired has failed, and one that was deleted or recalled is cancelled.
const (
	ChildOpen      = families.ChildOpen
	ChildCompleted = families.ChildCompleted
	ChildFailed    = families.ChildFailed
	ChildCancelled = families.ChildCancelled
)

// IsChild reports whether a parent has pushed the job in order to wait for it.
func (j *Job) IsChild() bool { return j.child.Family.Exists() }

// asRelative returns what package families knows of a job.
func (j *Job) asRelative() families.Job { return families.Job{ID: j.ID, Child: j.child} }

// refuseResult takes away the result of an acked job if its family has no room for that. The job must then fail.
func (j *Job) refuseResult(fs families.Store) (bool, error) {
	if !j.IsChild() {
		return false, nil
	}
	refused, err := fs.RefusesResult(j.asRelative(), len(j.Result))
	if refused {
		j.Result = nil
	}
	return refused, err
}
