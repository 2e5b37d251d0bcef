package queue

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"pogod/internal/command"
)

// reserve hands the first ready jobs of a queue to a live session. Expired jobs among them fail here, because no Tick
// may have come yet.
func (s *State) reserve(env *Env, c *command.Command) (command.Result, error) {
	result := command.Result{Code: command.Accepted}
	q := s.queues.byName[c.Queue]
	if q == nil || q.limiter.mayReserve(c.Count) == 0 || !env.Live(c.Session) || !env.affordsReserving() {
		return result, nil
	}

	first, usable, err := q.take(env, c.Count, anyJob)
	if err != nil {
		return result, err
	}
	result.Count = usable

	node := env.Node(c.Session)
	for _, r := range first {
		if r.hasExpired(q.timeline, env.Now) {
			err = errors.Join(err, s.failExpired(env, q, r.Job))
			continue
		}
		r.Session = c.Session
		r.Node = node
		r.Worker = c.Worker
		s.lease(env, q, r)
		s.leases.assign(r.Job)
		if !env.startsAtAccept(r.Job) {
			q.limiter.start(env, r.Job)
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
	wantsMore := func() bool { return allSuit && usable < q.limiter.mayReserve(n) && !a.Spent() }

	errScan := q.records.scan(env.Tx, IsReady, nil, func(r Record) bool {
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
	j.queue = &q.queueHeader
	j.order = r.Place()
	j.State, j.Lease = IsReserved, env.next()
	j.keepSmallPayload()
	j.ReservedAt, j.Deadline = env.Now, j.deadline(env.Now, 0)
	j.Attempts++

	s.leases.add(j)
	env.Leased += j.PayloadSize()
	q.gauges.Reserved++
	q.counters.ReservedTotal++
	q.published.served = j.Lease
}

// settle applies a command that names a lease. Only an ack can change anything if that is not held.
func (s *State) settle(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	j := s.held(env.Live, q, c)
	if j == nil && c.Op == command.Ack {
		return s.ackLate(env, q, c)
	}
	if j == nil {
		return failure(command.Failure)
	}
	if env.isOffer(j) {
		return s.settleOffer(env, q, j, c)
	}
	if c.Op == command.Touch {
		return s.leases.touch(env, j, c)
	}

	if c.Cause == command.Interrupted && (c.Reason == ReasonFreed || c.Reason == ReasonSupervisorSilent) {
		s.Remote().noteTaken(j)
	}
	if err := j.unshelve(env.Tx); err != nil {
		return command.Result{}, err
	}
	if c.Cause != command.Unstarted { // an unstarted attempt printed nothing: keep the earlier output
		j.takeLastReport(c)
	}
	if len(c.Payload) > 0 { // the job was accepted, so a full queue does not refuse this
		q.gauges.Bytes += uint64(len(c.Payload) - len(j.Payload))
		s.leases.replacePayload(j, c.Payload)
	}

	refused, err := j.refuseResult(s.families.In(env.Tx))
	switch {
	case err != nil:
	case refused && j.Stopping:
		err = s.stopped(env, q, j)
	case refused:
		s.endFailedAttempt(env, q, j, reasonResultTooLarge)
		err = s.fail(env, q, j, reasonResultTooLarge)
	case c.Op == command.Ack: // even if the job was asked to stop: its work is done
		q.counters.Acked++
		err = s.complete(env, q, j, Acked)
	case env.givesBack(j, c):
		err = s.giveBack(env, q, j)
	case c.Op == command.Release:
		err = s.release(env, q, j, c.Cause, c.Delay, c.Reason)
	case j.Stopping && !env.failsDespiteRecall(j, c):
		err = s.stopped(env, q, j)
	case c.Op == command.Postpone:
		err = s.postponeAttempt(env, q, j, c)
	case c.Op == command.Sleep || c.Op == command.WaitFor:
		err = s.suspend(env, q, j, c)
	case c.Op == command.AwaitChildren:
		err = s.awaitChildren(env, q, j, c)
	default:
		s.endFailedAttempt(env, q, j, c.Reason)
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
func (s *State) endFailedAttempt(env *Env, q *queueState, j *Job, reason string) {
	env.reportEnded(j, Failed)
	j.endAttempt(env, Failed, reason)
	s.unreserve(env, q, j)
}

// unreserve takes the job out of the reserved ones.
func (s *State) unreserve(env *Env, q *queueState, j *Job) {
	s.leases.remove(j)
	q.gauges.Reserved--
	q.groups.EndTurn(env.ofPart(), j.group)
	q.changed()
}

// release takes a reserved job back: it waits again, or fails when this attempt was its last.
func (s *State) release(env *Env, q *queueState, j *Job, cause command.Cause, delay uint64, reason string) error {
	if err := j.unshelve(env.Tx); err != nil {
		return err
	}

	if cause == command.Unstarted && env.Features.Follows(command.RatesRefunded) {
		q.limiter.refundRates(env, j)
	}

	switch {
	case j.recalled && cause == command.Unstarted:
		s.unreserve(env, q, j)
		j.Attempts--
		return s.failRecalled(env, q, j)
	case j.Stopping && cause == command.Unstarted:
		return s.deleteUnstarted(env, q, j)
	case j.Stopping:
		return s.stopped(env, q, j)
	}

	j.Reason = cmp.Or(reason, j.Reason)
	if cause == command.Unstarted {
		s.unreserve(env, q, j)
		j.Attempts--
		return q.insert(env.Tx, j, IsReady, j.order) // back to its old place
	}

	env.reportEnded(j, outcomeOf[cause])
	j.endAttempt(env, outcomeOf[cause], reason)
	s.unreserve(env, q, j)
	q.counters.Released++
	if cause == command.Interrupted {
		j.Interruptions++
		if j.Options().AtMostOnce {
			return s.fail(env, q, j, cmp.Or(reason, ReasonNodeLost))
		}
		return q.insert(env.Tx, j, IsReady, j.order)
	}
	if why := j.charge(env, cause, reason); why != "" {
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
	if q.isInOrder(j) {
		return q.putBack(env, j, delay)
	}
	if delay > 0 {
		return q.delay(env, j, delay)
	}
	return q.insert(env.Tx, j, IsReady, env.next()) // behind the jobs that wait now
}

// charge counts an attempt against the job's limits, and returns why the job fails now, or "". A crash spends no
// attempt, because the handler did not choose it; crashes have their own limit.
func (j *Job) charge(env *Env, cause command.Cause, reason string) string {
	if cause == command.Crashed {
		j.Interruptions++
	}
	if cause == command.Crashed || j.exhaustsMemoryUnbounded(env, cause, reason) {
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

// exhaustsMemoryUnbounded reports whether a job of Laravel has exceeded memory_limit, and has no max_attempts. Its
// worker counts only tries and exceptions, so nothing else might end it. That counts as a crash, and spends an attempt.
func (j *Job) exhaustsMemoryUnbounded(env *Env, cause command.Cause, reason string) bool {
	return cause == command.Broke && strings.HasPrefix(reason, "Allowed memory size of ") &&
		env.Features.Follows(command.LaravelJobsKnown) && j.maxAttempts() == 0 && isLaravels(j.Payload)
}

// deleteUnstarted deletes a job that is given back like one that waits. If the entry cannot afford that, the job ends
// as if its attempt had begun.
func (s *State) deleteUnstarted(env *Env, q *queueState, j *Job) error {
	if env.Features.Follows(command.ErasingBudgeted) {
		if !env.affordsErasing(j) {
			return s.stopped(env, q, j)
		}
		env.Budget -= env.costOfErasing(j)
	}

	s.unreserve(env, q, j)
	q.counters.Deleted++
	return errors.Join(q.leave(env, j, ChildCancelled), q.erase(env.Tx, j))
}

// stopped ends a job that was deleted or recalled while it ran.
func (s *State) stopped(env *Env, q *queueState, j *Job) error {
	if j.recalled {
		s.endFailedAttempt(env, q, j, reasonParentTimedOut)
		return s.failRecalled(env, q, j)
	}
	q.counters.Deleted++
	return s.complete(env, q, j, Stopped)
}

// complete ends the last attempt of a reserved job. j must not be used afterwards.
func (s *State) complete(env *Env, q *queueState, j *Job, outcome Outcome) error {
	env.reportCompleted(q, j, outcome, j.ReservedAt)
	if q.retention.keepsCompleted(env, j) {
		j.endAttempt(env, outcome, "")
	}
	s.unreserve(env, q, j)
	return q.retire(env, j, outcome)
}

// reportCompleted tells the observer and the job's schedule of the end of its last attempt.
func (e *Env) reportCompleted(q *queueState, j *Job, outcome Outcome, startedAt int64) {
	e.reportAttempt(&q.queueHeader, j, outcome, startedAt)
	if j.Schedule != "" {
		e.Ended(j, outcome, startedAt)
	}
}
