package notices

import (
	"context"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"pogod/cron"
	"pogod/cron/scheduled"
	"pogod/queue"
	"pogod/server/config"
	"pogod/server/watch/outboxes"
	"pogod/server/web/traffic"
)

// Config is what a Watcher needs from its node.
type Config struct {
	Queues    Queues
	Schedules func(ctx context.Context) ([]cron.Status, error)
	Counter   func() uint64 // the state's
	Leading   func() bool
	Parked    func(queue string) bool // its jobs are meant to wait
	Log       *slog.Logger

	Differences  func() []Difference
	Certificates func() []Certificate
	Pages        func(ctx context.Context, last time.Duration) traffic.RecentPages // of the whole cluster
	Outboxes     func() outboxes.List
	OldBackup    func() *OldBackup // nil: none is overdue

	RemoteJobs     func() []queue.Delivery
	TroubledTasks  func() ([]scheduled.Status, error)
	FailingDaemons func(ctx context.Context) map[string][]string // by a daemon's name: the nodes where it fails
	FailingWorkers func() map[string][]string                    // by a command's name: the supervisors where it fails
	SlowDisks      func() map[string]time.Duration               // by a node's name: the time of a sync
}

// Watcher finds incidents on one node. Only Open is safe for concurrent use.
type Watcher struct {
	cfg    Config
	open   atomic.Pointer[[]Notice]
	memory memory
	queued *noticeQueue         // as it was read last
	own    ledger               // stands in for the queue while there is no webhook
	lasted map[string]time.Time // by the id of an incident: the last check at which it had reason to last
}

// NewWatcher returns a Watcher that has seen nothing yet.
func NewWatcher(cfg Config) *Watcher { return &Watcher{cfg: cfg} }

// Interval returns the time between two checks: five seconds, or less for rules with short times.
func Interval(rules *config.Notices) time.Duration {
	shortest := min(20*time.Second, rules.OverAfter, rules.FailuresWithin)
	if rules.Wait > 0 {
		shortest = min(shortest, rules.Wait)
	}
	return max(shortest/4, 50*time.Millisecond)
}

// Open returns the incidents of the last check, the oldest first. It includes those that could not be pushed yet.
func (w *Watcher) Open() []Notice {
	if open := w.open.Load(); open != nil {
		return *open
	}
	return nil
}

// Forget makes the next check a first one. Call it when the node was out of touch: it cannot tell when the failures
// happened that it learns of afterwards.
func (w *Watcher) Forget() { w.memory, w.lasted = memory{}, nil }

// Check looks at the state, at that cluster time. On the leader it pushes the notices that are due, if there is a
// webhook. After an error the next check makes up for it.
func (w *Watcher) Check(ctx context.Context, rules *config.Notices, now time.Time) (err error) {
	// The ledger comes first. The state that is read after it is then no older than the state that led to it.
	told := w.own
	if rules.WebhookURL != "" {
		if w.queued, err = readNoticeQueue(ctx, w.cfg.Queues, w.queued); err != nil {
			return err
		}
		told = w.queued.ledger
	}

	s := &sight{now: now, counter: w.cfg.Counter(), parked: w.cfg.Parked, differences: w.cfg.Differences()}
	s.certificates = w.cfg.Certificates()
	s.oldBackup = w.cfg.OldBackup()
	s.outboxes = w.cfg.Outboxes().Outboxes
	s.remoteJobs = w.cfg.RemoteJobs()
	s.daemons = w.cfg.FailingDaemons(ctx)
	s.workers = w.cfg.FailingWorkers()
	if rules.SlowDisks {
		s.slowDisks = w.cfg.SlowDisks()
	}
	if rules.PageFailures > 0 {
		s.pages = w.cfg.Pages(ctx, rules.FailuresWithin)
	}
	if s.queues, err = w.cfg.Queues.Vitals(); err != nil {
		return err
	}
	if s.schedules, err = w.cfg.Schedules(ctx); err != nil {
		return err
	}
	if s.tasks, err = w.cfg.TroubledTasks(); err != nil {
		return err
	}
	found := w.memory.find(s, rules)

	due := w.due(told, found, now, rules.OverAfter)
	if w.own = told; len(due) > 0 {
		w.own = due[len(due)-1].Ledger
	}
	w.show(found)

	if rules.WebhookURL == "" || !w.cfg.Leading() {
		return nil
	}
	return w.push(ctx, due)
}

// due returns the notices that follow from a ledger and the findings, each with the ledger after it.
func (w *Watcher) due(told ledger, found []finding, now time.Time, overAfter time.Duration) (due []entry) {
	l := told
	if ahead(l.Missed, now) {
		l.Missed = time.Time{}
	}
	for n, next, ok := l.begin(found); ok; n, next, ok = l.begin(found) {
		due, l = append(due, entry{n, next}), next
	}

	before := w.lasted
	w.lasted = map[string]time.Time{}
	for _, i := range l.Open {
		at, known := before[i.ID]
		if !known || at.After(now) || slices.ContainsFunc(l.behind(i.topic, found), finding.lasting) {
			at = now
		}
		if w.lasted[i.ID] = at; now.Sub(at) >= overAfter {
			var n Notice
			n, l = l.end(i, found, now)
			due = append(due, entry{n, l})
		}
	}
	return due
}

func (f finding) lasting() bool { return f.lasts }

func (w *Watcher) show(found []finding) {
	var open []Notice
	for _, i := range w.own.Open {
		open = append(open, w.own.describe(i, found))
	}
	slices.SortStableFunc(open, func(a, b Notice) int { return a.Since.Compare(b.Since) })
	w.open.Store(&open)
}

// push pushes notices in their order. It stops if another node has pushed one, because the rest may be wrong then.
func (w *Watcher) push(ctx context.Context, due []entry) error {
	queued := *w.queued
	for _, e := range due {
		if added, err := queued.push(ctx, w.cfg.Queues, e); !added {
			return err
		}
		queued.counters.Enqueued++
		queued.gauges.Ready++
		w.cfg.Log.Info("notice: "+e.Notice.Text, "kind", e.Notice.Kind, "state", e.Notice.State, "id", e.Notice.ID)
	}
	return nil
}
