package status

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"strings"
	"time"

	"pogod/cron"
	"pogod/raftfsm/disk"
	"pogod/server/api"
)

const (
	// CheckEvery is how often a node looks for problems.
	CheckEvery = time.Second
	// leaderlessFor is how long an election may take before it is logged.
	leaderlessFor = 10 * time.Second
	// certificatesEvery is how often the node checks whether a certificate expires soon.
	certificatesEvery = time.Minute
)

// Cron finds the schedules that this node cannot compute. *cron.Client implements it.
type Cron interface {
	Survey() error
	Resurvey() error
	Uncomputable() []cron.Uncomputable
}

// Watch logs each problem of a node once when it begins, and once when it ends. Only one goroutine may use it.
type Watch struct {
	Stopping func() bool // a stop has begun; nil: never
	Subjects *Subjects
	Notes    *Notes
	Cron     Cron
	Queues   QueueStats
	Log      *slog.Logger

	leaderless time.Time            // since when no leader is known; zero: one is
	stalled    map[string]time.Time // since when a worker has no process that works or waits
	logged     map[string]string    // the notes that were logged, by subject
	domains    map[string]int       // at how many checks in a row each note on a domain has stood
	certified  time.Time            // when certificates were last checked
	expired    map[string]uint64    // how many jobs had expired, by queue; nil before the first check
	counted    time.Time            // when expired jobs were last counted
	resurveyed time.Time            // when the schedules that cannot be computed were last tried
}

// Begin counts the jobs that have expired so far, so that Check logs only later ones.
func (w *Watch) Begin(now time.Time) { w.logExpired(now) }

// Check logs what has changed. Call it at every CheckEvery.
func (w *Watch) Check(ctx context.Context, now time.Time) {
	n := w.Notes
	w.logExpired(now)
	w.logEach("queues", n.Definitions(), "the queues match this node's configuration again", w.Log.Warn)
	w.logSchedules(now)
	w.logOnce("apps", n.Hub.note(), "the connected nodes have the same WebSocket apps again", w.Log.Warn)

	w.logOnce("time", aheadNote(n.Time.Clock()), "cluster time is no longer ahead of the clocks by more than an hour",
		w.Log.Warn)
	w.logOnce("space", n.Disk.lowNote(), "there is space for pushes again", w.Log.Warn,
		"free", disk.Size(n.Disk.Space.Measurement().Free))
	w.logOnce("syncs", n.Disk.slowNote(), "the disk is no longer slow", w.Log.Warn)
	w.logOnce("programs", n.noteReplaced(), "the programs on the disk are those that run again", w.Log.Warn)
	w.logStore(ctx)
	w.logOutboxes(ctx)
	w.logDomains()

	w.logLeaderless(now)
	w.logStalled(now)
	w.logCertificates(now)
}

// logOnce logs the note on a subject when it appears. When the note becomes "", it logs the message ended.
func (w *Watch) logOnce(subject, note, ended string, log func(string, ...any), endedArgs ...any) {
	switch former := w.logged[subject]; {
	case note != "" && former == "":
		log(note)
		if w.logged == nil {
			w.logged = map[string]string{}
		}
		w.logged[subject] = note
	case note == "" && former != "":
		w.Log.Info(ended, endedArgs...)
		delete(w.logged, subject)
	}
}

// logEach is logOnce for a note that names things. It logs the note again when it names others.
func (w *Watch) logEach(subject, note, ended string, log func(string, ...any)) {
	if note != "" && note != w.logged[subject] {
		delete(w.logged, subject)
	}
	w.logOnce(subject, note, ended, log)
}

// expiredEvery is how often expired jobs are counted. Counting reads all queues.
const expiredEvery = 5 * time.Second

// logExpired has the leader log the jobs that have expired since the last check. No attempt logs them.
func (w *Watch) logExpired(now time.Time) {
	if now.Sub(w.counted) < expiredEvery {
		return
	}
	all, err := w.Queues.Seen("")
	if err != nil {
		return // the next check counts them
	}

	before := w.expired
	w.expired, w.counted = map[string]uint64{}, now
	for _, q := range all {
		w.expired[q.Name] = q.Counters.Expired
		if before != nil && q.Counters.Expired > before[q.Name] && w.Subjects.Members.Leading() {
			w.Log.Warn("jobs have failed",
				"queue", q.Name, "count", q.Counters.Expired-before[q.Name], "reason", "expired")
		}
	}
}

