package queue_test

import (
	"slices"
	"strings"

	"pogod/internal/command"
)

// The model of steps, sleeps and signals. A job has them in a list, and their totals are worked out when somebody
// looks.

const (
	modelMostSteps = 1000
	modelMostBytes = 1 << 20
	modelListed    = 20 // of the jobs that a step has pushed
	modelForever   = 10 * 365 * modelDay
)

var modelKinds = map[command.Op]string{
	command.KeepStep: "step", command.Sleep: "sleep", command.WaitFor: "signal", command.Signal: "signal",
	command.PushChildren: "children", command.AwaitChildren: "children",
}

type modelStep struct {
	kind, name            string
	attempt               uint64
	started, lasts, ended int64
	result, sentBy        string
	pushed                []modelPushed // all of them

	family      *modelFamily
	familyBytes int // when the step began or ended
}

type modelPushed struct {
	Queue     string
	ID        command.JobID
	Duplicate bool
}

func stepOf(c *command.Command) *modelStep { return &modelStep{kind: modelKinds[c.Op], name: c.Step} }

func (s *modelStep) hasValidName() bool { return s.name != "" && len(s.name) <= 256 }

func (s *modelStep) listed() []modelPushed { return s.pushed[:min(len(s.pushed), modelListed)] }

func (s *modelStep) isLike(other *modelStep) bool {
	return s.kind == other.kind && s.name == other.name
}

// modelSteps are those of one job, in the order in which they began.
type modelSteps []*modelStep

func (all modelSteps) bytes() (n int) {
	for _, s := range all {
		n += len(s.name) + len(s.result) + len(s.sentBy)
		for _, job := range s.listed() {
			n += len(job.Queue) + 16
		}
	}
	return n
}

func (all modelSteps) weight() int {
	familyBytes := 0
	for _, s := range all {
		familyBytes += s.familyBytes
	}
	pages := min(len(all), 1) + min(len(all), familyBytes/128)
	return pages*4096 + all.bytes() + 512*len(all)
}

// like returns the step of the same kind and name, or nil.
func (all modelSteps) like(s *modelStep) *modelStep {
	if i := slices.IndexFunc(all, s.isLike); i >= 0 {
		return all[i]
	}
	return nil
}

// with returns the list with s at its end, and without an earlier step like it.
func (all modelSteps) with(s *modelStep) modelSteps {
	return append(slices.DeleteFunc(slices.Clone(all), s.isLike), s)
}

func (all modelSteps) fit() bool { return len(all) <= modelMostSteps && all.bytes() <= modelMostBytes }

// stepsAfter returns the steps that a retry passes on.
func (j *modelJob) stepsAfter(retry *command.Command) modelSteps {
	if !retry.FromStart && j.place == isFailed {
		return j.steps
	}
	isNoSignal := func(s *modelStep) bool { return s.kind != "signal" || s.result == "" }
	return slices.DeleteFunc(slices.Clone(j.steps), isNoSignal)
}

// modelTry begins the only names of the tests that belong to one job of a trail. An id follows.
const modelTry = "s: back-off 1 of job "

func (s *modelStep) isTry() bool {
	return strings.HasPrefix(s.name, modelTry) && s.name != modelTry && s.kind != "signal" && s.family == nil
}

func (s *modelStep) goesOn() bool {
	return s.family != nil || s.ended != 0 && s.attempt > 0 && !s.isTry()
}

// isHandled reports whether j is a failed child without which a job above it has gone on.
func (m *model) isHandled(j *modelJob) bool {
	if j.place != isFailed || j.child == nil {
		return false
	}
	for _, parent := range m.jobs {
		i := slices.IndexFunc(parent.steps, func(s *modelStep) bool { return s.family == j.child.family })
		if i >= 0 && parent.place != isCompleted {
			hasGoneOn := parent.place != isFailed || slices.ContainsFunc(parent.steps[i+1:], (*modelStep).goesOn)
			return hasGoneOn && parent.stage(parent.steps[i]) == "ended" || m.isHandled(parent)
		}
	}
	return true
}

// renewed returns the steps that j has after it has replaced old.
func (m *model) renewed(steps modelSteps, old, j *modelJob) (kept modelSteps) {
	for i, s := range steps {
		isHandled := m.level > 6 && slices.ContainsFunc(steps[i+1:], (*modelStep).goesOn)
		switch {
		case isHandled && s.isTry() && s.name == modelTry+old.id.String():
			renamed := *s
			renamed.name = modelTry + j.id.String()
			s = &renamed
		case m.level > 5 && s.isTry():
			continue
		case isHandled && s.family != nil && s.ended != 0 && old.stage(s) != "retried":
			s.family.parent = j
		}
		kept = append(kept, s)
	}
	return kept
}

