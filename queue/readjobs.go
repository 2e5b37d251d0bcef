package queue

import (
	"cmp"
	"errors"

	"pogod/internal/command"
	"pogod/storage"
)

// What a node reads of single jobs.

// running returns a reserved job of a queue, nil when there is none with that id.
func (rd *Reader) running(q *queueState, id command.JobID) *Job {
	if j := rd.leases.find(id); j != nil && q.has(j) {
		return j
	}
	return nil
}

// held returns the job whose lease a command names. It is nil if the job has another lease by now, or if the lease's
// session has ended.
func (rd *Reader) held(live func(session uint64) bool, q *queueState, c *command.Command) *Job {
	j := rd.running(q, c.Job)
	if j == nil || j.Lease != c.Lease || !j.IsRemote() && !live(j.Session) {
		return nil
	}
	return j
}

// lookUp is records.find in all states, and among the reserved jobs.
func (rd *Reader) lookUp(tx *storage.Tx, q *queueState, id command.JobID) (Record, error) {
	if j := rd.running(q, id); j != nil {
		return Record{Job: j}, nil
	}
	return q.records.find(tx, id, IsFailed, IsDelayed, IsReady, IsCompleted) // a ready job may have twenty keys
}

// receiver finds the job of a Signal: by its unique key, or else the job with its id, or the newest that has replaced
// that one.
func (rd *Reader) receiver(tx *storage.Tx, q *queueState, c *command.Command) (Record, error) {
	if c.Key != "" {
		holder, err := q.keys.LastHolder(tx, c.Key)
		if err != nil || !holder.Exists() {
			return Record{}, err
		}
		return rd.lookUp(tx, q, holder.Job)
	}

	id, err := q.trails(tx).newest(c.Job)
	if err != nil {
		return Record{}, err
	}
	return rd.lookUp(tx, q, id)
}

// Job returns a copy of one job, in whichever state. A large payload is shelved: Follow returns that too. It fails with
// ErrUnknownQueue or ErrNoJob.
func (rd *Reader) Job(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, error) {
	j, err := rd.borrow(tx, queue, id, now)
	if err != nil {
		return nil, err
	}
	j.shelve()
	return j.Detached(), nil
}

// borrow is Job, but the payload stays where it is.
func (rd *Reader) borrow(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return nil, rd.Table().Unknown(queue)
	}
	r, err := rd.lookUp(tx, q, id)
	if r.Job == nil {
		return nil, cmp.Or(err, ErrNoJob)
	}

	j := *r.Job
	j.WaitsFor, err = q.jobWaitsFor(tx, &j, now)
	return &j, err
}

func (q *queueState) jobWaitsFor(tx *storage.Tx, j *Job, now int64) (Wait, error) {
	switch {
	case j.State != IsReady:
		return j.WaitsFor, nil
	case q.pauses.Has(j.Name()):
		return ForNamePause, nil
	}
	return q.limiter.jobWaitsFor(tx, j, now)
}

// ReservedJobs returns copies of the reserved jobs that are wanted, in no order. wanted gets the state's own
// job, and must not keep it. Large payloads are shelved.
func (rd *Reader) ReservedJobs(wanted func(*Job) bool) (jobs []*Job) {
	for j := range rd.leases.all() {
		if wanted(j) {
			jobs = append(jobs, j.copyReserved())
		}
	}
	return jobs
}

// ReservedJob returns a copy of a reserved job, or nil. A large payload is shelved.
func (rd *Reader) ReservedJob(id command.JobID) *Job {
	if j := rd.leases.find(id); j != nil {
		return j.copyReserved()
	}
	return nil
}

// Reserved appends the deliveries of a session to buf, oldest lease first.
func (rd *Reader) Reserved(buf []Delivery, session uint64) []Delivery {
	return rd.leases.ofSession(buf, session)
}

// WithPayload returns a whole copy of a reserved job. It fails with ErrNotHeld if that has lost its lease since.
func (rd *Reader) WithPayload(tx *storage.Tx, shelved *Job) (*Job, error) {
	j, err := rd.leases.held(shelved.ID, shelved.Lease)
	if err != nil {
		return nil, err
	}
	return j.copyWhole(tx)
}

// PayloadOf returns a copy of a delivery's payload. It fails with ErrNotHeld.
func (rd *Reader) PayloadOf(tx *storage.Tx, d *Delivery) (string, error) {
	j, err := rd.leases.held(d.Job, d.Lease)
	if err != nil {
		return "", err
	}
	payload, err := j.readPayload(tx)
	return string(payload), err
}

// Delivery returns the delivery of a job. ok is false if the queue has no such job that is reserved.
func (rd *Reader) Delivery(queue string, id command.JobID) (d Delivery, ok bool) {
	j := rd.running(rd.queues.byName[queue], id)
	if j == nil {
		return d, false
	}
	return j.delivery(), true
}

// Follow returns a copy of the job with an id, or of the newest job that has replaced it, with its steps and its trail.
// It fails as Job does.
func (rd *Reader) Follow(tx *storage.Tx, queue string, id command.JobID, now int64) (*Job, *Trail, error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return nil, nil, rd.Table().Unknown(queue)
	}

	newest, err := q.trails(tx).newest(id)
	if err != nil {
		return nil, nil, err
	}
	found, err := rd.borrow(tx, queue, newest, now)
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
	return j, t, errors.Join(err, rd.addRelatives(tx, q, j, handledFamilies{}))
}

// SizeOfFollowed returns about how many bytes Follow would copy, and 0 if there is no such job.
func (rd *Reader) SizeOfFollowed(tx *storage.Tx, queue string, id command.JobID) (int, error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return 0, nil
	}

	newest, err := q.trails(tx).newest(id)
	if err != nil {
		return 0, err
	}
	r, err := rd.lookUp(tx, q, newest)
	if r.Job == nil {
		return 0, err
	}
	return r.Size() + int(r.Kept.Bytes), nil
}

// Explain sets WaitsFor, Parent and Children in jobs that were read from a queue.
func (rd *Reader) Explain(tx *storage.Tx, queue string, jobs []*Job, now int64) (err error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return nil
	}
	known := handledFamilies{}
	for _, j := range jobs {
		if j.WaitsFor, err = q.jobWaitsFor(tx, j, now); err != nil {
			return err
		}
		if err := rd.addRelatives(tx, q, j, known); err != nil {
			return err
		}
	}
	return nil
}
