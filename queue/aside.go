package queue

import (
	"pogod/internal/command"
	"pogod/storage"
)

// A job that would be ready, but may not start for a long time, is set aside: it is a delayed job that is never due. So
// no reservation reads it, and it is no backlog. Its place among the delayed jobs says what it waits for.

const (
	// forPredecessor is the place of a job that waits for the end of another. It is above every due time.
	forPredecessor = 3 << 61
	// forPauses is the first place of the jobs whose names are paused. Each pause has one for each priority.
	forPauses = forPredecessor + 1
)

func placeInPause(slot uint64, rank byte) uint64 { return forPauses + slot*ranks + uint64(rank) }

func (r Record) isAside() bool { return r.State == IsDelayed && r.Place() >= forPredecessor }

// pauseSlot returns that of the pause which has set the job aside.
func (r Record) pauseSlot() (slot uint64, ok bool) {
	if r.State != IsDelayed || r.Place() < forPauses {
		return 0, false
	}
	return (r.Place() - forPauses) / ranks, true
}

// asideFor says what a job waits for that is set aside.
func (r Record) asideFor() Wait {
	if r.Place() == forPredecessor {
		return ForPredecessor
	}
	return ForNamePause
}

// divert returns where a job must be stored that would be ready at a place.
func (q *queueState) divert(tx *storage.Tx, j *Job, place uint64) (JobState, uint64, error) {
	if j.Predecessor.Seq != 0 {
		if waits, err := q.keys.HasSuccessor(tx, j.Predecessor); err != nil || waits {
			return IsDelayed, forPredecessor, err
		}
		j.Predecessor = command.JobID{}
	}

	if q.yieldsToPause(j) {
		return IsDelayed, q.enterPause(j, place), nil
	}
	return IsReady, place, nil
}