// refusesRetry reports whether a queue has no room for the job that a retry would make.
func (m *model) refusesRetry(old *modelJob, retry *command.Command) bool {
	payload := len(old.payload)
	if retry.Op == command.Correct {
		payload = len(retry.Payload)
	}

	needs := payload + old.stepsAfter(retry).bytes()
	if m.level > 3 && (old.place == isFailed || uint64(needs) > old.queue.limits.bytes) {
		needs = max(min(needs, 1), payload-len(old.payload))
	}
	return m.isFull(old.queue, strings.Repeat(" ", needs))
}

// holding returns the job whose lease a command names, or nil.
func (m *model) holding(q *modelQueue, c *command.Command) *modelJob {
	for _, j := range m.in(q, isReserved) {
		if j.id == c.Job && j.lease == c.Lease && m.isHeld(j) {
			return j
		}
	}
	return nil
}

func (m *model) keepStep(q *modelQueue, c *command.Command, o observed) command.Result {
	j, step := m.holding(q, c), stepOf(c)
	switch {
	case j == nil || j.stopping || m.isOffered(j) || !step.hasValidName():
		return command.Result{Code: command.Failure}
	case j.steps.like(step) != nil:
		return command.Result{Code: command.Accepted, Duplicate: true}
	}

	step.attempt, step.ended = j.attempts, m.now
	step.result = string(c.Payload)
	pushes, _ := command.DecodePushes(c.Pushes)
	for _, push := range pushes {
		step.pushed = append(step.pushed, slices.Repeat([]modelPushed{{Queue: push.Queue}}, push.Jobs())...)
	}
	if !j.steps.with(step).fit() {
		return command.Result{Code: command.TooLarge}
	}
	trial := m.copied()
	trial.holding(trial.queue(q.name), c).hasKey = false
	if r := trial.tryPushes(pushes); r.Code != command.Accepted {
		return r
	}

	step.pushed = m.pushFor(j, pushes, o.first+1) // the step itself has the first number
	j.steps = j.steps.with(step)
	return command.Result{Code: command.Accepted}
}

// pushFor makes the pushes of a step, and returns the job that stands for each payload. next is the first new number.
func (m *model) pushFor(parent *modelJob, pushes []command.Command, next uint64) (all []modelPushed) {
	origin := command.Origin{Kind: command.FromJob, Name: parent.options.Name, Queue: parent.queue.name, Job: parent.id}
	for _, push := range pushes {
		push.Origin = origin.Encode()

		// A child may take the key of its parent. With on_duplicate, it is the parent's successor.
		options, _ := command.DecodeOptions(push.Options)
		hadKey, jobs := parent.hasKey, len(m.jobs)
		parent.hasKey = hadKey && options.OnDuplicate != command.KeepFirst
		restarts := options.OnDuplicate == command.Debounce && m.holder(m.queue(push.Queue), options.UniqueKey) != nil
		r := m.push(&push, observed{job: command.JobID{Seq: next}})
		isHeir := func(j *modelJob) bool {
			return j.queue == parent.queue && j.options.UniqueKey == parent.options.UniqueKey
		}
		parent.hasKey = hadKey && !slices.ContainsFunc(m.jobs[jobs:], isHeir)

		if r.Code != command.Accepted {
			panic("the model refuses a push that it has tried")
		}
		goesLast := restarts && push.Delay == 0 // its new place takes a number
		if !r.Duplicate && (!r.Replaced || goesLast) {
			next += uint64(push.Jobs())
		}
		if r.Replaced { // so does its new version
			next++
		}

		for n := range uint64(push.Jobs()) {
			id := r.Job
			id.Seq += min(n, max(r.Count, 1)-1)
			all = append(all, modelPushed{push.Queue, id, r.Duplicate})
		}
	}
	return all
}

// copied returns a model on which pushes can be tried.
func (m *model) copied() *model {
	c := *m
	c.queues, c.jobs = nil, nil
	for _, q := range m.queues {
		own := *q
		own.pushes, own.groups = slices.Clone(q.pushes), nil
		c.queues = append(c.queues, &own)
	}
	for _, j := range m.jobs {
		own := *j
		own.queue = c.queue(j.queue.name)
		c.jobs = append(c.jobs, &own)
	}
	c.relimited = nil
	return &c
}

