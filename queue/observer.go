package queue

// Observer is told what happens to jobs, except to the runs of schedules. It gets only values and returns nothing, so
// it cannot change the state. It is called while an entry is applied, and must be quick.
type Observer interface {
	// Pushed reports a new job, also one that a retry has made.
	Pushed(job Observed)
	// Started reports a reservation. waited is the time since Job.ReadySince, in milliseconds. Below the rule
	// DelayEndsKept that may include a delay. So if place is not 0, the job was not ready before the state's counter
	// reached that value.
	Started(job Observed, waited int64, place uint64)
	// Ended reports the end of an attempt that ran for so many milliseconds, or UnknownTime.
	Ended(job Observed, how Outcome, ran int64)
	// Failed reports that a job has become a failed job, by an attempt or because it expired.
	Failed(job Observed)
}

// Observed is what an Observer knows of a job.
type Observed struct {
	Queue        string
	Name         string // "": it has none
	IsDeadLetter bool
}

func observed(q *queueHeader, j *Job) Observed {
	return Observed{Queue: q.name, Name: j.Name(), IsDeadLetter: j.isDeadLetter}
}

// UnknownTime is for an attempt that a node has acked only at its next start. Its time would include the outage.
const UnknownTime = -1

func (e *Env) observes(q *queueHeader) bool { return e.Observer != nil && !HoldsRuns(q.name) }

func (e *Env) reportPushed(q *queueState, j *Job) {
	if e.observes(&q.queueHeader) {
		e.Observer.Pushed(observed(&q.queueHeader, j))
	}
}

// reportStarted is for a job that has just been reserved.
func (e *Env) reportStarted(j *Job) {
	if !e.observes(j.queue) {
		return
	}

	place := j.order
	if place == j.ID.Seq { // it has the place that its push gave it
		place = 0
	}
	e.Observer.Started(observed(j.queue, j), e.Now-j.ReadySince(), place)
}

// reportEnded is for a job that is still reserved.
func (e *Env) reportEnded(j *Job, how Outcome) { e.reportAttempt(j.queue, j, how, j.ReservedAt) }

func (e *Env) reportAttempt(q *queueHeader, j *Job, how Outcome, startedAt int64) {
	if !e.observes(q) {
		return
	}

	ran := e.Now - startedAt
	if how == Acked && e.ByLeader {
		ran = UnknownTime
	}
	e.Observer.Ended(observed(q, j), how, ran)
}

func (e *Env) reportFailed(q *queueState, j *Job) {
	if e.observes(&q.queueHeader) {
		e.Observer.Failed(observed(&q.queueHeader, j))
	}
}

// Backlog is how many jobs of a queue are ready, also if it is paused.
type Backlog struct {
	Queue string
	Ready uint64
}

// Backlogs appends the queues that have ready jobs to buf, without those of runs and of "pogod bench".
func (rd *Reader) Backlogs(buf []Backlog) []Backlog {
	for _, q := range rd.queues.all {
		if q.gauges.Ready > 0 && !HoldsRuns(q.name) && !IsBench(q.name) {
			buf = append(buf, Backlog{q.name, q.gauges.Ready})
		}
	}
	return buf
}
