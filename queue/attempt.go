package queue

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"pogod/internal/command"
)

// reserve hands the first ready jobs of a queue to a live session. Expired jobs among them fail here, because no Tick
// may have come yet.
func (s *State) reserve(env *Env, c *command.Command) (command.Result, error) {
	result := command.Result{Code: command.Accepted}
	q := s.queues.byName[c.Queue]
	if q == nil || q.mayReserve(c.Count) == 0 || !env.Live(c.Session) || !env.affordsReserving() {
		return result, nil
	}

	first, usable, err := q.take(env, c.Count, anyJob)
	if err != nil {
		return result, err
	}
	result.Count = usable

	leases, node := s.leasesOf(c.Session), env.Node(c.Session)
	for _, r := range first {
		if q.expired(r.Job, env.Now) {
			err = errors.Join(err, s.failExpired(env, q, r.Job))
			continue
		}
		r.Session = c.Session
		r.Node = node
		r.Worker = c.Worker
		s.lease(env, q, r)
		leases.add(r.Job)
		if !env.startsAtAccept(r.Job) {
			q.start(env, r.Job)
		}
		env.reportStarted(r.Job)
	}
	return result, err
}

// takeReady removes ready jobs from the front until n of them may run, or the entry's budget is spent.
func (q *queueState) takeReady(env *Env, n uint64, suits suitability) (first []Record, usable uint64, err error) {
	a := env.allow(int(min(q.gauges.Ready, command.MaxRecords)))
	first = make([]Record, 0, min(n, uint64(a.Records)))
	allSuit := true
	wantsMore := func() bool { return allSuit && usable < q.mayReserve(n) && !a.Spent() }

	errScan := q.scan(env.Tx, IsReady, nil, func(r Record) bool {
		var mayRun bool
		mayRun, err = q.mayRun(env, r.Job)
		allSuit = err == nil && suits(r.Job, mayRun)
		if !allSuit {
			return false
		}
		a.take(r.Job)
		first = append(first, r)
		if mayRun {
			usable++
		}
		return wantsMore()
	})
	if err = errors.Join(err, errScan); err != nil {
		return nil, 0, err
	}

	if wantsMore() { // the bucket holds fewer jobs than the gauge says
		return nil, 0, fmt.Errorf("%w: queue %s says %d ready and has %d",
			ErrInconsistent, q.name, q.gauges.Ready, len(first))
	}

	err = q.removeFirst(env.Tx, first)
	for _, r := range first {
		if r.isWithheld {
			err = errors.Join(err, q.withhold(env, r))
		}
	}
	return slices.DeleteFunc(first, func(r Record) bool { return r.isWithheld }), usable, err
}

// lease begins an attempt.
func (s *State) lease(env *Env, q *queueState, r Record) {
	j := r.Job
	j.queue = q
	j.order = r.Place()
	j.State, j.Lease = IsReserved, env.next()
	j.keepSmallPayload()
	j.ReservedAt, j.Deadline = env.Now, j.deadline(env.Now, 0)
	j.Attempts++

	s.reserved[j.ID.Seq] = j
	s.unwritten += j.PayloadSize()
	env.Leased += j.PayloadSize()
	s.firstDeadline = min(s.firstDeadline, j.Deadline)
	j.queue.gauges.Reserved++
	j.queue.counters.ReservedTotal++
}

// running returns a reserved job of a queue, nil when there is none with that id.
func (s *State) running(q *queueState, id command.JobID) *Job {
	if j := s.reserved[id.Seq]; j != nil && j.queue == q && j.ID == id {
		return j
	}
	return nil
}

// held returns the job whose lease a command names. It is nil if the job has another lease by now, or if the lease's
// session has ended.
func (s *State) held(env *Env, q *queueState, c *command.Command) *Job {
	j := s.running(q, c.Job)
	if j == nil || j.Lease != c.Lease || !j.IsRemote() && !env.Live(j.Session) {
		return nil
	}
	return j
}

