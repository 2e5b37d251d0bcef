package queue

import (
	"strings"
	"time"
)

// A script that calls pogo_queue_reserve may be no child of its node, and then goes on with its job when the node is
// gone. So at the end of the session, such a lease becomes a remote one. It keeps its number, so that the script can
// still settle it on any node.

// ReservePrefix begins the names of the workers that stand for calls of pogo_queue_reserve. No [[worker]] has a '/' in
// its name.
const ReservePrefix = "reserve/"

// IsReserver reports whether a worker is such a one.
func IsReserver(worker string) bool { return strings.HasPrefix(worker, ReservePrefix) }

const outlivedPrefix = remotePrefix + "script@"

// outlivesFor limits such a lease if its job has no time-out, because nobody tells of the script's death.
const outlivesFor = time.Hour

// OutlivedWorker returns the worker of the jobs that have outlived a node's sessions.
func OutlivedWorker(node string) string { return outlivedPrefix + node }

// IsOutlived reports whether a worker is such a one.
func IsOutlived(worker string) bool { return strings.HasPrefix(worker, outlivedPrefix) }

// hasOutlived reports whether a remote lease was that of a session.
func (j *Job) hasOutlived() bool { return j.acceptedOffer == j.Lease }

// outlive takes a lease from its session. The job is in memory already, so the limits of remote leases do not apply.
func (l *leases) outlive(env *Env, j *Job) {
	j.Worker = OutlivedWorker(j.Node)
	j.Session, j.Node = 0, ""
	j.acceptedOffer = j.Lease
	l.assign(j)

	l.setDeadline(j, j.Deadline+(remoteGrace-graceAfterTimeout).Milliseconds())
	l.limitOutlived(env, j)
	l.rewrite(j)
}

func (l *leases) limitOutlived(env *Env, j *Job) {
	if j.timeout() >= noTimeout {
		l.spare(env, j, outlivesFor.Milliseconds())
	}
}
