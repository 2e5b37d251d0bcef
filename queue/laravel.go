package queue

import (
	"pogod/queue/internal/buckets"
	"pogod/queue/internal/laravel"
	"pogod/storage"
)

// How the indexes of Laravel's failed jobs are kept. laravelreads.go reads them.

// asLaravel returns what package laravel knows of a failed job. It reads the whole payload.
func (r Record) asLaravel() (j laravel.Job, isLaravels bool) {
	j = laravel.Job{ID: r.ID, Place: r.Place(), FailedAt: r.EndedAt, IsChild: r.IsChild()}
	j.UUID, isLaravels = readLaravels(r.Payload)
	return j, isLaravels
}

func (q *queueState) showToLaravel(tx *storage.Tx, r Record) error {
	j, isLaravels := r.asLaravel()
	return q.laravel.See(tx, j, isLaravels)
}

// beginLaravelIndexes makes a Tick due in each queue that has failed jobs.
func (s *State) beginLaravelIndexes() {
	s.indexesLaravel = true
	s.settingsDirty = true
	for _, q := range s.queues.all {
		s.queues.outdate(q)
	}
}

// catchUpLaravel shows the index the jobs that it awaits, until a is spent.
func (q *queueState) catchUpLaravel(a *allowance) error {
	if q.laravel.Awaited() == 0 || a.Spent() {
		return nil
	}

	tx := a.env.Tx
	tx.ReadsMany()
	var awaited []Record
	err := q.records.scan(tx, IsFailed, buckets.Number(q.laravel.UpTo()+1), func(r Record) bool {
		a.takeWithName(r.Job)
		awaited = append(awaited, r)
		return !a.Spent()
	})
	for _, r := range awaited {
		if err == nil {
			err = q.showToLaravel(tx, r)
		}
	}
	return err
}
