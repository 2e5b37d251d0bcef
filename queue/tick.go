package queue

import (
	"errors"
	"math"
	"time"

	"pogod/internal/command"
)

// tick frees lost leases, fails expired jobs, promotes due jobs, and deletes what is no longer
// kept. In the result, Next is how many failed jobs were deleted, and To how many queues.
func (s *State) tick(env *Env, c *command.Command) (command.Result, error) {
	a := env.allow(command.MaxRecords)
	if err := s.freeOrphans(a, ReasonNodeLost); err != nil {
		return command.Result{}, err
	}
	if err := s.leases.freeLate(a, func(j *Job) error { return s.endLate(env, j, c) }); err != nil {
		return command.Result{}, err
	}
	if err := errors.Join(s.chores(env).do(a), s.handles.CatchUp(env.Tx, &s.queues)); err != nil {
		return command.Result{}, err
	}

	var needless []*queueState
	trimmed := uint64(0)
	err := a.share(s.queues.dueBy(env.Now), func(q *queueState, a *allowance) (done bool, err error) {
		q.changed()
		before := q.counters.Trimmed
		q.limiter.expire(env.Now)
		q.pauses.Expire(env.Now)
		err = errors.Join(
			s.expire(env, q, a), q.promote(env, a), q.freeSuccessors(a), q.followPauses(a),
			s.trimFailed(q, a), q.trimOldest(a), q.trimByName(a), q.keys.Expire(env.ofPart(), &a.Quota),
			q.groups.Tidy(env.ofPart(), &a.Quota), q.catchUpLaravel(a))
		trimmed += q.counters.Trimmed - before

		done = !a.Spent()
		if done && q.idleCheckDue() <= env.Now {
			a.Moved++ // it is rewritten, or removed
			if q.checkIdle(env) {
				needless = append(needless, q)
			}
		}
		return done, err
	})
	if err != nil {
		return command.Result{}, err
	}

	r := command.Result{Code: command.Accepted, Count: uint64(a.Moved), Next: trimmed, To: uint64(len(needless))}
	return r, s.forget(env, needless...)
}

// EndSession takes the jobs from a session that ended, as many as one command may move; the next Ticks take the rest.
func (s *State) EndSession(env *Env) error {
	s.leases.sessionEnded()
	if err := s.freeOrphans(env.allow(command.MaxRecords), ReasonNodeLost); err != nil {
		return err
	}
	if !env.Features.Follows(command.DeadLettersAtOnce) {
		return s.queues.finishChanges(env) // the dead letters wait for the next command: see FlushDeadLetters
	}
	return s.afterCommand(env)
}

// EndSessions frees the jobs of all sessions that are not live, and of remote workers, however many there are. Use
// it only on a state that nothing else changes meanwhile, such as a backup. It does not say which of them ran.
func (s *State) EndSessions(env *Env) error {
	env.Budget = math.MaxInt
	s.leases.sessionEnded()
	if err := s.freeOrphans(env.allow(math.MaxInt), ReasonInDoubt); err != nil {
		return err
	}
	if err := s.freeRemote(env); err != nil {
		return err
	}
	return s.afterCommand(env) // at every level, because no replica has to do the same
}

// freeOrphans releases jobs whose session is not live, unless their scripts may still run.
func (s *State) freeOrphans(a *allowance, reason string) error {
	return s.leases.freeOrphans(a, func(j *Job) error {
		if IsReserver(j.Worker) && a.env.Features.Follows(command.ScriptsOutliveNodes) {
			s.leases.outlive(a.env, j)
			return nil
		}
		return s.takeBack(a.env, j, command.Interrupted, reason)
	})
}

// endLate deals with one lease that has expired. After an outage, the Tick says who is not to blame. A remote worker
// gets more time, because its ack may be waiting. On a node, an attempt that began by the Tick's Time does not count,
// because a new leader does not know whether that node was up.
func (s *State) endLate(env *Env, j *Job, tick *command.Command) error {
	switch {
	case j.IsRemote() && tick.Lasts() > 0:
		s.leases.spare(env, j, tick.Lasts())
		return nil
	case !j.IsRemote() && tick.Time > 0 && j.ReservedAt <= tick.Time:
		return s.takeBack(env, j, command.Interrupted, ReasonNodeLost)
	case j.IsRemote() && env.Features.Follows(command.LateAcksCount):
		j.lapsedLease = j.Lease
	}

	if j.hasOutlived() { // its script has probably died with the node
		return s.takeBack(env, j, command.Interrupted, ReasonNodeLost)
	}
	return s.takeBack(env, j, command.TimedOut, j.lapseReason())
}

// takeBack ends a lease whose holder has not settled it.
func (s *State) takeBack(env *Env, j *Job, cause command.Cause, reason string) error {
	q := s.queues.of(j)
	if env.isOffer(j) {
		return s.giveBack(env, q, j)
	}
	s.Remote().noteTaken(j)
	j.Output = j.Reported.Output // only the holder had the rest
	return s.release(env, q, j, cause, 0, reason)
}

// TimeoutReason is the reason of an attempt that ran past its time-out.
func TimeoutReason(limit time.Duration) string { return "timed out after " + limit.String() }

// promote moves due jobs from delayed to ready.
func (q *queueState) promote(env *Env, a *allowance) error {
	due, err := q.records.dueDelays(a)
	for _, r := range due {
		err = errors.Join(err, q.remove(env.Tx, r), q.endDelay(env, r.Job))
	}
	return err
}

// expire fails the waiting jobs of a queue that have expired.
func (s *State) expire(env *Env, q *queueState, a *allowance) error {
	expired, err := q.records.dueExpiries(a)
	for _, r := range expired {
		if r.hasExpired(q.timeline, env.Now) {
			err = errors.Join(err, q.remove(env.Tx, r), s.failExpired(env, q, r.Job))
		} else {
			err = errors.Join(err, q.shiftExpiry(env, r))
		}
	}
	return err
}

// MoveLeases shifts all leases when cluster time was set forward or back. A lease says how long an
// attempt may run, whatever the clocks say.
func (s *State) MoveLeases(millis int64) {
	s.timeline.Move(millis)
	s.leases.move(millis)

	for _, q := range s.queues.all { // steady time stays, so its deadlines are at another cluster time now
		s.queues.outdate(q)
		q.publish(s.queues.table)
	}
}
