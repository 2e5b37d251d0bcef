package notices

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/queue"
	"pogod/server/config"
	"pogod/server/watch/outboxes"
	"pogod/server/web/traffic"
)

// sight is the state of the cluster at one check.
type sight struct {
	now       time.Time
	counter   uint64 // the state's, read before the queues
	queues    []queue.Vitals
	parked    func(queue string) bool
	schedules []cron.Status
	tasks     []scheduled.Status // those with trouble

	remoteJobs   []queue.Delivery
	differences  []Difference
	certificates []Certificate
	oldBackup    *OldBackup
	pages        traffic.RecentPages
	outboxes     []outboxes.Outbox
	daemons      map[string][]string // as Config.FailingDaemons has them
	workers      map[string][]string // as Config.FailingWorkers has them
	slowDisks    map[string]time.Duration
}

// finding is a sign of trouble at one check.
type finding struct {
	topic
	since  time.Time
	begins bool          // it is over its limit
	lasts  bool          // it is reason enough for an open incident to stay so
	missed time.Time     // a recently missed slot; the ledger knows whether it is news
	text   func() string // nil: the node has not watched for long enough to say anything
}

// sample is the value of a rising number at a time.
type sample struct {
	at    time.Time
	value uint64
}

const (
	// maxPlaces bounds memory.places. At the usual pace of checks it covers more than the longest wait.
	maxPlaces = 20_000
	// missIsNewsFor is how old a missed slot may be and still be told of, if its schedule has gone on since.
	missIsNewsFor = 24 * time.Hour
	// leeway is how far ahead of a check a time may be for no other reason than that the check has taken a while.
	leeway = time.Minute
)

// ahead reports whether a time is from before cluster time was set back.
func ahead(t, now time.Time) bool { return t.Sub(now) > leeway }

// memory is what a node remembers of its earlier checks. The zero value has seen none.
type memory struct {
	began  time.Time
	latest time.Time
	places []sample // of the state's counter, the oldest first
	queues map[string]*queueMemory
	missed map[string]uint64 // by the id of a schedule
	remote silences
}

type queueMemory struct {
	seen        time.Time
	pausedAt    time.Time // the last check at which it was paused
	failedTotal uint64
	failures    []sample // how many each check has found, the oldest first
}

// find notes a sight, and returns its findings, the oldest first.
func (m *memory) find(s *sight, rules *config.Notices) (found []finding) {
	first := m.began.IsZero() || ahead(m.latest, s.now)
	if first {
		*m = memory{began: s.now, queues: map[string]*queueMemory{}}
	}
	m.latest = s.now
	if n := len(m.places); n == 0 || m.places[n-1].value < s.counter {
		m.places = append(m.places[max(n+1-maxPlaces, 0):], sample{s.now, s.counter})
	}

	add := func(f finding) {
		if f.begins || f.lasts || !f.missed.IsZero() {
			found = append(found, f)
		}
	}
	for i := range s.queues {
		if v := &s.queues[i]; v.Name != config.NoticeQueue && !queue.IsBench(v.Name) {
			q := m.queues[v.Name]
			if q == nil {
				q = &queueMemory{}
				m.queues[v.Name] = q
			}
			if first {
				q.failedTotal = v.FailedTotal
			}
			q.note(v, s.now, rules.FailuresWithin)
			if !s.parked(v.Name) {
				add(m.wait(v, q, s.now, rules.WaitOf(v.Name)))
			}
			add(m.failures(v, q, s.now, rules))
		}
	}
	for name, q := range m.queues {
		if !q.seen.Equal(s.now) {
			delete(m.queues, name)
		}
	}

	m.remote = m.remote.after(s.remoteJobs, s.now)
	for i := range s.remoteJobs {
		d := &s.remoteJobs[i]
		add(silentJob(d, m.remote[d.Lease], s.now, rules.RemoteSilence))
	}

	missed := map[string]uint64{}
	for i := range s.schedules {
		x := &s.schedules[i]
		if x.Missed > 0 {
			missed[x.ID] = x.Missed
		}
		if !x.Paused {
			add(failing(x))
			add(missing(x, s.now, !first && x.Missed > m.missed[x.ID]))
		}
	}
	m.missed = missed
	for i := range s.tasks {
		add(troubledTask(&s.tasks[i], s.now))
	}
	for _, d := range s.differences {
		add(differing(d, s.now))
	}
	for _, c := range s.certificates {
		add(uncertified(c, s.now))
	}
	add(overdue(s.oldBackup, s.now))
	for i := range s.outboxes {
		add(troubled(&s.outboxes[i], s.now))
	}
	for _, name := range slices.Sorted(maps.Keys(s.daemons)) {
		add(failingDaemon(name, s.daemons[name], s.now))
	}
	for _, name := range slices.Sorted(maps.Keys(s.workers)) {
		add(failingWorker(name, s.workers[name], s.now))
	}
	for _, node := range slices.Sorted(maps.Keys(s.slowDisks)) {
		add(slowDisk(node, s.slowDisks[node], s.now))
	}
	add(failingPages(&s.pages, s.now, rules))

	slices.SortStableFunc(found, func(a, b finding) int { return a.since.Compare(b.since) })
	return found
}