// settle applies a command that names a lease. Only an ack can change anything if that is not held.
func (s *State) settle(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	j := s.held(env, q, c)
	if j == nil && c.Op == command.Ack {
		return s.ackLate(env, q, c)
	}
	if j == nil {
		return failure(command.Failure)
	}
	if env.isOffer(j) {
		return s.settleOffer(env, j, c)
	}
	if c.Op == command.Touch {
		return s.touch(env, j, c.RunFor())
	}

	if err := j.unshelve(env.Tx); err != nil {
		return command.Result{}, err
	}
	if c.Cause != command.Unstarted { // an unstarted attempt printed nothing: keep the earlier output
		j.takeLastReport(c)
	}
	if len(c.Payload) > 0 {
		s.replacePayload(j, c.Payload)
	}

	refused, err := j.refuseResult(s.families.In(env.Tx))
	switch {
	case err != nil:
	case refused && j.Stopping:
		err = s.stopped(env, j)
	case refused:
		s.endFailedAttempt(env, j, reasonResultTooLarge)
		err = s.fail(env, q, j, reasonResultTooLarge)
	case c.Op == command.Ack: // even if the job was asked to stop: its work is done
		q.counters.Acked++
		err = s.complete(env, j, Acked)
	case env.givesBack(j, c):
		err = s.giveBack(env, j)
	case c.Op == command.Release:
		err = s.release(env, j, c.Cause, c.Delay, c.Reason)
	case j.Stopping && !env.failsDespiteRecall(j, c):
		err = s.stopped(env, j)
	case c.Op == command.Postpone:
		err = s.postponeAttempt(env, j, c)
	case c.Op == command.Sleep || c.Op == command.WaitFor:
		err = s.suspend(env, j, c)
	case c.Op == command.AwaitChildren:
		s.undoAttempt(env, j)
		err = q.steps(env.Tx, j).awaitChildren(env, c)
	default:
		s.endFailedAttempt(env, j, c.Reason)
		err = s.fail(env, q, j, c.Reason)
	}
	return command.Result{Code: command.Accepted}, err
}

// failsDespiteRecall reports whether a recalled job fails for a reason of its own. Its framework has then dealt with
// the failure, and would do so again for the reason of the node.
func (e *Env) failsDespiteRecall(j *Job, c *command.Command) bool {
	return j.recalled && c.Op == command.Fail && e.Features.Follows(command.RecallsAreFailures)
}

// endFailedAttempt ends the last attempt of a reserved job. The caller stores the job as failed.
func (s *State) endFailedAttempt(env *Env, j *Job, reason string) {
	env.reportEnded(j, Failed)
	j.endAttempt(env.Now, Failed, reason)
	s.unreserve(j)
}

// replacePayload is for a reserved job that is being settled. The job was accepted, so a full queue does not refuse it.
func (s *State) replacePayload(j *Job, payload []byte) {
	if !j.stored {
		s.unwritten += len(payload) - len(j.Payload)
	}
	if j.IsRemote() {
		s.remote.bytes += len(payload) - len(j.Payload)
	}
	j.queue.gauges.Bytes = j.queue.gauges.Bytes - uint64(len(j.Payload)) + uint64(len(payload))
	j.Payload = payload
}

// touch gives an attempt more time, never less. It fails for a deleted job, which tells a handler
// that cannot be interrupted to stop.
func (s *State) touch(env *Env, j *Job, run time.Duration) (command.Result, error) {
	if j.Stopping {
		return failure(command.Failure)
	}
	if later := j.deadline(env.Now, run); later > j.Deadline {
		j.Deadline, j.spared = later, 0
		s.rewrite(j)
	}
	return command.Result{Code: command.Accepted}, nil
}

// rewrite makes the next Flush store a reserved job that has changed.
func (s *State) rewrite(j *Job) {
	if j.stored {
		s.dropped = append(s.dropped, j.ID.Seq)
		s.unwritten += j.PayloadSize()
		j.stored = false
	}
}

// unreserve takes the job out of the reserved ones.
func (s *State) unreserve(j *Job) {
	delete(s.reserved, j.ID.Seq)
	j.leaseList.drop(j)
	if j.IsRemote() {
		s.remote.end(j)
	}
	if j.stored {
		s.dropped = append(s.dropped, j.ID.Seq)
		j.stored = false
	} else {
		s.unwritten -= j.PayloadSize()
	}
	j.Lease = 0
	j.Session = 0
	j.Node = ""
	j.Worker = ""
	j.ReservedAt = 0
	j.Deadline = 0
	j.Stopping = false
	j.recalled = false
	j.Reported = Reported{}
	j.turnBefore = 0
	j.queue.gauges.Reserved--
	j.queue.groups.EndTurn(j.group)
	j.queue.changed()
	if len(s.reserved) == 0 {
		s.firstDeadline = math.MaxInt64 // so that an idle queue needs no Tick for jobs that were acked long ago
	}
}

