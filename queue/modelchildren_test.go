package queue_test

import (
	"slices"

	"pogod/internal/command"
)

// The model of children. A family points to its jobs and has no sums. When its parent stops waiting, it makes a copy
// of the outcomes. No reason of the model is long enough to be cut, and no job has enough families to be refused.

const (
	modelRecalled = "cancelled: its parent's wait has timed out"
	modelOverflow = "it is done, but its result does not fit: the children of one call may return 4 MiB in total"
)

type modelOutcome struct{ key, state, result, reason string }

type modelChild struct {
	modelOutcome
	family *modelFamily
	job    *modelJob // the newest

	toRetry, toCancel bool // a Tick will do that
	erased            bool
}

type modelFamily struct {
	number   uint64
	step     string
	parent   *modelJob // that has last pushed or retried the children
	children []*modelChild
	group    string // that waits with the parent

	closed, timedOut bool
	outcomes         []modelOutcome // when it was closed
	modelChore
}

func (f *modelFamily) count(state string) (n int) {
	for _, c := range f.children {
		if c.state == state {
			n++
		}
	}
	return n
}

func (c *modelChild) bytes() int { return 128 + len(c.key+c.job.queue.name+c.result+c.reason) }

func (f *modelFamily) bytes() int {
	n := 128
	for _, c := range f.children {
		n += c.bytes()
	}
	return n
}

func (f *modelFamily) room() int {
	n := 4 << 20
	for _, c := range f.children {
		n -= len(c.result)
	}
	return n
}

func (j *modelJob) resultOverflows() bool {
	return j.standsForChild() && len(j.result) > j.child.family.room()
}

func (m *model) hasFailedJob(c *modelChild) bool {
	return c.job.place == isFailed && slices.Contains(m.jobs, c.job)
}

func (j *modelJob) families() (all []*modelFamily) {
	for _, s := range j.steps {
		if s.family != nil {
			all = append(all, s.family)
		}
	}
	return all
}

// stage says what a job has to do about a step, which may be nil.
func (j *modelJob) stage(s *modelStep) string {
	if s == nil {
		return "new"
	}
	endedBadly := func(o modelOutcome) bool { return o.state != "completed" }
	switch f := s.family; {
	case f.closed && (f.parent == j || !slices.ContainsFunc(f.outcomes, endedBadly)):
		return "ended"
	case f.parent == j:
		return "open"
	}
	return "retried"
}

// standsForChild reports whether a family still cares what becomes of the job.
func (j *modelJob) standsForChild() bool {
	c := j.child
	return c != nil && c.job == j && !c.erased && c.state != "completed"
}

func (c *modelChild) become(state, result, reason string) {
	c.state, c.result = state, result
	c.toRetry, c.toCancel = false, false
	if !c.family.closed {
		c.reason = reason
	}
}

func (m *model) endChild(j *modelJob, state, result, reason string) {
	if !j.standsForChild() {
		return
	}
	j.child.become(state, result, reason)
	if f := j.child.family; f.count("open") == 0 && !f.closed {
		m.toWake = append(m.toWake, f)
	}
}

func (f *modelFamily) close() {
	if f.closed {
		return
	}
	f.closed = true
	for _, c := range f.children {
		outcome := c.modelOutcome
		if c.state != "failed" {
			outcome.reason = ""
		}
		if c.state == "open" {
			outcome.state = "cancelled"
			c.toCancel = true
			f.visitAll()
		}
		f.outcomes = append(f.outcomes, outcome)
	}
}

func (j *modelJob) cancelChildren() {
	for _, f := range j.families() {
		if f.count("completed") < len(f.children) {
			f.close()
			f.cancelled = true
			f.visitAll()
		}
	}
}

func (j *modelJob) restartChildren() {
	for _, f := range j.families() {
		f.close()
		f.cancelled, f.restarted = true, true
		f.visitAll()
	}
}

// withholds reports whether a job may not begin, because its family or one above is being cancelled.
func (m *model) withholds(j *modelJob) bool {
	if m.level < 6 || !j.standsForChild() {
		return false
	}
	f := j.child.family
	if f.cancelled || j.child.toCancel {
		return true
	}
	for !f.dropped && f.parent.child != nil && slices.Contains(m.families, f.parent.child.family) {
		f = f.parent.child.family
		if f.cancelled || f.wantsTick && f.closed && f.count("open") > 0 {
			return true
		}
	}
	return false
}

func (s *modelStep) end(now int64) {
	s.ended = now
	if f := s.family; f != nil {
		f.timedOut = f.count("open") > 0
		s.familyBytes = f.bytes()
		f.close()
	}
}

// passOnFamilies is for a retry, which has made j.
func (m *model) passOnFamilies(j, old *modelJob) {
	if len(j.families()) == 0 { // it starts anew
		old.cancelChildren()
		if m.level > 5 {
			old.restartChildren()
		}
		old.dropFamilies()
	}
	if old.standsForChild() {
		j.child = old.child
		j.child.job = j
		j.child.become("open", "", "")
	}
}

// gone lists the keys of the children that a retried parent must push anew.
func (m *model) gone(f *modelFamily) (keys []string) {
	for _, c := range f.children {
		if (c.state == "cancelled" || c.state == "failed") && !m.hasFailedJob(c) {
			keys = append(keys, c.key)
		}
	}
	slices.Sort(keys)
	return keys
}

type modelChildPush struct {
	number  uint64 // in its command, from 1
	key     string
	push    command.Command
	options *command.Options
}

