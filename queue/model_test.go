package queue_test

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"pogod/internal/command"
)

// This file is the queue as the contract tells it, in plain lists, without a thought
// for speed. It uses nothing of package queue: only so can the two disagree.

type modelLimits struct {
	messages, bytes, payload, attempts uint64
	crashes                            uint64
	failed, completed, keys            uint64 // that are kept
	completedBytes                     uint64
	retainCompleted                    int64 // milliseconds
	failedTo                           string
	retain                             int64   // milliseconds
	timeout                            int64   // milliseconds
	backoff                            []int64 // milliseconds
	caps                               modelCaps
}

type modelDefinitions struct {
	defaults modelLimits
	auto     bool
	queues   map[string]modelLimits
}

type modelPlace int

const (
	isReady modelPlace = iota
	isDelayed
	isReserved
	isFailed
	isCompleted
)

type modelJob struct {
	id, first               command.JobID // first: of its chain of retries
	queue                   *modelQueue
	payload                 string
	replacements            int // of its payload
	attempts, interruptions uint64
	crashes                 uint64 // of its PHP process
	reason, output          string
	origin                  string // encoded
	place                   modelPlace
	turn                    int   // grows with each job that becomes ready or fails
	due                     int64 // delayed
	delayEnded              int64
	lease, session          uint64
	worker                  string
	reservedAt, deadline    int64
	endedAt                 int64
	options                 command.Options
	history                 []modelAttempt
	failedTo                string // where its notice goes
	needsNotice             bool
	stopping, notice        bool
	recalled                bool   // stopping: it will fail
	hasKey                  bool   // its unique key
	lastWithKey             bool   // no later job has had that key
	failedLevel             uint64 // the feature level at which it failed
	retriedLevel            uint64 // and at which a retry replaced it
	keepsPlace              bool   // delayed: its turn stays
	isIndexed               bool   // failed: the index of Laravel's jobs has seen it
	isSpared                bool   // failed: the limits have passed it over
	counted                 bool   // completed: its name and its bytes count

	replaced  []*modelJob // all that retries have replaced with it, from level 3 on
	corrected bool        // its successor got another payload

	offer  uint64 // reserved: the lease that its remote worker has accepted
	spared int64  // likewise: what outages have added to its deadline

	turnBefore  int       // offered: that of its group
	lapsed      uint64    // the remote lease that has run out, until another attempt ends
	replacement *modelJob // stopping: it waits for this job's end
	predecessor *modelJob // whose key it has taken, until it is ready

	progress, result string
	reported         modelReport // reserved

	steps  modelSteps
	awaits *modelStep // delayed: its sleep or its wait
	child  *modelChild
}

func (j *modelJob) spent() uint64 { return j.attempts - j.interruptions }

// modelCounters is in the order of the contract: enqueued, reserved_total, acked,
// released, failed_total, dropped_full, dropped_payload_too_large, dropped_shutdown,
// backend_errors, deleted, purged, retried, trimmed, expired, duplicates, postponed.
type modelCounters [16]uint64

const (
	enqueued = iota
	reservedTotal
	acked
	released
	failedTotal
	droppedFull
	droppedTooLarge
	droppedShutdown
	backendErrors
	deleted
	purged
	retried
	trimmed
	expired
	duplicates
	postponed
)

type modelQueue struct {
	number         uint64
	name           string
	limits         modelLimits
	declared, auto bool
	paused         bool
	counters       modelCounters
	pushes         []modelPush // that had an idempotency key
	modelThrottle
	modelPauses
	modelReplacing

	checkIdle int64  // when somebody looks whether it is needed
	idle      bool   // it was empty at the last look
	seen      uint64 // jobs that it had been given

	oldestAt     int64 // when the oldest completed job ended, as of the last look
	droppedUntil int64
}