// release takes a reserved job back: it waits again, or fails when this attempt was its last.
func (s *State) release(env *Env, j *Job, cause command.Cause, delay uint64, reason string) error {
	if err := j.unshelve(env.Tx); err != nil {
		return err
	}

	q := j.queue
	if cause == command.Unstarted && env.Features.Follows(command.RatesRefunded) {
		q.refundRates(env, j)
	}

	switch {
	case j.recalled && cause == command.Unstarted:
		s.unreserve(j)
		j.Attempts--
		return s.failRecalled(env, q, j)
	case j.Stopping && cause == command.Unstarted:
		return s.deleteUnstarted(env, j)
	case j.Stopping:
		return s.stopped(env, j)
	}

	j.Reason = cmp.Or(reason, j.Reason)
	if cause == command.Unstarted {
		s.unreserve(j)
		j.Attempts--
		return q.insert(env.Tx, j, IsReady, j.order) // back to its old place
	}

	env.reportEnded(j, outcomeOf[cause])
	j.endAttempt(env.Now, outcomeOf[cause], reason)
	s.unreserve(j)
	q.counters.Released++
	if cause == command.Interrupted {
		j.Interruptions++
		if j.Options().AtMostOnce {
			return s.fail(env, q, j, cmp.Or(reason, reasonNodeLost))
		}
		return q.insert(env.Tx, j, IsReady, j.order)
	}
	if why := j.charge(cause, reason); why != "" {
		return s.fail(env, q, j, why)
	}

	if cause != command.Asked {
		delay = j.backoff()
	}
	return q.requeue(env, j, delay)
}

// requeue lets a job that was reserved wait again, at once or after a delay. Only in an ordered group does it keep its
// place.
func (q *queueState) requeue(env *Env, j *Job, delay uint64) error {
	if j.Group() != "" && q.limits.ordered() {
		return q.putBack(env, j, delay)
	}
	if delay > 0 {
		return q.delay(env, j, delay)
	}
	return q.insert(env.Tx, j, IsReady, env.next()) // behind the jobs that wait now
}

// charge counts an attempt against the job's limits, and returns why the job fails now, or "". A crash spends no
// attempt, because the handler did not choose it; crashes have their own limit.
func (j *Job) charge(cause command.Cause, reason string) string {
	if cause == command.Crashed {
		j.Interruptions++
		j.Crashes++
		if most := j.maxCrashes(); most > 0 && j.Crashes >= most {
			return cmp.Or(reason, reasonCrashed)
		}
		return ""
	}

	switch most := j.maxAttempts(); {
	case most == 0 || j.Spent() < most:
		return ""
	case cause == command.Asked:
		return ReasonMaxAttempts
	}
	return cmp.Or(reason, ReasonMaxAttempts)
}

// deleteUnstarted deletes a job that is given back like one that waits. If the entry cannot afford that, the job ends
// as if its attempt had begun.
func (s *State) deleteUnstarted(env *Env, j *Job) error {
	if env.Features.Follows(command.ErasingBudgeted) {
		if !env.affordsErasing(j) {
			return s.stopped(env, j)
		}
		env.Budget -= env.costOfErasing(j)
	}

	q := j.queue
	s.unreserve(j)
	q.counters.Deleted++
	return errors.Join(q.leave(env, j, ChildCancelled), q.erase(env.Tx, j))
}

// stopped ends a job that was deleted or recalled while it ran.
func (s *State) stopped(env *Env, j *Job) error {
	if j.recalled {
		s.endFailedAttempt(env, j, reasonParentTimedOut)
		return s.failRecalled(env, j.queue, j)
	}
	j.queue.counters.Deleted++
	return s.complete(env, j, Stopped)
}

// complete ends the last attempt of a reserved job. j must not be used afterwards.
func (s *State) complete(env *Env, j *Job, outcome Outcome) error {
	env.reportCompleted(j.queue, j, outcome, j.ReservedAt)
	if j.queue.keepsCompleted(env, j) {
		j.endAttempt(env.Now, outcome, "")
	}
	s.unreserve(j)
	return j.queue.retire(env, j, outcome)
}

// reportCompleted tells the observer and the job's schedule of the end of its last attempt.
func (e *Env) reportCompleted(q *queueState, j *Job, outcome Outcome, startedAt int64) {
	e.reportAttempt(q, j, outcome, startedAt)
	if j.Schedule != "" {
		e.Ended(j, outcome, startedAt)
	}
}
