package queue_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// The model of a job's options, and of what is kept of its life.

type modelAttempt struct {
	number                                            uint64
	started, ended                                    int64
	node, worker, outcome, reason, output, failedStep string
	ownLine                                           string
}

var modelOutcomes = map[command.Cause]string{
	command.Asked: "released", command.Unsettled: "unsettled", command.Broke: "error",
	command.TimedOut: "timed_out", command.Interrupted: "interrupted", command.Crashed: "crashed",
}

type modelPush struct {
	key    string
	end    int64
	answer command.Result
}

func (j *modelJob) priority() uint64 { return j.options.Priority.Or(4) }

func (j *modelJob) tagged(tag string) bool { return tag == "" || slices.Contains(j.options.Tags, tag) }

func (j *modelJob) expiry() int64 {
	if j.options.Expires == 0 {
		return math.MaxInt64
	}
	return j.id.Millis + j.options.Expires.Milliseconds()
}

// limits are those of its queue, but for its own.
func (j *modelJob) limits() modelLimits {
	l, o := j.queue.limits, j.options
	l.attempts, l.crashes = o.MaxAttempts.Or(l.attempts), o.MaxCrashes.Or(l.crashes)
	l.timeout = cmp.Or(o.Timeout.Milliseconds(), l.timeout)
	if len(o.Backoff) > 0 {
		l.backoff = nil
	}
	for _, wait := range o.Backoff {
		l.backoff = append(l.backoff, wait.Milliseconds())
	}
	return l
}

// weight is its texts, and a page for each tag, a unique key, an expiry and a parent, and its trail and steps.
func (j *modelJob) weight() int {
	n := len(j.payload) + len(j.output) + len(j.reason) + len(j.progress) + len(j.result) + len(j.reported.output)
	for _, a := range j.history {
		n += len(a.reason) + len(a.output) + len(a.ownLine)
	}
	n += j.trailWeight() + j.steps.weight()
	if j.child != nil {
		n += 4096
	}
	o := &j.options
	return n + 4096*(len(o.Tags)+min(len(o.UniqueKey), 1)+min(int(o.Expires), 1)+min(len(o.Group), 1))
}

func itemsOf(c *command.Command) (items []string) {
	_ = tagged.Each(c.Items, func(item []byte) error { items = append(items, string(item)); return nil })
	return items
}

// open returns the queue that a push goes to, or nil.
func (m *model) open(name string) *modelQueue {
	if !m.takesPushes(name, modelValidName(name)) {
		return nil
	}
	q := m.queue(name)
	if q == nil {
		q = m.add(name)
	}
	if !q.declared {
		m.relimit(q, func() { q.declared, q.auto, q.limits = true, true, m.defs.defaults })
		q.checkIdle, q.idle = m.now+modelDay, false
	}
	return q
}

func (m *model) push(c *command.Command, o observed) command.Result {
	q := m.open(c.Queue)
	options, _ := command.DecodeOptions(c.Options)
	key := options.IdempotencyKey
	options.IdempotencyKey = ""
	switch {
	case q == nil:
		return command.Result{Code: command.UnknownQueue}
	case c.Op == command.PushMany && options.UniqueKey != "":
		return command.Result{Code: command.Failure}
	case key == "":
		return m.admit(q, c, *options, o)
	}

	for _, p := range q.pushes {
		if p.key == key {
			q.counters[duplicates]++
			p.answer.Duplicate, p.answer.Replaced = true, false
			return p.answer
		}
	}
	if most := q.limits.keys; most > 0 && uint64(len(q.pushes)) >= most {
		q.counters[droppedFull]++
		return command.Result{Code: command.Full, Count: most}
	}

	answer := m.admit(q, c, *options, o)
	if answer.Code == command.Accepted {
		q.pushes = append(q.pushes, modelPush{key, m.now - m.now%1000 + 1000 + modelDay, answer})
	}
	return answer
}

