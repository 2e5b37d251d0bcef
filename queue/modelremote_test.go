package queue_test

import (
	"cmp"
	"slices"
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

// beginRemote gives a job without a time-out a short lease, if its worker renews that.
func (m *model) beginRemote(j *modelJob, run int64, renews bool) {
	m.begin(j, run)
	if renews && run >= modelYear {
		j.deadline, j.spared = m.now+45_000, 30_000-run
	}
}

const modelYear = 365 * 86_400_000

func (j *modelJob) lapseReason() string {
	if j.spared < 0 {
		return "its remote worker has died, or was cut off: nothing has renewed its lease"
	}
	return modelTimeoutReason(j.mayRun())
}

func (m *model) accept(q *modelQueue, c *command.Command, o observed) command.Result {
	for _, j := range m.in(q, isReserved) {
		if j.id == c.Job && j.offer == c.Lease && j.worker == "remote/"+c.Worker {
			promised := m.now + 45_000
			if j.spared >= 0 {
				promised = j.deadline
				m.begin(j, j.mayRun())
			}
			j.extendTo(promised)
			return command.Result{Code: command.Accepted, Duplicate: true, Next: j.lease}
		}
	}

	j := m.holding(q, c)
	if j == nil || !m.isOffered(j) {
		return command.Result{Code: command.Failure}
	}
	if j.stopping || m.withholds(j) || m.level > 4 && !m.mayStart(j) {
		m.release(j, command.Unstarted, 0, "")
		return command.Result{Code: command.Failure}
	}

	m.start(j)
	j.offer, j.lease = j.lease, m.number(o.next)
	j.session, j.worker = 0, "remote/"+c.Worker
	m.beginRemote(j, cmp.Or(j.options.Timeout.Milliseconds(), int64(c.Delay), q.limits.timeout), c.Renews)
	return command.Result{Code: command.Accepted, Next: j.lease}
}

func (m *model) ackAndAccept(done *modelJob, c *command.Command, o observed) command.Result {
	promised := max(done.deadline, done.reservedAt+done.mayRun()+15_000)
	m.settle(done, c)
	m.wakeParents()
	m.fileChanged()

	j := m.nextOfQueues(strings.Split(c.Key, "/"))
	if j == nil || m.needsOffer(j) || m.now+j.runUnder(c)+15_000 < promised {
		return command.Result{Code: command.Accepted}
	}

	m.acceptWithoutOffer(j, c, c.Lease, o.next)
	return command.Result{Code: command.Accepted, Job: j.id, Next: j.lease}
}

func (j *modelJob) runUnder(c *command.Command) int64 {
	return cmp.Or(j.options.Timeout.Milliseconds(), int64(c.Delay), j.queue.limits.timeout)
}

func (m *model) needsOffer(j *modelJob) bool {
	return j.options.AtMostOnce || len(j.payload) > 64<<10 || j.expiry() <= m.now || m.withholds(j) || j.isPaused()
}

func (m *model) acceptWithoutOffer(j *modelJob, c *command.Command, offer, lease uint64) {
	j.place, j.session, j.worker = isReserved, 0, "remote/"+c.Worker
	j.offer, j.lease = offer, m.number(lease)
	j.attempts++
	j.queue.counters[reservedTotal]++
	m.beginRemote(j, j.runUnder(c), c.Renews)
	m.served(j)
}

// acceptAhead takes the jobs of one queue. Its tests come near no limit of bytes or of remote jobs.
func (m *model) acceptAhead(c *command.Command, o observed) command.Result {
	result, r := command.Result{Code: command.Accepted}, m.ration()
	for j := m.nextOfQueues(strings.Split(c.Key, "/")); j != nil && result.Count < c.Count; j = m.next(j.queue) {
		limits := j.queue.inForce()
		if m.needsOffer(j) || j.options.Group != "" || limits.concurrency > 0 || limits.rate.count > 0 || !r.take(j) {
			break
		}
		m.acceptWithoutOffer(j, c, 1, o.next+result.Count)
		result.Next = o.next
		result.Count++
	}
	return result
}

// nextOfQueues never passes over a queue whose jobs only wait for a limit.
func (m *model) nextOfQueues(names []string) *modelJob {
	for _, name := range names {
		if q := m.queue(name); q != nil && !q.paused && q.heldUntil == 0 && len(m.in(q, isReady)) > 0 {
			return m.next(q)
		}
	}
	return nil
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
	j.output = j.reported.output
	j.forgetReport()
	m.release(j, cause, 0, reason)
}

func (m *model) ackLate(q *modelQueue, c *command.Command) command.Result {
	i := slices.IndexFunc(m.jobs, func(j *modelJob) bool {
		waits := j.place < isReserved || j.place == isReserved && m.isOffered(j) && !j.stopping
		return j.queue == q && j.id == c.Job && j.lapsed == c.Lease && waits
	})
	if c.Op != command.Ack || c.Lease == 0 || i < 0 {
		return command.Result{Code: command.Failure}
	}

	j := m.jobs[i]
	if j.place == isReserved {
		m.release(j, command.Unstarted, 0, "")
	}
	last := &j.history[len(j.history)-1]
	j.reason, j.output = "", cmp.Or(c.Output, j.output)
	j.progress, j.result = cmp.Or(c.Progress, j.progress), string(c.Result)
	*last = modelAttempt{last.number, last.started, m.now, "", last.worker, "acked", "", j.output, "", ""}
	if j.resultOverflows() {
		j.result, last.outcome, last.reason = "", "failed", modelOverflow
		m.fail(j, modelOverflow)
		return command.Result{Code: command.Accepted}
	}
	q.counters[acked]++
	m.endChild(j, "completed", j.result, "")
	m.retire(j)
	return command.Result{Code: command.Accepted}
}

// delayReplacement takes all jobs for those of one schedule.
func (m *model) delayReplacement(j *modelJob) {
	i := slices.IndexFunc(m.jobs, func(old *modelJob) bool { return old.queue == j.queue && old.stopping })
	if i < 0 || m.level < 5 {
		return
	}

	old := m.jobs[i]
	if m.isAwaited(old) {
		m.discard(old.replacement)
	}
	old.replacement = j
	j.place, j.due, j.keepsPlace = isDelayed, m.now+command.MaxTime.Milliseconds(), false
	m.fileChanged()
}

func (m *model) isAwaited(old *modelJob) bool {
	j := old.replacement
	return j != nil && slices.Contains(m.jobs, j) && j.place == isDelayed && !j.isAside() && len(j.history) == 0
}

func (m *model) promoteReplacement(old *modelJob) {
	if m.isAwaited(old) {
		old.place = isCompleted // it has left its group
		m.ready(old.replacement)
	}
}
