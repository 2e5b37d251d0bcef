package queue

import (
	"cmp"
	"strings"
	"time"

	"pogod/internal/command"
)

// A remote worker takes its jobs over the network, and must not lose them with the node that it has asked. So that node
// only reserves an offer. Accept replaces the offer's lease with one that belongs to no session.

// The limits of remote leases. Their jobs are in the memory of every node. A change needs a feature level.
const (
	MaxRemoteJobs  = 10_000
	MaxRemoteBytes = 1 << 30 // of their payloads
)

// remoteGrace is graceAfterTimeout for a remote lease. Within it, a worker can give up on one node and ask another.
const remoteGrace = 15 * time.Second

// The reasons of a remote attempt that was ended without its worker.
const (
	ReasonFreed            = "an operator has freed it from its remote worker"
	ReasonSupervisorSilent = "the supervisor of its remote worker was silent for too long"
)

// These begin a job's Worker. No [[worker]] has a '/' in its name.
const (
	offerPrefix  = "offer/"
	remotePrefix = "remote/"
)

// OfferWorker returns the worker for which a node reserves its offers from these queues.
func OfferWorker(queues []string) string { return offerPrefix + JoinNames(queues) }

// IsOffer reports whether the jobs that are reserved for a worker are offers.
func IsOffer(worker string) bool { return strings.HasPrefix(worker, offerPrefix) }

// RemoteName returns the name that a remote worker has given itself. ok is false for any other worker.
func RemoteName(worker string) (name string, ok bool) { return strings.CutPrefix(worker, remotePrefix) }

// IsRemote reports whether a remote worker runs the job.
func (j *Job) IsRemote() bool { return j.acceptedOffer != 0 }

// grace is how much longer a reserved job's lease lasts than its time-out.
func (j *Job) grace() time.Duration {
	if j.IsRemote() {
		return remoteGrace
	}
	return graceAfterTimeout
}

// isOffer reports whether a reserved job waits for an Accept.
func (e *Env) isOffer(j *Job) bool {
	return IsOffer(j.Worker) && e.Features.Follows(command.OffersUncharged)
}

// accept gives an offered job to a remote worker. It answers Full at the limits of remote leases. An offer that cannot
// be accepted goes back at once.
//
// The lease changes, so that the node which has made the offer can no longer give the job back.
func (s *State) accept(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	worker := remotePrefix + c.Worker
	if j := s.running(q, c.Job); j != nil && j.IsRemote() && j.acceptedOffer == c.Lease && j.Worker == worker {
		return s.leases.acceptAgain(env, j), nil
	}

	j := s.held(env.Live, q, c)
	if j == nil || !env.isOffer(j) {
		return failure(command.Failure)
	}
	switch isWithheld, err := q.withholds(env, j); {
	case err != nil:
		return command.Result{}, err
	case j.Stopping || isWithheld || !q.mayStart(env, j):
		return command.Result{Code: command.Failure}, s.giveBack(env, q, j)
	case !s.Remote().hasRoomFor(j):
		return command.Result{Code: command.Full}, s.giveBack(env, q, j)
	}

	j.Lease = env.next()
	j.Session, j.Node = 0, ""
	s.beginRemote(env, q, j, c)
	s.leases.rewrite(j)
	return command.Result{Code: command.Accepted, Next: j.Lease}, nil
}

// beginRemote starts a job that has a new lease, for the worker of the command that accepts it.
func (s *State) beginRemote(env *Env, q *queueState, j *Job, c *command.Command) {
	j.acceptedOffer = c.Lease
	j.Worker = remotePrefix + c.Worker
	s.leases.assign(j)

	q.limiter.start(env, j)
	j.ReservedAt = env.Now
	s.leases.setDeadline(j, env.Now+q.def.remoteLease(j, c.RunFor()))
	if c.Renews {
		s.leases.shorten(env, j)
	}
}

// remoteLease returns the milliseconds of the lease that a job gets from a worker with that default time-out.
func (d *Definition) remoteLease(j *Job, timeout time.Duration) int64 {
	return (cmp.Or(j.Options().Timeout, timeout, d.VisibilityTimeout) + remoteGrace).Milliseconds()
}

// settleOffer applies a command that names the lease of an offer. Nobody has run the job, so it can only go back.
func (s *State) settleOffer(env *Env, q *queueState, j *Job, c *command.Command) (command.Result, error) {
	if c.Op != command.Release {
		return failure(command.Failure)
	}
	return command.Result{Code: command.Accepted}, s.giveBack(env, q, j)
}

// freeRemote ends all remote leases of a state that is restored. None of them takes a late ack.
func (s *State) freeRemote(env *Env) error {
	if env.Features.Follows(command.LateAcksCount) {
		s.restoredAt = *env.Counter
		s.settingsDirty = true
	}

	return s.leases.freeRemote(func(j *Job) error { return s.takeBack(env, j, command.Interrupted, ReasonInDoubt) })
}