func (m *model) admit(q *modelQueue, c *command.Command, options command.Options, o observed) command.Result {
	payloads := itemsOf(c)
	answer := command.Result{Code: command.Accepted, Count: uint64(len(payloads))}
	if c.Op == command.Push {
		payloads = []string{string(c.Payload)}
	}

	other, onDuplicate := m.holder(q, options.UniqueKey), options.OnDuplicate
	if other == nil && onDuplicate != command.KeepFirst { // after unique_for, only the delay no longer begins anew
		other, onDuplicate = m.owner(q, options.UniqueKey), command.Replace
	}
	if other != nil && other.id == options.TakesKeyFrom {
		other = nil
	}
	options.TakesKeyFrom = command.JobID{}
	each := modelEach(c, options, len(payloads))
	large := func(p string) bool { return q.limits.payload > 0 && uint64(len(p)) > q.limits.payload }
	switch {
	case each == nil:
		return command.Result{Code: command.Failure}
	case other != nil && onDuplicate == command.KeepFirst:
		q.counters[duplicates]++
		return command.Result{Code: command.Accepted, Duplicate: true, Job: other.id}
	case other != nil && other.isReplaceable():
		return m.replace(other, c, options, onDuplicate)
	case slices.ContainsFunc(payloads, large):
		q.counters[droppedTooLarge]++
		return command.Result{Code: command.TooLarge}
	case m.isFull(q, payloads...):
		q.counters[droppedFull]++
		return command.Result{Code: command.Full}
	}

	for i, payload := range payloads {
		j := m.enter(q, payload, o)
		j.origin = c.Origin
		o.job.Seq++
		j.first, answer.Job = j.id, cmp.Or(answer.Job, j.id)
		m.give(j, each[i].Options)
		if each[i].Delay > 0 {
			j.place, j.due = isDelayed, m.now+int64(each[i].Delay)
		}
		if other != nil {
			j.succeed(other)
		}
		m.divert(j)
		m.joins(j)
	}
	return answer
}

// modelEach returns the options of each job of a push, or nil if they cannot be had.
func modelEach(c *command.Command, shared command.Options, jobs int) []command.JobOptions {
	all := slices.Repeat([]command.JobOptions{{Options: shared, Delay: c.Delay}}, jobs)
	items := itemsOf(&command.Command{Items: c.Each})
	if items != nil && len(items) != jobs {
		return nil
	}
	for i, item := range items {
		own, _ := command.DecodeOwn([]byte(item))
		o := &all[i].Options
		more := slices.DeleteFunc(own.Tags, func(tag string) bool { return slices.Contains(shared.Tags, tag) })
		o.Name, o.Tags = cmp.Or(own.Name, shared.Name), slices.Concat(shared.Tags, more)
		o.Group, o.Timeout = cmp.Or(own.Group, shared.Group), cmp.Or(own.Timeout, shared.Timeout)
		o.MaxAttempts, o.MaxCrashes = cmp.Or(own.MaxAttempts, o.MaxAttempts), cmp.Or(own.MaxCrashes, o.MaxCrashes)
		if own.Backoff != nil {
			o.Backoff = own.Backoff
		}
		all[i].Delay = own.Delay.Or(c.Delay)
		if len(o.Tags) > 16 {
			return nil
		}
	}
	return all
}

// give gives a new job its options, and takes their unique key from whoever had it too long.
func (m *model) give(j *modelJob, options command.Options) {
	if j.options = options; options.UniqueKey == "" {
		return
	}
	for _, other := range m.jobs {
		if other.queue == j.queue && other.options.UniqueKey == options.UniqueKey {
			other.hasKey = other == j
			other.lastWithKey = other == j
		}
	}
}

// holder returns the job that has a unique key, or nil.
func (m *model) holder(q *modelQueue, key string) *modelJob {
	j := m.owner(q, key)
	if j != nil && j.options.UniqueFor > 0 && j.id.Millis+j.options.UniqueFor.Milliseconds() <= m.now {
		return nil
	}
	return j
}

// owner is holder without unique_for.
func (m *model) owner(q *modelQueue, key string) *modelJob {
	for _, j := range m.jobs {
		if j.hasKey && j.queue == q && j.options.UniqueKey == key && j.place < isFailed {
			return j
		}
	}
	return nil
}

func (m *model) forgetPushes(q *modelQueue, r *ration) {
	slices.SortFunc(q.pushes, func(a, b modelPush) int {
		return cmp.Or(cmp.Compare(a.end, b.end), cmp.Compare(a.key, b.key))
	})
	for len(q.pushes) > 0 && q.pushes[0].end <= m.now && r.take(&modelJob{}) {
		q.pushes = q.pushes[1:]
	}
}