type model struct {
	level    uint64
	made     uint64 // queues, ever
	room     int    // bytes of jobs that an entry may move
	now      int64
	last     uint64 // the greatest id or lease that was seen
	turn     int
	defs     modelDefinitions
	queues   []*modelQueue // in the order they were made
	jobs     []*modelJob
	live     map[uint64]bool
	marks    map[uint64]int // what turn it was when the machine said that step
	notices  []*modelJob    // that the command has failed, and that another queue hears of
	cutShort bool           // the last Tick moved all that it may, and did not come to every queue

	rationed  *ration       // that of the current command
	jumped    int64         // the sum of the jumps of time
	relimited []*modelQueue // those whose limits of groups the command has changed

	outboxes modelOutboxes

	families []*modelFamily // the oldest first
	toWake   []*modelFamily // those whose last child the command has ended
}

// observed is what only the machine can choose: ids and leases. The model demands
// that they are new.
type observed struct {
	job    command.JobID
	leases []uint64
	first  uint64 // number of the first job that RetryAll makes, whose ids it does not tell
	last   uint64 // the counter after the command: notices have the last numbers
	next   uint64 // where to go on
	to     uint64 // and how far

	seen *modelSight // how the command's sender has seen its job

	override modelOverride // what the payload of a SetLimits says

	successor func(*modelJob) uint64 // the number that a Tick has given to the retry of a child
}

// ration is what one command may move: 1,000 jobs, and one behind which the bytes of all
// reach the entry's room.
type ration struct{ jobs, room, moved int }

// ration begins that of a command.
func (m *model) ration() *ration {
	m.rationed = &ration{1000, m.room, 0}
	return m.rationed
}

func (r *ration) spent() bool { return r.moved == r.jobs || r.moved > 0 && r.room <= 0 }

func (r *ration) take(j *modelJob) bool {
	if r.spent() {
		return false
	}
	r.moved++
	r.room -= j.weight()
	return true
}

func newModel() *model { return &model{live: map[uint64]bool{}, marks: map[uint64]int{}} }

func (m *model) queue(name string) *modelQueue {
	for _, q := range m.queues {
		if q.name == name {
			return q
		}
	}
	return nil
}

func (m *model) add(name string) *modelQueue {
	m.made++
	q := &modelQueue{name: name, number: m.made}
	m.queues = append(m.queues, q)
	return q
}

// in lists the jobs of a queue (nil: of all) in one place, in the order that the
// contract gives them.
func (m *model) in(q *modelQueue, place modelPlace) (jobs []*modelJob) {
	for _, j := range m.jobs {
		if j.place == place && (q == nil || j.queue == q) {
			jobs = append(jobs, j)
		}
	}
	slices.SortFunc(jobs, func(a, b *modelJob) int {
		switch place {
		case isDelayed:
			return cmp.Or(cmp.Compare(a.due, b.due), cmp.Compare(a.id.Seq, b.id.Seq))
		case isReserved:
			return cmp.Compare(a.lease, b.lease)
		case isFailed, isCompleted:
			return cmp.Compare(b.turn, a.turn) // newest first
		}
		return cmp.Or(cmp.Compare(b.priority(), a.priority()), cmp.Compare(a.turn, b.turn))
	})
	return jobs
}