// tryPushes answers for the first push that is refused. Two of them with the same key both need room, and so does
// one that may replace a job.
func (m *model) tryPushes(pushes []command.Command) command.Result {
	for i, push := range pushes {
		q := m.open(push.Queue)
		if q == nil {
			return command.Result{Code: command.UnknownQueue, Next: uint64(i + 1)}
		}
		options, _ := command.DecodeOptions(push.Options)
		if modelEach(&push, *options, push.Jobs()) == nil {
			return command.Result{Code: command.Failure, Next: uint64(i + 1)}
		}
		if options.OnDuplicate != command.KeepFirst && push.Op == command.Push {
			options.UniqueKey = ""
			push.Options = options.Encode()
		}

		jobs, keys := len(m.jobs), len(q.pushes)
		r := m.push(&push, observed{job: command.JobID{Seq: m.last + 1}})
		if r.Code != command.Accepted {
			r.Next = uint64(i + 1)
			return r
		}
		for _, j := range m.jobs[jobs:] {
			j.hasKey = false
		}
		if len(q.pushes) > keys {
			q.pushes[keys].key = ""
		}
	}
	return command.Result{Code: command.Accepted}
}

// suspend is a Sleep or a WaitFor. If there is nothing to wait for, or no room for the step, it is a mere postponement.
func (m *model) suspend(j *modelJob, c *command.Command) {
	step := stepOf(c)
	step.attempt, step.started = j.attempts, m.now
	step.lasts = int64(min(max(c.Delay, 1), modelForever))

	m.postpone(j, &command.Command{})
	old := j.steps.like(step)
	if j.place != isReady || (old != nil && old.ended != 0) || !step.hasValidName() || !j.steps.with(step).fit() {
		return
	}
	j.steps, j.awaits = j.steps.with(step), step
	j.place, j.due = isDelayed, m.now+step.lasts
	j.keepsPlace = j.ordered()
}

// rise goes to the last level. Level 3 does not know who has had a key last, so its newest failed job counts as that.
func (m *model) rise() {
	for _, j := range m.jobs {
		if m.level == 3 && j.place == isFailed {
			j.lastWithKey = m.receiver(j.queue, &command.Command{Key: j.options.UniqueKey}) == j
		}
	}
	m.level = command.MaxLevel()
}

// receiver returns the job that a signal is for, or nil.
func (m *model) receiver(q *modelQueue, c *command.Command) *modelJob {
	hadID := func(j *modelJob) bool { return j.id == c.Job }
	for _, j := range m.jobs {
		byKey := c.Key != "" && j.options.UniqueKey == c.Key && j.hasKey && j.place < isFailed
		byID := c.Key == "" && (hadID(j) || slices.ContainsFunc(j.replaced, hadID))
		if j.queue == q && (byKey || byID) {
			return j
		}
	}

	var last *modelJob
	for _, j := range m.in(q, isFailed) {
		found := (m.level == 3 && j.failedLevel == 3) || (m.level > 3 && j.failedLevel > 2 && j.lastWithKey)
		if c.Key != "" && j.options.UniqueKey == c.Key && found && (last == nil || j.turn > last.turn) {
			last = j
		}
	}
	return last
}

func (m *model) signal(q *modelQueue, c *command.Command, o observed) command.Result {
	j, signal := m.receiver(q, c), stepOf(c)
	if j == nil || !signal.hasValidName() || len(c.Payload) == 0 {
		return command.Result{Code: command.Failure}
	}

	wait := j.steps.like(signal)
	switch {
	case wait != nil && wait.result != "":
		return command.Result{Code: command.Accepted, Duplicate: true, Job: j.id}
	case wait != nil && wait.ended != 0:
		return command.Result{Code: command.Unmet}
	case j.place == isCompleted || j.stopping && !j.recalled:
		return command.Result{Code: command.Failure}
	case c.Version != "" && o.seen.isOutdated():
		return command.Result{Code: command.Unmet, Changed: true}
	case wait != nil:
		*signal = *wait
	}

	signal.result, signal.sentBy = string(c.Payload), c.Origin
	signal.ended = m.now
	switch {
	case !j.steps.with(signal).fit():
		return command.Result{Code: command.TooLarge}
	case wait == nil, m.level > 4 && j.place == isReserved && j.offer != 0:
		j.steps = j.steps.with(signal)
	default:
		*wait = *signal
	}

	if wait == nil || j.awaits != wait {
		return command.Result{Code: command.Accepted, Job: j.id}
	}
	m.ready(j)
	return command.Result{Code: command.Accepted, Job: j.id, Count: 1}
}
