package queue

import (
	"strings"
	"time"

	"pogod/internal/command"
)

// An offer and its Accept cost a busy remote worker a second call and a second commit. So its Ack may accept the next
// job without an offer. The lease that has ended stands for that offer: an Accept which names it is a repeat.

// ack applies an Ack. If that accepts a job, the result has the job and its lease.
func (s *State) ack(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	if c.Key == "" {
		return s.settle(env, q, c)
	}
	done := s.held(env.Live, q, c)
	if done == nil || !done.IsRemote() || done.Worker != remotePrefix+c.Worker {
		return s.settle(env, q, c)
	}

	promised := done.Deadline - min(done.spared, 0)
	result, err := s.settle(env, q, c)
	if err != nil {
		return result, err
	}
	if err := s.afterCommand(env); err != nil { // the ack may have moved a group in its line
		return result, err
	}

	next, err := s.acceptNext(env, c, promised)
	if next != nil {
		result.Job, result.Next = next.ID, next.Lease
	}
	return result, err
}

// acceptNext returns nil if the job that goes next needs an offer. It never passes that job over.
//
// After its ack, a worker may still use the time that it was promised. The next lease must not end before that, or its
// job could lose an attempt without having begun.
func (s *State) acceptNext(env *Env, c *command.Command, promised int64) (*Job, error) {
	q := s.firstWithJobs(c.Key)
	if q == nil || q.limiter.mayReserve(1) == 0 || !env.affordsReserving() {
		return nil, nil
	}

	taken, _, err := q.take(env, 1, func(j *Job, mayRun bool) bool {
		lastsEnough := env.Now+q.def.remoteLease(j, c.RunFor()) >= promised
		return mayRun && lastsEnough && !j.needsOffer() && s.Remote().hasRoomFor(j)
	})
	if err != nil || len(taken) == 0 {
		return nil, err
	}

	j := taken[0].Job
	s.lease(env, q, taken[0])
	s.beginRemote(env, q, j, c)
	env.reportStarted(j)
	return j, nil
}

// needsOffer reports whether a job goes only to a worker that is ready for it now. A large one must also wait for the
// memory of the node that delivers it.
func (j *Job) needsOffer() bool { return j.Options().AtMostOnce || j.PayloadSize() > LargePayload }

// firstWithJobs returns the first queue of a list that has ready jobs, and is neither paused nor held, or nil.
func (rd *Reader) firstWithJobs(list string) *queueState {
	for name := range strings.SplitSeq(list, "/") {
		q := rd.queues.byName[name]
		if q != nil && q.gauges.Ready > 0 && !q.limiter.isStopped() {
			return q
		}
	}
	return nil
}

// ShouldAcceptNext reports whether an Ack should ask for a job from these queues, and not for an offer. It guesses that
// the next job is like the last.
//
// Under a limit, other workers wait although jobs are ready. An ack would always come before them.
func (rd *Reader) ShouldAcceptNext(lease uint64, queues []string, timeout time.Duration) bool {
	done := rd.Remote().job(lease)
	q := rd.firstWithJobs(JoinNames(queues))
	if done == nil || q == nil || q.limiter.gated() {
		return false
	}
	return !done.needsOffer() && done.ReservedAt+q.def.remoteLease(done, timeout) >= done.Deadline
}

// JoinNames returns the Key of an Ack that asks for a job from these queues.
func JoinNames(queues []string) string { return strings.Join(queues, "/") }

// MayBegin reports whether a remote job that has not reached its worker would still be handed out at that time.
func (rd *Reader) MayBegin(lease uint64, now int64) bool {
	j := rd.Remote().job(lease)
	return j != nil && !j.Stopping && rd.queues.of(j).handsOut(j, now)
}