func (q *queueMemory) note(v *queue.Vitals, now time.Time, within time.Duration) {
	switch {
	case v.Paused:
		q.pausedAt, q.failures = now, nil
	case v.FailedTotal > q.failedTotal:
		q.failures = append(q.failures, sample{now, v.FailedTotal - q.failedTotal})
	}
	q.seen, q.failedTotal = now, v.FailedTotal

	for len(q.failures) > 0 && now.Sub(q.failures[0].at) >= within {
		q.failures = q.failures[1:]
	}
}

// wait finds how long the first jobs of a queue have been ready. A delay, a back-off and a pause do not count.
func (m *memory) wait(v *queue.Vitals, q *queueMemory, now time.Time, limit time.Duration) finding {
	if limit == 0 || len(v.Heads) == 0 {
		return finding{}
	}

	since, perhaps := now, now // it has waited since the first, and may have since the second
	for _, head := range v.Heads {
		notBefore := time.UnixMilli(head.NotBefore)
		if ahead(notBefore, now) {
			notBefore = m.began
		}
		earliest := later(notBefore, q.pausedAt)
		latest := earliest
		if head.Place != 0 {
			at, known := m.reached(head.Place, now)
			if latest = later(earliest, at); known {
				earliest = latest
			}
		}
		since, perhaps = earlier(since, latest), earlier(perhaps, earliest)
	}

	waited := now.Sub(since)
	f := finding{topic: topic{Wait, v.Name}, since: since, begins: waited > limit, lasts: now.Sub(perhaps) > limit/2}
	if waited > limit/2 {
		f.text = func() string {
			return fmt.Sprintf("Queue %s has %s ready, and the first has waited for %s.%s",
				quoted(v.Name), counted(v.Ready, "job"), lasting(waited), cause(v.WaitsFor))
		}
	}
	return f
}

// cause is the sentence that says why no job of a queue may start, so that nobody looks for a fault of the workers.
func cause(w queue.Wait) string {
	switch w {
	case "", queue.ForPause:
		return ""
	case queue.ForHold:
		return " A job has put the queue on hold."
	case queue.ForGroupHold:
		return " Their groups are on hold."
	}
	return fmt.Sprintf(" They wait for the limit %s.", w)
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

func (m *memory) failures(v *queue.Vitals, q *queueMemory, now time.Time, rules *config.Notices) finding {
	limit := uint64(rules.Failures)
	if limit == 0 || v.Paused || v.FailedTotal == 0 {
		return finding{}
	}
	var n uint64
	for _, s := range q.failures {
		n += s.value
	}

	f := finding{topic: topic{Failures, v.Name}, since: now, begins: n >= limit}
	if f.lasts = 2*n >= limit; f.lasts {
		f.since = q.failures[0].at
		f.text = func() string {
			return fmt.Sprintf("In queue %s, %s failed within %s.",
				quoted(v.Name), counted(n, "job"), lasting(rules.FailuresWithin))
		}
	}
	f.lasts = f.lasts || now.Sub(m.began) < rules.FailuresWithin // too early to know
	return f
}

func failing(x *cron.Status) finding {
	if x.FailingSince.IsZero() {
		return finding{}
	}
	return finding{
		topic: topic{ScheduleFailed, x.Name}, since: x.FailingSince, begins: true, lasts: true,
		text: func() string { return fmt.Sprintf("Schedule %s has failed, and not succeeded since.", quoted(x.Name)) },
	}
}

// missing finds missed slots. After an outage a schedule often misses some and fires the next in the same entry, so
// no check sees it behind. again says that it has missed one since the last check.
func missing(x *cron.Status, now time.Time, again bool) finding {
	if x.LastMissed.IsZero() || x.Backfilled || ahead(x.LastMissed, now) {
		return finding{}
	}
	behind := again || x.LastMissed.After(x.Last)
	f := finding{topic: topic{ScheduleMissed, x.Name}, since: x.LastMissed, begins: behind, lasts: behind}
	if now.Sub(x.LastMissed) < missIsNewsFor {
		f.missed = x.LastMissed
	}
	f.text = func() string {
		return fmt.Sprintf("Schedule %s has missed its run of %s UTC: %s.",
			quoted(x.Name), x.LastMissed.UTC().Format(time.DateTime), x.MissedReason)
	}
	return f
}

func counted(n uint64, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%d %ss", n, thing)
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
