package migrate

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"pogod/internal/tagged"
)

// What the commands of the first format do to jobs on their way. Each step of the counter counts.

const (
	opOpenSession = 1
	opEndSession  = 2
	opDefine      = 3
	opTick        = 4
	opReserve     = 5
	opSetTime     = 7
	opPush        = 16
	opAck         = 17
	opRelease     = 18
	opFail        = 19
	opRetry       = 20
	opForget      = 21
	opPurge       = 22
	opCount       = 23
	opPause       = 24
	opResume      = 25
	opClear       = 26
	opDelete      = 27
	opRetryAll    = 28
)

// The causes of a release that have a rule of their own.
const (
	asked       = 0
	timedOut    = 3
	interrupted = 4
	unstarted   = 5
	crashed     = 6
)

const (
	maxRecords = 1000    // that one command moves
	maxTouched = 8 << 20 // bytes that one command of an operator reads
	grace      = 5 * time.Second
)

func (s *state) apply(c *operation) {
	switch c.op {
	case opOpenSession:
		if old := s.sessions[c.node]; old == nil || c.number > old.number {
			s.sessions[c.node] = &session{node: c.node, number: c.number, id: s.next()}
			s.freeOrphans()
		} else if c.number == old.number && old.id != 0 {
			s.freeOrphans()
		}
	case opEndSession:
		if n := s.live(c.session); n != nil {
			n.id = 0
			s.freeOrphans()
		}

	case opSetTime:
		for _, j := range s.reserved {
			j.reservedAt += c.time - s.now
			j.deadline += c.time - s.now
		}
		s.now = c.time
	case opDefine:
		// The second release, tried on this data, may have added its own before it stopped at the first batch.
		trial := &state{byName: map[string]*queue{}}
		if trial.define(c.definitions); trial.err == nil {
			s.define(c.definitions)
		}
	case opTick:
		s.tick()

	case opPush:
		s.push(c)
	case opReserve:
		s.reserve(c)
	case opAck, opRelease, opFail:
		s.settle(c)
	default:
		s.operate(c)
	}
}

func (s *state) define(encoded []byte) {
	var defaults, list []byte
	s.autoCreate = false
	s.check(tagged.Fields{1: &defaults, 2: &s.autoCreate, 3: &list}.Decode(encoded))
	s.defaults = s.definition(defaults)

	declared := map[string]definition{}
	s.check(tagged.Each(list, func(item []byte) error { // sorted by name
		var name string
		var def []byte
		err := tagged.Fields{1: &name, 2: &def}.Decode(item)
		if declared[name] = s.definition(def); s.byName[name] == nil {
			s.add(&queue{name: name})
		}
		return err
	}))

	for _, q := range s.queues {
		switch def, ok := declared[q.name]; {
		case ok:
			q.def, q.declared, q.auto = def, true, false
		case q.auto && s.autoCreate:
			q.def, q.declared = s.defaults, true
		default:
			q.declared = false
		}
	}
}

func validName(name string) bool {
	unfit := func(r rune) bool { return r == '/' || unicode.IsSpace(r) || unicode.IsControl(r) }
	return name != "" && len(name) <= 128 && utf8.ValidString(name) && !strings.ContainsFunc(name, unfit)
}

func (s *state) push(c *operation) {
	q := s.byName[c.queue]
	if q == nil || !q.declared {
		if !s.autoCreate || !validName(c.queue) {
			return
		}
		if q == nil {
			q = s.add(&queue{name: c.queue})
		}
		q.def, q.auto, q.declared = s.defaults, true, true
	}

	switch j := (&job{payload: c.payload}); {
	case q.def.maxPayload > 0 && j.size() > q.def.maxPayload:
		q.droppedTooLarge++
	case q.full(j):
		q.droppedFull++
	default:
		s.enter(q, j, c.delay)
	}
}

func (q *queue) full(with *job) bool {
	return q.def.maxMessages > 0 && q.ready+q.delayed+q.reserved >= q.def.maxMessages ||
		q.def.maxBytes > 0 && q.bytes+with.size() > q.def.maxBytes
}

func (s *state) enter(q *queue, j *job, delay uint64) {
	j.jobID = jobID{s.now, s.next()}
	q.enqueued++
	q.bytes += j.size()
	if delay > 0 {
		s.putDelayed(q, j, delay)
	} else {
		s.putReady(q, j, j.seq)
	}
}

func (s *state) putReady(q *queue, j *job, order uint64) {
	line := readyJobs
	if j.suspect {
		line = suspectJobs
	}
	q.ready++
	s.put(q, line, readyKey(order, j.seq), j.fields().Append(nil))
}

func (s *state) putDelayed(q *queue, j *job, delay uint64) {
	q.delayed++
	s.put(q, delayedJobs, pairKey(uint64(s.now)+min(delay, math.MaxInt64/2), j.seq), j.fields().Append(nil))
}

func (s *state) reserve(c *operation) {
	name, suspects := strings.CutSuffix(c.queue, "/suspects")
	q, line := s.byName[name], readyJobs
	if q == nil || q.paused || s.live(c.session) == nil {
		return
	}
	if suspects {
		line = suspectJobs
	}

	for _, j := range s.front(q, line, int(min(c.count, maxRecords)), anyJob) {
		j.attempts++
		j.reservation = reservation{
			lease: s.next(), session: c.session, worker: c.worker, queue: q.id, order: placeOf(j.key),
			reservedAt: s.now, deadline: s.now + (q.def.timeout + grace).Milliseconds(),
		}
		s.reserved[j.seq] = j
		s.delete(q, line, j.key)
		q.ready--
		q.reserved++
		q.deliveries++
	}
}

