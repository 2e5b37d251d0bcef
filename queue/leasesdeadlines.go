package queue

import "pogod/internal/command"

// What gives a lease more time.

// touch gives an attempt more time, never less. It fails for a deleted job, which tells a handler
// that cannot be interrupted to stop.
func (l *leases) touch(env *Env, j *Job, c *command.Command) (command.Result, error) {
	run := c.RunFor()
	if j.Stopping {
		return failure(command.Failure)
	}
	if j.isRenewed() {
		l.renew(env, j, run)
	} else if later := j.deadline(env.Now, run); later > j.Deadline {
		j.Deadline, j.spared = later, 0
		l.rewrite(j)
		if j.hasOutlived() {
			l.limitOutlived(env, j)
		} else if c.Renews && j.IsRemote() {
			l.shorten(env, j)
		}
	}
	return command.Result{Code: command.Accepted}, nil
}

// acceptAgain answers a worker that has not heard the first answer. It has not begun, so its time begins anew.
func (l *leases) acceptAgain(env *Env, j *Job) command.Result {
	answer := command.Result{Code: command.Accepted, Duplicate: true, Next: j.Lease}
	if j.isRenewed() {
		l.renew(env, j, 0)
		return answer
	}

	run := j.timeout()
	j.ReservedAt = env.Now
	j.Deadline = max(j.Deadline, j.deadline(env.Now, run))
	j.spared = j.Deadline - j.deadline(env.Now, run)
	l.rewrite(j)
	return answer
}

// spare lets a remote lease end in so many milliseconds, and keeps its time-out.
func (l *leases) spare(env *Env, j *Job, millis int64) {
	j.spared += env.Now + millis - j.Deadline
	l.setDeadline(j, env.Now+millis)
	l.rewrite(j)
}