func modelChildPushes(c *command.Command) (all []modelChildPush, ok bool) {
	keys := itemsOf(c)
	pushes, _ := command.DecodePushes(c.Pushes)
	if len(keys) != len(pushes) {
		return nil, false
	}
	for i, key := range keys {
		o, _ := command.DecodeOptions(pushes[i].Options)
		hasOwnWay := o.IdempotencyKey != "" || o.OnDuplicate != command.KeepFirst
		if pushes[i].Op != command.Push || hasOwnWay || len(key) > 256 || slices.Contains(keys[:i], key) {
			return nil, false
		}
		all = append(all, modelChildPush{uint64(i + 1), key, pushes[i], o})
	}
	return all, true
}

func (m *model) pushChildren(q *modelQueue, c *command.Command, o observed) command.Result {
	j, step := m.holding(q, c), stepOf(c)
	childPushes, ok := modelChildPushes(c)
	if j == nil || j.stopping || m.isOffered(j) || !step.hasValidName() || !ok {
		return command.Result{Code: command.Failure}
	}

	old := j.steps.like(step)
	switch {
	case j.stage(old) == "retried":
		childPushes = slices.DeleteFunc(childPushes, func(b modelChildPush) bool {
			return !slices.Contains(m.gone(old.family), b.key)
		})
	case old != nil:
		return command.Result{Code: command.Accepted, Duplicate: true}
	case !j.steps.with(step).fit():
		return command.Result{Code: command.TooLarge}
	}
	if r := m.tryChildPushes(j, childPushes); r.Code != command.Accepted {
		return r
	}

	if old == nil {
		step.family = &modelFamily{number: m.number(o.first), step: step.name, group: j.options.Group}
		m.families = append(m.families, step.family)
		o.first++
	} else {
		step.family = old.family
		m.reopen(old.family)
	}
	m.bear(j, step.family, childPushes, o.first)

	step.attempt, step.started, step.lasts = j.attempts, m.now, modelForever
	step.familyBytes = step.family.bytes() + step.family.room()
	if step.family.count("open") == 0 {
		step.end(m.now)
	}
	j.steps = j.steps.with(step)
	return command.Result{Code: command.Accepted}
}

// tryChildPushes answers for the first child that is refused.
func (m *model) tryChildPushes(parent *modelJob, childPushes []modelChildPush) command.Result {
	type named struct {
		queue *modelQueue
		group string
	}
	waiting := map[named]bool{{parent.queue, parent.options.Group}: parent.ordered()}
	generation := 1
	for c := parent.child; c != nil && !c.family.dropped; c = c.family.parent.child {
		generation++
		if f := c.family; f.group != "" {
			waiting[named{f.parent.queue, f.group}] = true
		}
	}
	if generation > 10 && len(childPushes) > 0 {
		return command.Result{Code: command.Unmet}
	}

	trial := m.copied()
	for _, b := range childPushes {
		taken := trial.holder(trial.queue(b.push.Queue), b.options.UniqueKey) != nil
		if taken || waiting[named{m.queue(b.push.Queue), b.options.Group}] {
			return command.Result{Code: command.Unmet, Duplicate: taken, Next: b.number}
		}
		if r := trial.push(&b.push, observed{job: command.JobID{Seq: trial.last + 1}}); r.Code != command.Accepted {
			return command.Result{Code: r.Code, Next: b.number}
		}
	}
	return command.Result{Code: command.Accepted}
}

func (m *model) reopen(f *modelFamily) {
	f.closed, f.timedOut, f.outcomes = false, false, nil
	f.cancelled = false
	for _, c := range f.children {
		c.toCancel = false
		if c.state != "open" && m.hasFailedJob(c) {
			c.become("open", "", "")
			c.toRetry = true
			f.visitAll()
		}
	}
}

// bear pushes children. next is the first new number.
func (m *model) bear(parent *modelJob, f *modelFamily, childPushes []modelChildPush, next uint64) {
	f.parent = parent
	if !parent.ordered() { // a child may now stand behind it
		f.group = ""
	}

	origin := command.Origin{Kind: command.FromJob, Name: parent.options.Name, Queue: parent.queue.name, Job: parent.id}
	for n, b := range childPushes {
		b.push.Origin = origin.Encode()
		m.push(&b.push, observed{job: command.JobID{Seq: next + uint64(n)}})

		hasKey := func(c *modelChild) bool { return c.key == b.key }
		if !slices.ContainsFunc(f.children, hasKey) {
			f.children = append(f.children, &modelChild{modelOutcome: modelOutcome{key: b.key}, family: f})
		}
		c := f.children[slices.IndexFunc(f.children, hasKey)]
		c.job = m.jobs[len(m.jobs)-1]
		c.job.child = c
		c.become("open", "", "")
	}
}

// awaitChildren is a mere postponement if there is nothing to wait for.
func (m *model) awaitChildren(j *modelJob, c *command.Command) {
	m.postpone(j, &command.Command{})
	step := j.steps.like(stepOf(c))
	if j.place != isReady || j.stage(step) != "open" {
		return
	}

	step.started, step.lasts = m.now, int64(min(max(c.Delay, 1), modelForever))
	if step.family.count("open") == 0 {
		step.end(m.now)
		return
	}
	j.place, j.due, j.awaits = isDelayed, m.now+step.lasts, step
	j.keepsPlace = j.ordered() && step.family.group != ""
}
