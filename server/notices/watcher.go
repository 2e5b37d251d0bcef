package notices

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/subjects"
)

// Config is what a Watcher needs from its node.
type Config struct {
	Queues Queues
	Kinds  Kinds
	// Survey returns the problems of all subjects, at all stages. Each has its Since.
	Survey  func(context.Context, subjects.Round) ([]subjects.Problem, error)
	Leading func() bool
	Log     *slog.Logger
}

// Watcher finds incidents on one node. Only Open, IsOpen and List are safe for concurrent use.
type Watcher struct {
	cfg    Config
	open   atomic.Pointer[[]Notice]
	round  subjects.Round       // the last that was complete; zero: none was
	queued *noticeQueue         // as it was read last
	own    openIncidents        // stands in for the queue while there is no webhook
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

// IsOpen reports whether a problem had an incident of its own at the last check.
func (w *Watcher) IsOpen(p *subjects.Problem) bool {
	return slices.ContainsFunc(w.Open(), func(n Notice) bool { return n.isOf(p.Kind, p.Name) })
}

// Forget makes the next check a first one. Call it when the node was out of touch: it cannot tell when the failures
// happened that it learns of afterwards.
func (w *Watcher) Forget() { w.round, w.lasted = subjects.Round{}, nil }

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

	found, err := w.survey(ctx, rules, now)
	if err != nil {
		return err
	}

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

// survey returns the problems that may cause notices, the oldest first.
func (w *Watcher) survey(ctx context.Context, rules *config.Notices, now time.Time) ([]subjects.Problem, error) {
	round := subjects.Round{Now: now, Began: w.round.Began, Rules: rules}
	if round.Began.IsZero() || subjects.IsAhead(w.round.Now, now) {
		round.Began, round.IsFirst = now, true
	}
	found, err := w.cfg.Survey(ctx, round)
	if err != nil {
		return nil, err
	}
	w.round = round

	found = slices.DeleteFunc(found, func(p subjects.Problem) bool { return p.IsQuiet || p.Kind.One == "" })
	slices.SortStableFunc(found, func(a, b subjects.Problem) int { return a.Since.Compare(b.Since) })
	return found, nil
}

// due returns the notices that follow from a ledger and the problems, each with the ledger after it.
func (w *Watcher) due(
	told openIncidents, found []subjects.Problem, now time.Time, overAfter time.Duration,
) (due []entry) {
	l := told
	if subjects.IsAhead(l.Missed, now) {
		l.Missed = time.Time{}
	}
	for i, next, ok := l.begin(found); ok; i, next, ok = l.begin(found) {
		due, l = append(due, entry{next.describe(i, found, w.cfg.Kinds), next}), next
	}

	before := w.lasted
	w.lasted = map[string]time.Time{}
	for _, i := range l.Open {
		at, known := before[i.ID]
		if !known || at.After(now) || slices.ContainsFunc(l.behind(i.topic, found), lasts) {
			at = now
		}
		if w.lasted[i.ID] = at; now.Sub(at) >= overAfter {
			l = l.end(i, found)
			text := fmt.Sprintf("Over after %s: %s.", subjects.Lasting(now.Sub(i.Since)), w.cfg.Kinds.title(i.topic))
			due = append(due, entry{Notice{i, stateOver, text}, l})
		}
	}
	return due
}

func (w *Watcher) show(found []subjects.Problem) {
	var open []Notice
	for _, i := range w.own.Open {
		open = append(open, w.own.describe(i, found, w.cfg.Kinds))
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

// List returns Open as the API shows it.
func (w *Watcher) List() []api.Notice {
	return lists.Map(w.Open(), func(n Notice) api.Notice {
		return api.Notice{Kind: n.Kind, Subject: n.Subject, Since: n.Since, Text: n.Text}
	})
}