func (m *model) expire(j *modelJob) {
	j.queue.counters[expired]++
	m.withdraw(j)
	m.fail(j, "expired")
}

func (m *model) expireAll(q *modelQueue, r *ration) {
	waiting := append(m.in(q, isReady), m.in(q, isDelayed)...)
	slices.SortFunc(waiting, func(a, b *modelJob) int {
		return cmp.Or(cmp.Compare(a.expiry(), b.expiry()), cmp.Compare(a.id.Seq, b.id.Seq))
	})
	for _, j := range waiting {
		if j.expiry() <= m.now && r.take(j) {
			m.expire(j)
		}
	}
}

// note ends an attempt.
func (m *model) note(j *modelJob, outcome, reason string) {
	j.lapsed = 0
	m.remember(j, modelAttempt{
		j.attempts, j.reservedAt, m.now, j.node(), j.worker, outcome, reason, j.output, j.reported.failedStep, "",
	})
}

func (j *modelJob) unfinished() (u queue.Unfinished) {
	for _, a := range j.lastTen() {
		switch {
		case a.outcome == "released" || a.outcome == "postponed":
			u = queue.Unfinished{}
		case a.outcome != "interrupted" || a.reason == queue.ReasonAbandoned:
			u = queue.Unfinished{Attempts: u.Attempts + 1, Reason: cmp.Or(a.reason, a.outcome)}
		}
	}
	return u
}

// stops ends a job if it was asked to.
func (m *model) stops(j *modelJob) bool {
	if !j.stopping {
		return false
	}
	if j.recalled {
		m.note(j, "failed", modelRecalled)
		m.fail(j, modelRecalled)
		return true
	}
	j.queue.counters[deleted]++
	m.endChild(j, "cancelled", "", "")
	m.complete(j, "stopped")
	return true
}

// erasing is the room that it takes to delete a job that has ended.
func (m *model) erasing(j *modelJob) int {
	if m.level < 4 {
		return j.steps.weight()
	}
	return j.steps.weight() + j.trailWeight()
}

func (m *model) mayErase(j *modelJob) bool { return m.erasing(j) == 0 || m.rationed.room > 0 }

func (m *model) complete(j *modelJob, outcome string) {
	m.note(j, outcome, "")
	m.promoteReplacement(j)
	m.retire(j)
}

func (m *model) isFullForDeadLetter(q *modelQueue, payload string) bool {
	defer func(all modelLimits) { q.limits = all }(q.limits)
	if m.level > 6 && q.limits.messages == m.defs.defaults.messages {
		q.limits.messages = 0
	}
	if m.level > 6 && q.limits.bytes == m.defs.defaults.bytes {
		q.limits.bytes = 0
	}
	return m.isFull(q, payload)
}

func (m *model) pushNotices(o observed) {
	var pushed []*modelJob
	for _, failed := range m.notices {
		tags, _ := json.Marshal(append([]string{}, failed.options.Tags...))
		if failed.options.Group != "" {
			group, _ := json.Marshal(failed.options.Group)
			tags = fmt.Appendf(tags, `,"group":%s`, group)
		}
		quoted, _ := json.Marshal(failed.payload)
		payload := fmt.Sprintf(
			`{"id":%q,"original_id":%q,"queue":%q,"reason":%q,"attempts":%d,"failed_at":%q,"tags":%s,"payload":%s}`,
			failed.id, failed.first, failed.queue.name, failed.reason, failed.attempts,
			time.UnixMilli(m.now).UTC().Format("2006-01-02T15:04:05.000Z07:00"), tags, quoted)

		switch q := m.open(failed.failedTo); {
		case q == nil:
		case failed.needsNotice:
			j := m.enter(q, payload, observed{})
			m.give(j, command.Options{Priority: command.Some(9)})
			pushed = append(pushed, j)
		case m.isFullForDeadLetter(q, payload):
			q.counters[droppedFull]++
		default:
			pushed = append(pushed, m.enter(q, payload, observed{}))
		}
	}

	for i, j := range pushed {
		j.id.Seq = m.number(o.last - uint64(len(pushed)-1-i))
		j.first, j.notice = j.id, true
	}
	m.notices = nil
}