// resurveyEvery is how often the node tries again the schedules that it cannot compute.
const resurveyEvery = 10 * time.Second

// logSchedules looks for schedules that this node cannot compute, and logs when they change.
func (w *Watch) logSchedules(now time.Time) {
	survey := w.Cron.Survey
	if now.Sub(w.resurveyed) >= resurveyEvery {
		survey, w.resurveyed = w.Cron.Resurvey, now
	}
	if survey() != nil {
		return // the state cannot be read now
	}

	note := noteUncomputable(w.Cron.Uncomputable())
	w.logEach("schedules", note, "this node can compute all schedules again", w.Log.Error)
}

// logStore logs changes in the notes on locks and values.
func (w *Watch) logStore(ctx context.Context) {
	w.Subjects.Store.refresh(ctx)
	locks, values := w.Subjects.Store.notes()
	w.logOnce("locks", locks, "there is room for locks again", w.Log.Warn)
	w.logOnce("values", values, "there is room for values again", w.Log.Warn)
}

// logOutboxes logs changes in the note on outboxes. It is also what keeps them watched.
func (w *Watch) logOutboxes(ctx context.Context) {
	refreshOutboxes(ctx, w.Subjects.Outboxes)
	w.logOnce("outboxes", noteOutboxes(w.Subjects.Outboxes.Last()), "no outbox has trouble any more", w.Log.Warn)
}

// domainChecks is at how many checks in a row a note on a domain must stand to be logged. A new cluster needs a moment
// for its first order.
const domainChecks = 8

// logDomains logs each lasting note on a domain. The keeper logs the certificate that ends it.
func (w *Watch) logDomains() {
	before := w.domains
	w.domains = map[string]int{}
	for _, note := range w.Subjects.Certificates.domainNotes() {
		w.domains[note] = before[note] + 1
		if note != "" && w.domains[note] == domainChecks {
			w.Log.Warn(note)
		}
	}
}

// logLeaderless logs an election that takes long.
func (w *Watch) logLeaderless(now time.Time) {
	members, text := w.Subjects.Members, ""
	switch {
	case members.Cluster == nil || members.KnowsLeader():
		w.leaderless = time.Time{}
	case w.leaderless.IsZero():
		w.leaderless = now
	case now.Sub(w.leaderless) >= leaderlessFor:
		text = members.whyLeaderless().Error()
	}
	w.logOnce("leader", text, "a leader is known again", w.Log.Error)
}

// logStalled finds the workers that do nothing, for the status too.
func (w *Watch) logStalled(now time.Time) {
	if w.Stopping != nil && w.Stopping() { // the idle workers have ended, while others finish their jobs
		return
	}
	down := w.stalledWorkers(w.Subjects.Processes.workers(), now)
	w.Subjects.Processes.stalled.Store(&down)

	for of := range w.logged {
		if name, ok := strings.CutPrefix(of, "worker "); ok && !slices.Contains(down, name) {
			w.logOnce(of, "", of+" works again", nil)
		}
	}
	for _, name := range down {
		w.logOnce("worker "+name, noteStalled(name), "", w.Log.Error)
	}
}

// stalledWorkers are the workers of which no process has worked or waited for stalledAfter.
func (w *Watch) stalledWorkers(all []api.Worker, now time.Time) (names []string) {
	before := w.stalled
	w.stalled = map[string]time.Time{}
	for _, x := range all {
		if x.Script == "" || x.Waiting+x.Running > 0 { // a worker without a script runs outside pogod
			continue
		}
		w.stalled[x.Name] = cmp.Or(before[x.Name], now)
		if now.Sub(w.stalled[x.Name]) >= stalledAfter {
			names = append(names, x.Name)
		}
	}
	return names
}

// logCertificates logs the certificates from files that expire soon.
func (w *Watch) logCertificates(now time.Time) {
	if now.Sub(w.certified) < certificatesEvery {
		return
	}
	w.certified = now
	for _, c := range w.Subjects.Certificates.fromFiles() {
		w.logOnce(c.Of, noteEnds(c, now), "the certificate of "+c.Of+" was renewed", w.Log.Warn)
	}
}
