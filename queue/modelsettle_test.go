package queue_test

import (
	"cmp"
	"slices"
	"strings"

	"pogod/internal/command"
)

func (m *model) drop(j *modelJob) {
	j.dropFamilies()
	m.unlist(j)
}

func (m *model) unlist(j *modelJob) {
	m.jobs = slices.DeleteFunc(m.jobs, func(o *modelJob) bool { return o == j })
}

func (m *model) settle(j *modelJob, c *command.Command) {
	if c.Op != command.Touch {
		defer j.forgetReport()
		defer m.divert(j)
	}
	j.payload = cmp.Or(string(c.Payload), j.payload)
	switch c.Op {
	case command.Touch:
		if j.spared < 0 {
			j.extendTo(m.now + min(cmp.Or(int64(c.Delay), 30_000), 30_000) + 15_000)
		} else if later := m.now + cmp.Or(int64(c.Delay), j.limits().timeout) + j.grace(); later > j.deadline {
			j.deadline, j.spared = later, 0
			m.limitOutlived(j)
			if c.Renews && j.offer != 0 && j.offer != j.lease && j.mayRun() >= modelYear {
				j.deadline, j.spared = m.now+45_000, m.now+45_000-later
			}
		}
	case command.Postpone:
		j.takeLastReport(c)
		m.toBack(j.group())
		m.postpone(j, c)
	case command.Sleep, command.WaitFor:
		j.takeLastReport(c)
		m.toBack(j.group())
		m.suspend(j, c)
	case command.AwaitChildren:
		j.takeLastReport(c)
		m.toBack(j.group())
		m.awaitChildren(j, c)
	case command.Ack:
		j.takeLastReport(c)
		m.toBack(j.group())
		if j.resultOverflows() {
			j.result = ""
			m.failAttempt(j, modelOverflow)
			return
		}
		m.endChild(j, "completed", j.result, "")
		m.complete(j, "acked")
		j.queue.counters[acked]++
	case command.Fail:
		j.takeLastReport(c)
		m.toBack(j.group())
		if j.recalled && m.level > 5 {
			m.promoteReplacement(j)
			j.stopping, j.recalled = false, false
		}
		m.failAttempt(j, c.Reason)
	default:
		if c.Cause != command.Unstarted {
			j.takeLastReport(c)
		}
		m.release(j, c.Cause, int64(c.Delay), c.Reason)
	}
}

func (m *model) failAttempt(j *modelJob, reason string) {
	if !m.stops(j) {
		m.note(j, "failed", reason)
		m.fail(j, reason)
	}
}

func (m *model) fail(j *modelJob, reason string) {
	if j.recalled {
		m.promoteReplacement(j)
	}
	m.turn++
	j.place, j.turn, j.reason, j.endedAt = isFailed, m.turn, reason, m.now
	j.awaits, j.failedLevel = nil, m.level
	j.isIndexed = len(m.unindexed(j.queue)) == 1
	j.queue.counters[failedTotal]++
	if j.recalled {
		m.endChild(j, "cancelled", "", "")
	} else {
		m.endChild(j, "failed", "", reason)
	}
	needed := m.level > 5 && !j.notice && (j.recalled && j.payload == childOfLaravel || m.crashedInLaravel(j))
	if j.options.FailureNotice || m.level > 6 && j.payload == jobOfLaravel && !j.notice {
		byWorker := func(a modelAttempt) bool { return a.outcome == "failed" }
		needed = j.recalled || !slices.ContainsFunc(j.history, byWorker)
	}
	j.failedTo, j.needsNotice = cmp.Or(j.queue.limits.failedTo, j.queue.name), needed && m.level > 6
	if needed || j.failedTo != j.queue.name && !j.notice && (!j.recalled || m.level > 5) {
		m.notices = append(m.notices, j)
	}
	j.stopping, j.recalled = false, false
}

func (m *model) crashedInLaravel(j *modelJob) bool {
	if j.payload != jobOfLaravel || len(j.history) == 0 || j.notice {
		return false
	}
	last := j.history[len(j.history)-1]
	return last.outcome == "crashed" && last.ended == m.now && last.worker == "remote/"+supervised
}

func (m *model) release(j *modelJob, cause command.Cause, delay int64, reason string) {
	defer m.divert(j)
	if m.isUnstarted(j) || m.level > 4 && j.offer != 0 && cause == command.Unstarted {
		reason = ""
		turn := min(j.group().turn, j.turnBefore)
		defer func() { j.group().turn = turn }() // also if only its replacement is left in the group
	} else {
		m.toBack(j.group())
	}
	if cause == command.Unstarted && m.level > 2 {
		m.refund(j)
	}
	if j.recalled && cause == command.Unstarted {
		j.attempts--
		m.fail(j, modelRecalled)
		return
	}
	if j.stopping && cause == command.Unstarted && (m.level < 4 || m.mayErase(j)) {
		if m.level > 3 {
			m.rationed.room -= m.erasing(j)
		}
		j.queue.counters[deleted]++
		m.endChild(j, "cancelled", "", "")
		m.promoteReplacement(j)
		m.drop(j)
		return
	}
	if m.stops(j) {
		return
	}
	q, limits := j.queue, j.limits()
	if reason != "" {
		j.reason = reason
	}
	if cause == command.Unstarted {
		j.attempts--
		j.place = isReady // its turn is as it was
		return
	}
	q.counters[released]++
	m.note(j, modelOutcomes[cause], reason)
	if cause == command.Interrupted {
		j.interruptions++
		j.place = isReady
		return
	}
	if cause == command.Crashed { // no attempt is spent
		j.interruptions++
		j.crashes++
		if limits.crashes > 0 && j.crashes >= limits.crashes {
			m.fail(j, cmp.Or(reason, "PHP ended"))
			return
		}
	} else if limits.attempts > 0 && j.spent() >= limits.attempts {
		if cause == command.Asked || reason == "" {
			reason = "max attempts exceeded"
		}
		m.fail(j, reason)
		return
	}
	if cause != command.Asked {
		delay = 0
		if n := uint64(len(limits.backoff)); n > 0 {
			delay = limits.backoff[min(j.spent()+j.crashes, n)-1]
		}
	}
	if j.keepsPlace = j.ordered(); delay > 0 {
		j.place, j.due = isDelayed, m.now+delay
		return
	}
	m.ready(j)
}

func (m *model) endSession(session uint64) {
	delete(m.live, session)
	m.freeOrphans(m.ration())
	m.wakeParents()
	m.fileChanged()
}

func (m *model) orphans() (jobs []*modelJob) {
	for _, j := range m.in(nil, isReserved) {
		if !m.isHeld(j) {
			jobs = append(jobs, j)
		}
	}
	slices.SortFunc(jobs, func(a, b *modelJob) int { return cmp.Compare(a.id.Seq, b.id.Seq) })
	return jobs
}

func (m *model) freeOrphans(r *ration) {
	for _, j := range m.orphans() {
		if !r.take(j) {
			break
		}
		if m.level > 6 && strings.HasPrefix(j.worker, "reserve/") {
			m.outlive(j)
			continue
		}
		m.takeBack(j, command.Interrupted, "the node that ran it was lost")
	}
}

func (m *model) outlive(j *modelJob) {
	j.worker = "remote/script@" + j.node()
	j.session, j.offer = 0, j.lease
	j.deadline += 10_000
	m.limitOutlived(j)
}

func (m *model) limitOutlived(j *modelJob) {
	if run := j.mayRun(); j.offer == j.lease && run >= modelYear {
		j.deadline = m.now + 3_600_000
		j.spared = j.deadline - j.grace() - j.reservedAt - run
	}
}