func (m *model) apply(c *command.Command, o observed) command.Result {
	m.ration()
	defer m.fileChanged()
	defer m.pushNotices(o)
	defer m.wakeParents()
	if c.Outbox != "" {
		return m.outboxes.apply(m, c, o)
	}
	switch c.Op {
	case command.Push, command.PushMany:
		return m.push(c, o)
	case command.Reserve:
		return m.reserve(c, o)
	case command.AcceptAhead:
		return m.acceptAhead(c, o)
	case command.Tick:
		return m.tick(c, o)
	case command.Count:
		return m.count(c)
	}
	q := m.queue(c.Queue)
	if q == nil {
		return command.Result{Code: command.UnknownQueue}
	}
	if c.Op != command.Signal && c.Version != "" && slices.Contains(m.jobs, o.seen.job) && o.seen.isOutdated() {
		return command.Result{Code: command.Unmet, Changed: true}
	}
	switch c.Op {
	case command.RetryFailed:
		return m.retry(q, c, o)
	case command.Rerun, command.Correct:
		return m.runAgain(q, c, o)
	case command.Report:
		return m.report(q, c)
	case command.Accept:
		return m.accept(q, c, o)
	case command.KeepStep:
		return m.keepStep(q, c, o)
	case command.PushChildren:
		return m.pushChildren(q, c, o)
	case command.Signal:
		return m.signal(q, c, o)
	case command.ForgetFailed:
		if j := m.failed(q, c.Job); j != nil {
			m.rationed.take(j)
			m.discard(j)
			return command.Result{Code: command.Accepted, Count: 1}
		}
		return command.Result{Code: command.Accepted}
	case command.PurgeFailed:
		return m.purge(q)
	case command.Pause, command.Resume:
		if c.Text != "" {
			return m.pauseName(q, c)
		}
		m.pause(q, c)
		return command.Result{Code: command.Accepted}
	case command.SetLimits:
		m.setLimits(q, o.override, c.Delay)
		return command.Result{Code: command.Accepted}
	case command.Clear:
		return m.clear(q, c, o)
	case command.Delete:
		return m.deleteJob(q, c)
	case command.DeleteMany:
		return m.deleteMany(q, c, o)
	case command.PromoteMany, command.RetryMany:
		return m.moveListed(q, c, o)
	case command.RetryAll:
		return m.retryAll(q, c, o)
	case command.RemoveQueue:
		switch jobs, _ := m.load(q); {
		case q.declared && !q.auto:
			return command.Result{Code: command.Failure}
		case jobs > 0 || len(m.in(q, isFailed)) > 0:
			return command.Result{Code: command.Failure, Count: jobs + uint64(len(m.in(q, isFailed)))}
		}
		m.remove(q)
		return command.Result{Code: command.Accepted}
	}
	if j := m.holding(q, c); j != nil && m.isOffered(j) {
		return m.settleOffer(j, c)
	}
	if j := m.holding(q, c); j != nil && (c.Op != command.Touch || !j.stopping) {
		if c.Op == command.Ack && j.worker == "remote/"+c.Worker {
			return m.ackAndAccept(j, c, o)
		}
		m.settle(j, c)
		return command.Result{Code: command.Accepted}
	}
	return m.ackLate(q, c)
}

func (m *model) load(q *modelQueue) (jobs, bytes uint64) {
	for _, j := range m.jobs {
		if j.queue == q && j.place < isFailed {
			jobs++
			bytes += uint64(len(j.payload) + j.steps.bytes())
		}
	}
	return jobs, bytes
}

func (m *model) isFull(q *modelQueue, payloads ...string) bool {
	jobs, bytes := m.load(q)
	return q.limits.messages > 0 && jobs+uint64(len(payloads)) > q.limits.messages ||
		q.limits.bytes > 0 && bytes+uint64(len(strings.Join(payloads, ""))) > q.limits.bytes
}

// takesPushes: a queue that is declared does; with auto_create each valid name does.
func (m *model) takesPushes(name string, valid bool) bool {
	q := m.queue(name)
	return q != nil && q.declared || m.defs.auto && valid
}

// modelValidName knows the few names that the tests use.
func modelValidName(name string) bool { return name != "" && name != "a b" && name != "a/b" }

// number takes an id or lease that the machine chose; a used one becomes another, so
// that the results differ.
func (m *model) number(n uint64) uint64 {
	if n <= m.last {
		n = math.MaxUint64
	} else {
		m.last = n
	}
	return n
}

func (m *model) enter(q *modelQueue, payload string, o observed) *modelJob {
	j := &modelJob{id: command.JobID{Millis: m.now, Seq: m.number(o.job.Seq)}, queue: q, payload: payload}
	m.jobs = append(m.jobs, j)
	q.counters[enqueued]++
	m.ready(j)
	return j
}

// ready puts a job behind those that wait, unless it has kept its place. That ends its sleep or its wait.
func (m *model) ready(j *modelJob) {
	if j.awaits != nil {
		j.awaits.end(m.now)
		j.awaits = nil
	}
	if j.place == isDelayed && m.level > 2 {
		j.delayEnded = min(j.due, m.now)
	}
	if j.keepsPlace {
		j.place, j.keepsPlace = isReady, false
		m.divert(j)
		return
	}
	m.turn++
	j.place, j.turn = isReady, m.turn
	m.divert(j)
	m.joins(j)
}

