package queue

import "pogod/internal/command"

// A supervisor with work_ahead accepts many jobs at once, and lays them into the tray of a process. The command has no
// repeat: a supervisor that misses the answer sees the jobs in the answer to a beat, and gives them back.

const (
	// withoutOffer stands for the offer of such a job. No lease is so low, because its job has had a number before.
	withoutOffer = 1
	// aheadBytes bounds the payloads of one AcceptAhead.
	aheadBytes = 2 * LargePayload
)

// acceptAhead applies an AcceptAhead. The result has the first lease, and how many follow each other from that on.
func (s *State) acceptAhead(env *Env, c *command.Command) (command.Result, error) {
	result := command.Result{Code: command.Accepted}
	n, bytesLeft := s.Remote().roomAhead()
	n, bytesLeft = min(n, c.Count), min(bytesLeft, aheadBytes)
	q := s.queueAhead(c.Key)
	if q == nil || n == 0 || !env.affordsReserving() {
		return result, nil
	}

	taken, _, err := q.take(env, n, func(j *Job, mayRun bool) bool {
		bytesLeft -= j.PayloadSize()
		return mayRun && !j.needsOffer() && j.Group() == "" && bytesLeft >= 0
	})
	if err != nil || len(taken) == 0 {
		return result, err
	}

	terms := *c
	terms.Lease = withoutOffer
	for _, r := range taken {
		s.lease(env, q, r)
		s.beginRemote(env, q, r.Job, &terms)
		env.reportStarted(r.Job)
	}
	result.Count, result.Next = uint64(len(taken)), taken[0].Lease
	return result, nil
}

// queueAhead returns the queue of a list that goes next, or nil. A job that waits in a tray would use up a limit.
func (rd *Reader) queueAhead(list string) *queueState {
	q := rd.firstWithJobs(list)
	if q == nil {
		return nil
	}
	if limits := q.limiter.inForce(); limits.Concurrency|limits.Rate.Count != 0 || q.limiter.isSerial() {
		return nil
	}
	return q
}

// MayAcceptAhead reports whether an AcceptAhead from these queues may get a job.
func (rd *Reader) MayAcceptAhead(queues []string) bool {
	return rd.queueAhead(JoinNames(queues)) != nil
}

// Ahead returns the deliveries that are left of those which an AcceptAhead has made.
func (r *RemoteLeases) Ahead(result command.Result) []Delivery {
	all := make([]Delivery, 0, result.Count)
	for i := range result.Count {
		if j := r.job(result.NewLease() + i); j != nil {
			all = append(all, j.delivery())
		}
	}
	return all
}
