package queue_test

import (
	"cmp"
	"slices"
	"time"

	"pogod/internal/command"
)

// The model of on_duplicate.

// modelSuccession lasts until a Tick has seen the predecessor's end, or until the successor goes before that end.
type modelSuccession struct{ predecessor, successor *modelJob }

type modelReplacing struct {
	successions  []modelSuccession
	replacements uint64
}

func (m *model) hasEnded(j *modelJob) bool { return j.place >= isFailed || !slices.Contains(m.jobs, j) }

// isReplaceable reports whether a job waits, and has no attempts, steps or parent. A successor's signals do not count.
func (j *modelJob) isReplaceable() bool {
	isFresh := len(j.history) == 0 && j.first == j.id
	return j.place < isReserved && isFresh && (len(j.steps) == 0 || j.predecessor != nil) && j.child == nil
}

// replace needs room only for the bytes that it adds. The job keeps its id and its other options.
func (m *model) replace(j *modelJob, c *command.Command, o command.Options, how command.OnDuplicate) command.Result {
	q := j.queue
	_, bytes := m.load(q)
	switch added := len(c.Payload) - len(j.payload); {
	case q.limits.payload > 0 && uint64(len(c.Payload)) > q.limits.payload:
		q.counters[droppedTooLarge]++
		return command.Result{Code: command.TooLarge}
	case q.limits.bytes > 0 && added > 0 && bytes+uint64(added) > q.limits.bytes:
		q.counters[droppedFull]++
		return command.Result{Code: command.Full}
	}

	q.replacements++
	j.replacements++
	j.payload, j.origin = string(c.Payload), c.Origin
	j.options.Name, j.options.Tags, j.options.OnDuplicate = o.Name, o.Tags, o.OnDuplicate
	if j.options.Expires = o.Expires; o.Expires > 0 {
		age := min(max(m.now-j.id.Millis, 0), (command.MaxTime - o.Expires).Milliseconds())
		j.options.Expires += time.Duration(age) * time.Millisecond
	}
	switch {
	case how == command.Debounce:
		m.debounce(j, int64(c.Delay))
	case j.isAside() && j.due > modelNever:
		j.place, j.keepsPlace = isReady, false
	}
	m.divert(j)
	return command.Result{Code: command.Accepted, Job: j.id, Replaced: true}
}

// debounce puts a job last. Its group keeps its turn.
func (m *model) debounce(j *modelJob, delay int64) {
	if g := j.group(); j.isMember() {
		defer func(turn int) { g.turn = turn }(g.turn)
	}
	j.place, j.due, j.keepsPlace = isDelayed, m.now+delay, false
	if delay == 0 {
		m.ready(j)
	}
}

// rival returns the job whose key keeps a job from being retried.
func (m *model) rival(j *modelJob) *modelJob {
	if j.options.OnDuplicate != command.KeepFirst {
		return m.owner(j.queue, j.options.UniqueKey)
	}
	return m.holder(j.queue, j.options.UniqueKey)
}

func (j *modelJob) succeed(holder *modelJob) {
	j.predecessor = holder
	j.queue.successions = append(j.queue.successions, modelSuccession{holder, j})
}

// withdraw is for a waiting job that is deleted or expires. Its predecessor gets the key back, unless that was deleted.
func (m *model) withdraw(j *modelJob) {
	q, old := j.queue, j.predecessor
	if j.predecessor = nil; old == nil || m.hasEnded(old) {
		return
	}
	q.successions = slices.DeleteFunc(q.successions, func(s modelSuccession) bool { return s.successor == j })
	if j.hasKey && (!old.stopping || old.recalled) {
		m.give(old, old.options)
	}
}

// endedSuccessions lists them by the age of their predecessors.
func (m *model) endedSuccessions(q *modelQueue) []modelSuccession {
	all := slices.DeleteFunc(slices.Clone(q.successions), func(s modelSuccession) bool {
		return !m.hasEnded(s.predecessor)
	})
	slices.SortFunc(all, func(a, b modelSuccession) int { return cmp.Compare(a.predecessor.id.Seq, b.predecessor.id.Seq) })
	return all
}

// freeSuccessors is what a Tick does. A succession counts like a job, even if its successor needs nothing.
func (m *model) freeSuccessors(q *modelQueue, r *ration) {
	for _, s := range m.endedSuccessions(q) {
		if r.spent() {
			return
		}
		q.successions = slices.DeleteFunc(q.successions, func(other modelSuccession) bool { return other == s })
		if j := s.successor; !m.hasEnded(j) && j.controlWaitsFor() == "predecessor" {
			r.take(j)
			m.ready(j)
		} else {
			r.take(&modelJob{})
		}
	}
}