// running returns a reserved job of a queue, or nil.
func (s *state) running(q *queue, id jobID) *job {
	if j := s.reserved[id.seq]; q != nil && j != nil && j.queue == q.id && j.jobID == id {
		return j
	}
	return nil
}

func (s *state) settle(c *operation) {
	j := s.running(s.byName[c.queue], c.job)
	if j == nil || j.lease != c.lease || s.live(j.session) == nil {
		return
	}
	if c.cause != unstarted {
		j.output = c.output
	}

	switch c.op {
	case opAck:
		q := s.unreserve(j)
		q.bytes -= j.size()
		q.acked++
	case opFail:
		s.fail(s.unreserve(j), j, c.reason)
	default:
		s.release(j, c.cause, c.delay, c.reason)
	}
}

// unreserve returns the job's queue.
func (s *state) unreserve(j *job) *queue {
	q := s.queues[j.queue-1]
	q.reserved--
	delete(s.reserved, j.seq)
	j.reservation = reservation{}
	return q
}

func (s *state) fail(q *queue, j *job, reason string) {
	q.bytes -= j.size()
	q.failed++
	q.failedTotal++
	j.reason, j.failedAt, j.suspect = reason, s.now, false

	order := s.next()
	s.put(q, failedJobs, pairKey(order, j.seq), j.fields().Append(nil))
	s.put(q, failedIDs, seqKey(j.seq), seqKey(order))
}

func (s *state) release(j *job, cause, delay uint64, reason string) {
	order := j.order
	q := s.unreserve(j)
	j.reason = cmp.Or(reason, j.reason)
	if cause == unstarted {
		j.attempts--
		s.putReady(q, j, order)
		return
	}

	q.released++
	switch {
	case cause == interrupted, cause == crashed && !j.suspect:
		j.interruptions++
		j.suspect = j.suspect || cause == crashed
		s.putReady(q, j, order)
	case cause == crashed:
		s.chargeCrash(q, j, reason)
	default:
		s.chargeAttempt(q, j, cause, delay, reason)
	}
}

func (s *state) chargeCrash(q *queue, j *job, reason string) {
	j.interruptions++
	j.crashes++
	if most := q.def.maxCrashes; most > 0 && j.crashes >= most {
		s.fail(q, j, fmt.Sprintf("%s (crash %d in quarantine, max_crashes = %d)",
			cmp.Or(reason, "PHP host ended"), j.crashes, most))
		return
	}
	s.putReady(q, j, s.next())
}

func (s *state) chargeAttempt(q *queue, j *job, cause, delay uint64, reason string) {
	j.suspect = false
	if most := q.def.maxAttempts; most > 0 && j.spent() >= most {
		if cause == asked || reason == "" {
			reason = "max attempts exceeded"
		}
		s.fail(q, j, reason)
		return
	}

	if cause != asked {
		delay = 0
		if nth := min(j.spent(), uint64(len(q.def.backoff))); nth > 0 {
			delay = uint64(q.def.backoff[nth-1].Milliseconds())
		}
	}
	if delay > 0 {
		s.putDelayed(q, j, delay)
	} else {
		s.putReady(q, j, s.next())
	}
}

func bySeq(a, b *job) int      { return cmp.Compare(a.seq, b.seq) }
func byDeadline(a, b *job) int { return cmp.Or(cmp.Compare(a.deadline, b.deadline), bySeq(a, b)) }

// reservedThat returns the first reserved jobs that are wanted.
func (s *state) reservedThat(wanted func(j *job) bool, order func(a, b *job) int, most int) []*job {
	jobs := slices.DeleteFunc(slices.Collect(maps.Values(s.reserved)), func(j *job) bool { return !wanted(j) })
	slices.SortFunc(jobs, order)
	return jobs[:min(len(jobs), most)]
}

// freeOrphans releases jobs whose sessions have ended, and returns how many.
func (s *state) freeOrphans() int {
	orphans := s.reservedThat(func(j *job) bool { return s.live(j.session) == nil }, bySeq, maxRecords)
	for _, j := range orphans {
		j.output = ""
		s.release(j, interrupted, 0, "the node that ran it was lost")
	}
	return len(orphans)
}

func (s *state) tick() {
	budget := maxRecords - s.freeOrphans()
	for _, j := range s.reservedThat(func(j *job) bool { return j.deadline <= s.now }, byDeadline, budget) {
		limit := time.Duration(j.deadline-j.reservedAt)*time.Millisecond - grace
		j.output = ""
		s.release(j, timedOut, 0, "timed out after "+limit.String())
		budget--
	}

	for _, q := range s.queues {
		if q.delayed == 0 {
			continue
		}
		for _, j := range s.front(q, delayedJobs, budget, func(j *job) bool { return int64(placeOf(j.key)) <= s.now }) {
			s.delete(q, delayedJobs, j.key)
			q.delayed--
			s.putReady(q, j, s.next())
			budget--
		}
	}
}
