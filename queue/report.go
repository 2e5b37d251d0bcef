package queue

import (
	"cmp"

	"pogod/internal/command"
)

// An attempt may report how far it is, and what it has logged. A report changes nothing else, not even the lease.

// Reported is what a reserved job's attempt has reported, beside its progress.
type Reported struct {
	Output string // of a remote attempt; a node has that of its own

	madeAt     int64  // when a node got the last report, unix milliseconds
	writtenAt  int64  // when the log did
	failedStep string // only within the command that settles
}

// report applies a Report. A worker may send its reports to several nodes, so an older one may come last.
func (s *State) report(env *Env, q *queueState, c *command.Command) command.Result {
	j := s.held(env.Live, q, c)
	if j == nil || env.isOffer(j) {
		return command.Result{Code: command.Failure}
	}

	wasSetBack := j.Reported.madeAt > env.Now
	if c.Time >= j.Reported.madeAt || wasSetBack {
		j.Progress = cmp.Or(c.Progress, j.Progress)
		j.Reported = Reported{Output: cmp.Or(c.Output, j.Reported.Output), madeAt: min(c.Time, env.Now), writtenAt: env.Now}
		s.leases.rewrite(j)
	}
	return command.Result{Code: command.Accepted}
}

// takeLastReport takes what the command that settles a reserved job says about its attempt.
func (j *Job) takeLastReport(c *command.Command) {
	j.Output = cmp.Or(c.Output, j.Reported.Output)
	j.Progress = cmp.Or(c.Progress, j.Progress)
	j.Result = c.Result
	if c.Op == command.Release || c.Op == command.Fail {
		j.Reported.failedStep = c.Step
	}
}

func (j *Job) reportedSize() int { return len(j.Progress) + len(j.Result) + len(j.Reported.Output) }

// ReportTimes returns when the last report on a lease was made, and when it was written. Both are 0 if there was none.
// It fails with ErrNotHeld.
func (rd *Reader) ReportTimes(id command.JobID, lease uint64) (madeAt, writtenAt int64, err error) {
	j, err := rd.leases.held(id, lease)
	if err != nil {
		return 0, 0, err
	}
	return j.Reported.madeAt, j.Reported.writtenAt, nil
}