func (m *model) reserve(c *command.Command, o observed) command.Result {
	q := m.queue(c.Queue)
	if q == nil || !m.live[c.Session] {
		return command.Result{Code: command.Accepted}
	}
	r := m.ration()
	n := 0
	for uint64(n) < c.Count {
		j := m.next(q)
		if j == nil || !r.take(j) {
			break
		}
		if j.expiry() <= m.now {
			m.expire(j)
			continue
		}
		if j.isPaused() {
			j.enterPause()
			continue
		}
		if m.withholds(j) {
			j.place, j.due, j.keepsPlace = isDelayed, m.now+1000, true
			m.fileChanged()
			continue
		}
		if n < len(o.leases) {
			j.lease = m.number(o.leases[n])
		}
		n++
		j.place, j.session, j.worker = isReserved, c.Session, c.Worker
		j.reservedAt, j.deadline = m.now, m.now+j.limits().timeout+5000
		j.offer, j.spared = 0, 0
		j.attempts++
		q.counters[reservedTotal]++
		m.served(j)
	}
	return command.Result{Code: command.Accepted, Count: uint64(n)}
}

func (m *model) failed(q *modelQueue, id command.JobID) *modelJob {
	for _, j := range m.in(q, isFailed) {
		if j.id == id {
			return j
		}
	}
	return nil
}

func (m *model) retry(q *modelQueue, c *command.Command, o observed) command.Result {
	old := m.failed(q, c.Job)
	if old == nil {
		return command.Result{Code: command.Failure}
	}
	if other := m.rival(old); other != nil {
		return command.Result{Code: command.Failure, Duplicate: true, Job: other.id}
	}
	if m.refusesRetry(old, c) {
		return command.Result{Code: command.Full}
	}
	return command.Result{Code: command.Accepted, Job: m.fresh(old, c, o).id}
}

func (m *model) fresh(old *modelJob, retry *command.Command, o observed) *modelJob {
	m.unlist(old)
	if old.place == isFailed {
		old.queue.counters[retried]++
	}
	j := m.enter(old.queue, old.payload, o)
	j.first, j.notice, j.origin = old.first, old.notice, old.origin
	j.steps = m.renewed(old.stepsAfter(retry), old, j)
	m.passOnFamilies(j, old)
	if m.level > 2 {
		j.replaced, old.retriedLevel = append(old.replaced, old), m.level
	}
	m.give(j, old.options)
	m.divert(j)
	m.joins(j)
	return j
}

func (m *model) purge(q *modelQueue) command.Result {
	jobs := m.in(q, isFailed)
	r := m.ration()
	for _, j := range slices.Backward(jobs) { // the oldest first
		if !r.take(j) {
			break
		}
		m.discard(j)
	}
	return command.Result{Code: command.Accepted, Count: uint64(r.moved), More: r.moved < len(jobs)}
}

func (m *model) define(d modelDefinitions) {
	m.defs = d
	for _, name := range sortedNames(d.queues) {
		if m.queue(name) == nil {
			m.add(name)
		}
	}
	for _, q := range m.queues {
		limits, named := d.queues[q.name]
		switch {
		case named:
			m.relimit(q, func() { q.limits, q.declared, q.auto = limits, true, false })
		case q.auto && d.auto:
			m.relimit(q, func() { q.limits, q.declared = d.defaults, true })
		default:
			q.declared = false
		}
	}
	m.ration()
	m.fileChanged()
}

func sortedNames(queues map[string]modelLimits) (names []string) {
	for name := range queues {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

func (m *model) count(c *command.Command) command.Result {
	q := m.queue(c.Queue)
	if q == nil {
		return command.Result{Code: command.UnknownQueue}
	}
	q.counters[droppedTooLarge] += c.TooLarge
	q.counters[droppedShutdown] += c.Shutdown
	q.counters[backendErrors] += c.Backend
	return command.Result{Code: command.Accepted}
}
