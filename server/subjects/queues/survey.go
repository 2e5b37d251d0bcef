package queues

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/queue"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/subjects"
)

var (
	longWait = &subjects.Kind{
		Name: "wait", About: about, View: "jobs?queue={}&state=ready", IsShared: true,
		One: "the long wait in queue {}", More: "long waits in more queues",
	}
	manyFail = &subjects.Kind{
		Name: api.ManyFailures, About: about, View: someFailed.View, Hides: someFailed, IsShared: true,
		One: "the run of failures in queue {}", More: "runs of failures in more queues",
	}
)

// maxPlaces bounds memory.places. At the usual pace of surveys it covers more than the longest wait.
const maxPlaces = 20_000

// memory is what a node remembers of its earlier surveys.
type memory struct {
	places []sample // of the state's counter, the oldest first
	queues map[string]*queueMemory
}

// survey finds long waits, and runs of failures.
func (s *subject) survey(_ context.Context, r subjects.Round) error {
	counter := s.Counter() // before the queues
	vitals, err := s.Vitals()
	if err != nil {
		return err
	}

	m := &s.memory
	if r.IsFirst {
		*m = memory{queues: map[string]*queueMemory{}}
	}
	if n := len(m.places); n == 0 || m.places[n-1].value < counter {
		m.places = append(m.places[max(n+1-maxPlaces, 0):], sample{r.Now, counter})
	}

	var all []subjects.Problem
	unserved := s.Unserved()
	for i := range vitals {
		v := &vitals[i]
		if v.Name == config.NoticeQueue || queue.IsBench(v.Name) {
			continue
		}
		q := cmp.Or(m.queues[v.Name], &queueMemory{})
		m.queues[v.Name] = q
		if r.IsFirst {
			q.failedTotal = v.FailedTotal
		}
		q.note(v, r.Now, r.Rules.FailuresWithin)

		if !s.IsParked(v.Name) {
			all = append(all, m.wait(v, q, r, slices.Contains(unserved, v.Name))...)
		}
		all = append(all, q.runOfFailures(v, r)...)
	}

	maps.DeleteFunc(m.queues, func(_ string, q *queueMemory) bool { return !q.seen.Equal(r.Now) })
	s.ofHistory.Set(all)
	return nil
}

// wait finds how long the first jobs of a queue have been ready. A delay, a back-off and a pause do not count.
func (m *memory) wait(v *queue.Vitals, q *queueMemory, r subjects.Round, isUnserved bool) []subjects.Problem {
	since, perhaps := r.Now, r.Now // it has waited since the first, and may have since the second
	for _, head := range v.Heads {
		notBefore := time.UnixMilli(head.NotBefore)
		if subjects.IsAhead(notBefore, r.Now) {
			notBefore = r.Began
		}

		earliest := later(notBefore, later(q.pausedAt, q.namePausedAt[head.Name]))
		latest := earliest
		if head.Place != 0 {
			at, known := m.reached(head.Place, r.Now)
			latest = later(earliest, at)
			if known {
				earliest = latest
			}
		}
		since, perhaps = earlier(since, latest), earlier(perhaps, earliest)
	}

	limit, waited := r.Rules.WaitOf(v.Name), r.Now.Sub(since)
	if limit == 0 || r.Now.Sub(perhaps) <= limit/2 {
		return nil
	}

	p := subjects.Problem{Kind: longWait, Name: v.Name, Since: since}
	if waited <= limit {
		p.Stage = subjects.Fading
	}
	if waited > limit/2 {
		p.Text = fmt.Sprintf("queue %s has %s ready, and the first has waited for %s",
			subjects.Quoted(v.Name), subjects.Counted(v.Ready, "job"), subjects.Lasting(waited))
		p.Advice = adviceOnWait(v, isUnserved)
	}
	return []subjects.Problem{p}
}

// adviceOnWait says why no job of a queue may start, so that nobody looks for a fault of the workers.
func adviceOnWait(v *queue.Vitals, isUnserved bool) string {
	if isUnserved {
		return "no worker takes them: " + adviceOnUnserved(v.Name)
	}

	cause := fmt.Sprintf("they wait for the limit %s", v.WaitsFor)
	switch v.WaitsFor {
	case "", queue.ForPause:
		return `look for slow jobs, or add processes: "pogod php status" shows those of a [[worker]], and ` +
			`"pogod queue workers" the remote ones`
	case queue.ForHold:
		cause = "a job has put the queue on hold"
	case queue.ForGroupHold:
		cause = "their groups are on hold"
	}
	return cause + `, so more processes do not help: "pogod queue show ` + v.Name + `" shows its limits and holds`
}

func (q *queueMemory) runOfFailures(v *queue.Vitals, r subjects.Round) []subjects.Problem {
	limit := uint64(r.Rules.Failures)
	if limit == 0 || v.Paused || v.FailedTotal == 0 {
		return nil
	}
	var n uint64
	for _, s := range q.failures {
		n += s.value
	}

	p := subjects.Problem{Kind: manyFail, Name: v.Name}
	if n < limit {
		p.Stage = subjects.Fading
	}
	switch {
	case 2*n >= limit:
		p.Since, p.Advice = q.failures[0].at, retryAdvice(v.Name)
		p.Text = fmt.Sprintf("in queue %s, %s failed within %s",
			subjects.Quoted(v.Name), subjects.Counted(n, "job"), subjects.Lasting(r.Rules.FailuresWithin))
	case r.Now.Sub(r.Began) >= r.Rules.FailuresWithin: // before, it is too early to know
		return nil
	}
	return []subjects.Problem{p}
}

// sample is the value of a rising number at a time.
type sample struct {
	at    time.Time
	value uint64
}

type queueMemory struct {
	seen        time.Time
	pausedAt    time.Time // the last check at which it was paused
	failedTotal uint64
	failures    []sample // how many each check has found, the oldest first

	namePausedAt map[string]time.Time // like pausedAt, by name; forgotten when no job is ready
}

func (q *queueMemory) note(v *queue.Vitals, now time.Time, within time.Duration) {
	switch {
	case v.Paused:
		q.pausedAt, q.failures = now, nil
	case v.FailedTotal > q.failedTotal:
		q.failures = append(q.failures, sample{now, v.FailedTotal - q.failedTotal})
	}
	q.seen, q.failedTotal = now, v.FailedTotal

	if v.Ready == 0 || q.namePausedAt == nil {
		q.namePausedAt = map[string]time.Time{}
	}
	for _, name := range v.PausedNames {
		q.namePausedAt[name] = now
	}

	for len(q.failures) > 0 && now.Sub(q.failures[0].at) >= within {
		q.failures = q.failures[1:]
	}
}

// reached returns the first check at which the state's counter had reached a place. known is false if that is the
// oldest check: it may have been long before.
func (m *memory) reached(place uint64, now time.Time) (at time.Time, known bool) {
	i, _ := slices.BinarySearchFunc(m.places, place, func(s sample, p uint64) int { return cmp.Compare(s.value, p) })
	if i == len(m.places) {
		return now, true
	}
	return m.places[i].at, i > 0
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
