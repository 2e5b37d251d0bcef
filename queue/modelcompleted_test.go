package queue_test

import (
	"math"
	"slices"

	"pogod/internal/command"

	"pgregory.net/rapid"
)

// The model of completed jobs. It counts names and bytes anew for each decision.

func (l modelLimits) byAge() bool { return l.completed > 0 && l.completedBytes > 0 }

func (j *modelJob) completedBytes() uint64 {
	o := j.options
	n := 256 + len(j.payload+j.output+j.reason+j.progress+j.result+j.origin+o.UniqueKey+o.IdempotencyKey+o.Group)
	for _, a := range j.history {
		n += 64 + len(a.reason+a.output)
	}
	for _, tag := range o.Tags {
		n += 64 + 2*len(tag)
	}
	for _, s := range j.steps {
		n += s.familyBytes
	}
	return uint64(n + 2*len(o.Name) + 64*len(j.steps) + j.steps.bytes() + j.trailWeight())
}

// retire leaves it to a Tick to delete a job with steps or a trail if the entry has no room left.
func (m *model) retire(j *modelJob) {
	q, l := j.queue, j.queue.limits
	j.endedAt = m.now
	j.forgetReport()
	if (l.completed == 0 || l.byAge() && j.completedBytes() > l.completedBytes) && m.mayErase(j) {
		m.rationed.room -= m.erasing(j)
		m.dropCompleted(j)
		return
	}
	m.turn++
	j.place, j.turn, j.stopping = isCompleted, m.turn, false
	j.recalled = false
	for _, f := range j.families() {
		if m.level > 5 && f.count("completed") < len(f.children) {
			f.visitAll()
		}
	}
	if len(m.uncounted(q)) == 1 {
		m.countCompleted(j)
	}

	if m.mayErase(m.nextToDrop(q)) {
		few := &ration{jobs: 1, room: m.rationed.room}
		if l.byAge() {
			few.jobs = 16
		}
		m.applyCaps(q, few)
		m.rationed.room = few.room
	}
}

// completed has the oldest first.
func (m *model) completed(q *modelQueue) []*modelJob {
	all := m.in(q, isCompleted)
	slices.Reverse(all)
	return all
}

func isCounted(j *modelJob) bool { return j.counted }

func (m *model) uncounted(q *modelQueue) []*modelJob {
	if !q.limits.byAge() {
		return nil
	}
	return slices.DeleteFunc(m.completed(q), isCounted)
}

func (m *model) countCompleted(j *modelJob) {
	if q := j.queue; !slices.ContainsFunc(m.completed(q), isCounted) || j.endedAt < q.oldestAt {
		q.oldestAt = j.endedAt
	}
	j.counted = true
}

func (m *model) dropCompleted(j *modelJob) {
	if m.level > 4 {
		j.queue.droppedUntil = max(j.queue.droppedUntil, j.endedAt)
	}
	m.drop(j)
}

func (m *model) nextToDrop(q *modelQueue) *modelJob {
	j := m.nextByName(q)
	if m.level > 6 && j.result != "" && j.child == nil && m.now < j.endedAt+10*60_000 {
		return m.completed(q)[0]
	}

	var jobs, bytes uint64
	for _, other := range m.completed(q) {
		if other.options.Name == j.options.Name {
			jobs++
			bytes += other.completedBytes()
		}
	}

	isFlood := 2*jobs > q.limits.completed || 2*bytes > q.limits.completedBytes
	isFresh := func(j *modelJob) bool { return j.result != "" && j.child == nil && m.now < j.endedAt+5*60_000 }
	if m.level > 5 && isFresh(j) && !isFlood && !isFresh(m.completed(q)[0]) {
		return m.completed(q)[0]
	}
	return j
}

func (m *model) nextByName(q *modelQueue) *modelJob {
	all := m.completed(q)
	if !q.limits.byAge() || len(m.uncounted(q)) > 0 {
		return all[0]
	}
	most, bytes, total := map[string]int{}, map[string]int{}, uint64(0)
	for _, j := range all {
		most[j.options.Name]++
		bytes[j.options.Name] += int(j.completedBytes())
		total += j.completedBytes()
	}
	large := slices.MaxFunc(all, func(a, b *modelJob) int { return bytes[a.options.Name] - bytes[b.options.Name] })
	name, limit := large.options.Name, q.limits.completedBytes
	if total > limit && most[name] > 1 && bytes[name] > int(limit/8) {
		return large
	}
	return slices.MaxFunc(all, func(a, b *modelJob) int { return most[a.options.Name] - most[b.options.Name] })
}

func (m *model) keepsTooMuch(q *modelQueue) bool {
	var jobs, bytes uint64
	for _, j := range m.completed(q) {
		jobs++
		bytes += j.completedBytes()
	}
	return jobs > q.limits.completed || q.limits.byAge() && bytes > q.limits.completedBytes
}

func (m *model) applyCaps(q *modelQueue, r *ration) {
	for _, j := range m.uncounted(q) {
		if r.take(j) {
			r.room -= 4096
			m.countCompleted(j)
		}
	}
	for m.keepsTooMuch(q) && r.take(m.nextToDrop(q)) {
		if q.limits.byAge() {
			r.room -= 4096
		}
		m.dropCompleted(m.nextToDrop(q))
	}
}

// agedAt is the first full second or minute at which a job is too old.
func (l modelLimits) agedAt(endedAt int64) int64 {
	step := 60_000.0
	if l.retainCompleted < 60_000 {
		step = 1000
	}
	return int64(math.Ceil(float64(endedAt+l.retainCompleted)/step) * step)
}

func (m *model) ageingDue(q *modelQueue) int64 {
	if !q.limits.byAge() || q.limits.retainCompleted == 0 || !slices.ContainsFunc(m.completed(q), isCounted) {
		return math.MaxInt64
	}
	return q.limits.agedAt(q.oldestAt)
}

func (m *model) trimCompleted(q *modelQueue, r *ration) {
	if m.ageingDue(q) <= m.now {
		for _, j := range m.completed(q) {
			q.oldestAt = j.endedAt
			if q.limits.agedAt(j.endedAt) > m.now || !r.take(j) {
				break
			}
			m.dropCompleted(j)
		}
	}
	m.applyCaps(q, r)
}

// withRetention sometimes lets a queue keep its completed jobs by age.
func (p *pair) withRetention(t *rapid.T, l modelLimits) modelLimits {
	if p.m.Level > 4 {
		l.completedBytes = oneOf[uint64](drawer(t), 0, 340, 1100, 6000)
		l.retainCompleted = oneOf[int64](drawer(t), 0, 50, 70_000, 3*modelDay)
	}
	return l
}

// completeSome runs jobs of several names to their end, which few random steps come to.
func (p *pair) completeSome(t *rapid.T) {
	name, session := p.name(t), p.all[len(p.all)-1]
	for range 3 {
		o := command.Options{Name: oneOf(drawer(t), "", "m", "n", "n")}
		p.apply(&command.Command{Op: command.Push, Queue: name, Options: o.Encode()})
	}
	before := len(p.handed)
	p.apply(&command.Command{Op: command.Reserve, Queue: name, Session: session, Count: 3})
	for _, d := range p.handed[before:] {
		var result []byte
		if p.m.Level > 5 {
			result = someResult(drawer(t))
		}
		p.apply(&command.Command{Op: command.Ack, Queue: name, Job: d.Job, Lease: d.Lease, Result: result})
	}
}
