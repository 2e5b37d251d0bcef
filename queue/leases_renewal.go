package queue

import (
	"cmp"
	"time"
)

// A job without a time-out would stay with a dead remote worker for a year. So a worker that can have it renewed gets a
// short lease. That is shorter than the job's time-out, which makes Job.spared negative. Each Touch renews it.

const (
	// noTimeout is the time-out with which the packages say that a job has none.
	noTimeout = 365 * 24 * time.Hour
	// RenewedFor is the most time that a renewal gives. The grace follows it. A change needs a feature level.
	RenewedFor = 30 * time.Second

	reasonNotRenewed = "its remote worker has died, or was cut off: nothing has renewed its lease"
)

func (j *Job) isRenewed() bool { return j.spared < 0 }

// shorten is for a remote lease that has just got its time-out.
func (l *leases) shorten(env *Env, j *Job) {
	if j.timeout() >= noTimeout {
		l.spare(env, j, (RenewedFor + remoteGrace).Milliseconds())
	}
}

// renew never makes a lease shorter. A run of 0 is the longest.
func (l *leases) renew(env *Env, j *Job, run time.Duration) {
	millis := (min(cmp.Or(run, RenewedFor), RenewedFor) + remoteGrace).Milliseconds()
	if env.Now+millis > j.Deadline {
		l.spare(env, j, millis)
	}
}

// lapseReason says why the lease of a job has run out.
func (j *Job) lapseReason() string {
	if j.isRenewed() {
		return reasonNotRenewed
	}
	return TimeoutReason(j.timeout())
}

// IsRenewed reports whether the lease lasts only while something renews it.
func (d *Delivery) IsRenewed() bool { return d.Extra < 0 }

// Renewal returns the run of a Touch for a worker that was known to live so long ago, and what the lease would gain.
func (d *Delivery) Renewal(now int64, ago time.Duration) (run, gain time.Duration) {
	run = RenewedFor - ago
	return run, run + remoteGrace - time.Duration(d.LeaseEnd()-now)*time.Millisecond
}
