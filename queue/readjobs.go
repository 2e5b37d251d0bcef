package queue

import (
	"cmp"
	"errors"

	"pogod/internal/command"
	"pogod/storage"
)

// What a node reads of single jobs.

// running returns a reserved job of a queue, nil when there is none with that id.
func (s *State) running(q *queueState, id command.JobID) *Job {
	if j := s.leases.find(id); j != nil && q.has(j) {
		return j
	}
	return nil
}

// lookUp is find in all states.
func (s *State) lookUp(tx *storage.Tx, q *queueState, id command.JobID) (Record, error) {
	if j := s.running(q, id); j != nil {
		return Record{Job: j}, nil
	}
	return q.records.find(tx, id, recordStates...)
}

// receiver finds the job of a Signal: by its unique key, or else the job with its id, or the newest that has replaced
// that one.
func (s *State) receiver(tx *storage.Tx, q *queueState, c *command.Command) (Record, error) {
	if c.Key != "" {
		holder, err := q.keys.LastHolder(tx, c.Key)
		if err != nil || !holder.Exists() {
			return Record{}, err
		}
		return s.lookUp(tx, q, holder.Job)
	}

	id, err := q.trails(tx).newest(c.Job)
	if err != nil {
		return Record{}, err
	}
	return s.lookUp(tx, q, id)
}

// Job returns a copy of one job, in whichever state. A large payload is shelved: Follow returns that too. It fails with
// ErrUnknownQueue or ErrNoJob.
func (s *State) Job(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, error) {
	j, err := s.borrow(tx, queue, id, now)
	if err != nil {
		return nil, err
	}
	j.shelve()
	return j.Detached(), nil
}

// borrow is Job, but the payload stays where it is.
func (s *State) borrow(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, error) {
	q := s.queues.byName[queue]
	if q == nil {
		return nil, s.Table().Unknown(queue)
	}
	r, err := s.lookUp(tx, q, id)
	if r.Job == nil {
		return nil, cmp.Or(err, ErrNoJob)
	}

	j := *r.Job
	j.WaitsFor, err = q.limiter.jobWaitsFor(tx, &j, now)
	return &j, err
}

// ReservedJobs returns copies of the reserved jobs that are wanted, in no order. wanted gets the state's own
// job, and must not keep it. Large payloads are shelved.
func (s *State) ReservedJobs(wanted func(*Job) bool) (jobs []*Job) {
	for j := range s.leases.all() {
		if wanted(j) {
			jobs = append(jobs, j.copyReserved())
		}
	}
	return jobs
}

// ReservedJob returns a copy of a reserved job, or nil. A large payload is shelved.
func (s *State) ReservedJob(id command.JobID) *Job {
	if j := s.leases.find(id); j != nil {
		return j.copyReserved()
	}
	return nil
}

// Reserved appends the deliveries of a session to buf, oldest lease first.
func (s *State) Reserved(buf []Delivery, session uint64) []Delivery {
	return s.leases.ofSession(buf, session)
}

// WithPayload returns a whole copy of a reserved job. It fails with ErrNotHeld if that has lost its lease since.
func (s *State) WithPayload(tx *storage.Tx, shelved *Job) (*Job, error) {
	j, err := s.leases.held(shelved.ID, shelved.Lease)
	if err != nil {
		return nil, err
	}
	return j.copyWhole(tx)
}

// PayloadOf returns a copy of a delivery's payload. It fails with ErrNotHeld.
func (s *State) PayloadOf(tx *storage.Tx, d *Delivery) (string, error) {
	j, err := s.leases.held(d.Job, d.Lease)
	if err != nil {
		return "", err
	}
	payload, err := j.readPayload(tx)
	return string(payload), err
}

// Delivery returns the delivery of a job. ok is false if the queue has no such job that is reserved.
func (s *State) Delivery(queue string, id command.JobID) (d Delivery, ok bool) {
	j := s.running(s.queues.byName[queue], id)
	if j == nil {
		return d, false
	}
	return j.delivery(), true
}

// Follow returns a copy of the job with an id, or of the newest job that has replaced it, with its steps and its trail.
// It fails as Job does.
func (s *State) Follow(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, *Trail, error) {
	q := s.queues.byName[queue]
	if q == nil {
		return nil, nil, s.Table().Unknown(queue)
	}

	newest, err := q.trails(tx).newest(id)
	if err != nil {
		return nil, nil, err
	}
	found, err := s.borrow(tx, queue, newest, now)
	if err != nil {
		return nil, nil, err
	}
	j, err := found.copyWhole(tx)
	if err != nil {
		return nil, nil, err
	}
	j.Steps, err = q.steps(tx, j).all()
	if err != nil {
		return nil, nil, err
	}
	t, err := q.trails(tx).of(j)
	return j, t, errors.Join(err, s.addRelatives(tx, q, j))
}

// SizeOfFollowed returns about how many bytes Follow would copy, and 0 if there is no such job.
func (s *State) SizeOfFollowed(tx *storage.Tx, queue string, id command.JobID) (int, error) {
	q := s.queues.byName[queue]
	if q == nil {
		return 0, nil
	}

	newest, err := q.trails(tx).newest(id)
	if err != nil {
		return 0, err
	}
	r, err := s.lookUp(tx, q, newest)
	if r.Job == nil {
		return 0, err
	}
	return r.Size() + int(r.Kept.Bytes), nil
}

// Explain sets WaitsFor, Parent and Children in jobs that were read from a queue.
func (s *State) Explain(tx *storage.Tx, queue string, jobs []*Job, now int64) (err error) {
	q := s.queues.byName[queue]
	if q == nil {
		return nil
	}
	for _, j := range jobs {
		if j.WaitsFor, err = q.limiter.jobWaitsFor(tx, j, now); err != nil {
			return err
		}
		if err := s.addRelatives(tx, q, j); err != nil {
			return err
		}
	}
	return nil
}
