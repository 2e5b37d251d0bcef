package queue

import (
	"cmp"
	"slices"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/storage"
)

// A remote worker may finish its job in time, and reach no node until its lease has run out. To run that job again
// helps nobody, so the ack counts while the job only waits or is offered.

// TakesLateAck reports whether an Ack would count although its lease has run out.
func (rd *Reader) TakesLateAck(tx *storage.Tx, c *command.Command) (bool, error) {
	q := rd.queues.byName[c.Queue]
	if q == nil || c.Lease <= rd.restoredAt {
		return false, nil
	}
	if j := rd.running(q, c.Job); j != nil {
		return j.lapsedLease == c.Lease && IsOffer(j.Worker) && !j.Stopping, nil
	}

	r, err := q.records.find(tx, c.Job, IsReady, IsDelayed)
	return r.Job != nil && r.lapsedLease == c.Lease, err
}

// ackLate applies an Ack whose lease is not held.
func (s *State) ackLate(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	if counts, err := s.TakesLateAck(env.Tx, c); err != nil || !counts {
		return command.Result{Code: command.Failure}, err
	}
	j, err := s.withdraw(env, q, c.Job)
	if err != nil {
		return command.Result{}, err
	}

	attempt := j.amendToAcked(env.Now, c)
	refused, err := j.refuseResult(s.families.In(env.Tx))
	if err != nil {
		return command.Result{}, err
	}
	if refused {
		attempt.Outcome = Failed
		attempt.Reason = reasonResultTooLarge
		return command.Result{Code: command.Accepted}, s.fail(env, q, j, reasonResultTooLarge)
	}

	q.counters.Acked++
	env.reportCompleted(q, j, Acked, attempt.StartedAt)
	return command.Result{Code: command.Accepted}, q.retire(env, j, Acked)
}

// withdraw removes a job that waits or is offered.
func (s *State) withdraw(env *Env, q *queueState, id command.JobID) (*Job, error) {
	if offer := s.running(q, id); offer != nil {
		if err := s.giveBack(env, q, offer); err != nil {
			return nil, err
		}
	}

	r, err := q.records.find(env.Tx, id, IsReady, IsDelayed)
	if r.Job == nil {
		return nil, cmp.Or(err, q.buckets.Lacks("the waiting job "+id.String()))
	}
	env.Tx.Scattered(1)
	return r.Job, q.remove(env.Tx, r)
}

// amendToAcked corrects the job's last attempt, which was taken for timed out, and returns it.
func (j *Job) amendToAcked(now int64, ack *command.Command) *Attempt {
	j.Reason = ""
	j.Output = cmp.Or(ack.Output, j.Output)
	j.Progress = cmp.Or(ack.Progress, j.Progress)
	j.Result = ack.Result

	j.History = slices.Clone(j.History) // readers may share the array
	last := &j.History[len(j.History)-1]
	last.EndedAt = now
	last.Outcome = Acked
	last.Reason, last.OwnLine = "", ""
	last.Output = cut.Last(j.Output, keptText)
	return last
}
