package queue_test

import (
	"cmp"
	"strings"

	"pogod/internal/command"
	"pogod/queue/queuetest"
)

// The model's offers and remote leases.

func (m *model) isOffered(j *modelJob) bool {
	return m.level > 3 && strings.HasPrefix(j.worker, "offer/")
}
func (m *model) isHeld(j *modelJob) bool { return j.offer != 0 || m.live[j.session] }

func (j *modelJob) grace() int64 {
	if j.offer != 0 {
		return 15_000
	}
	return 5000
}

func (j *modelJob) node() string {
	if j.offer != 0 {
		return ""
	}
	return queuetest.NodeOf(j.session)
}

// mayRun is the time-out of the attempt.
func (j *modelJob) mayRun() int64 { return j.deadline - j.spared - j.grace() - j.reservedAt }

// extendTo makes the lease longer, and not the time-out.
func (j *modelJob) extendTo(deadline int64) {
	if deadline > j.deadline {
		j.spared += deadline - j.deadline
		j.deadline = deadline
	}
}

func (m *model) begin(j *modelJob, run int64) {
	j.reservedAt, j.spared = m.now, 0
	j.deadline = m.now + run + j.grace()
}

func (m *model) accept(q *modelQueue, c *command.Command, o observed) command.Result {
	for _, j := range m.in(q, isReserved) {
		if j.id == c.Job && j.offer == c.Lease && j.worker == "remote/"+c.Worker {
			promised := j.deadline
			m.begin(j, j.mayRun())
			j.extendTo(promised)
			return command.Result{Code: command.Accepted, Duplicate: true, Next: j.lease}
		}
	}

	j := m.holding(q, c)
	if j == nil || !m.isOffered(j) {
		return command.Result{Code: command.Failure}
	}
	if j.stopping {
		m.release(j, command.Unstarted, 0, "")
		return command.Result{Code: command.Failure}
	}

	j.offer, j.lease = j.lease, m.number(o.next)
	j.session, j.worker = 0, "remote/"+c.Worker
	m.begin(j, cmp.Or(j.options.Timeout.Milliseconds(), int64(c.Delay), q.limits.timeout))
	return command.Result{Code: command.Accepted, Next: j.lease}
}

func (m *model) settleOffer(j *modelJob, c *command.Command) command.Result {
	if c.Op != command.Release {
		return command.Result{Code: command.Failure}
	}
	m.release(j, command.Unstarted, 0, "")
	return command.Result{Code: command.Accepted}
}

func (m *model) takeBack(j *modelJob, cause command.Cause, reason string) {
	if m.isOffered(j) {
		m.release(j, command.Unstarted, 0, "")
		return
	}
	j.output = ""
	m.release(j, cause, 0, reason)
}
