package mesh

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// Users come and go while connections between nodes are stalled, cut and mended at random. When the network has
// healed, the last report of each channel and member is true, and each change is again reported once.
func TestWebhooksThroughRandomCuts(t *testing.T) {
	t.Parallel()
	withCutSeeds(t, visitThroughCuts)
}

func visitThroughCuts(t *testing.T, r *rand.Rand) {
	const steps, rooms = 80, 30
	l := newReceiver(t, wshub.Config{})
	var tabs []*tab
	for node := range l.hub {
		for _, user := range []string{"ada", fmt.Sprint("only-at-", node)} {
			tabs = append(tabs, l.openTab(node, user))
		}
	}

	for step := range steps {
		for range 6 {
			tab, room := tabs[r.Intn(len(tabs))], fmt.Sprint("presence-", r.Intn(rooms))
			if tab.rooms[room] {
				tab.leave(room)
			} else if r.Intn(3) == 0 { // so that many rooms are empty
				tab.visit(room)
			}
		}
		if r.Intn(2) == 0 {
			t.Logf("step %d: %s", step, l.stallCutOrMend(r))
		}
		l.hurry()
	}

	for from := range l.stalls {
		for to := range l.stalls[from] {
			l.stalls[from][to].end()
		}
	}
	l.heal()
	before := l.awaitTruth(tabs)

	for _, tab := range tabs {
		for room := range tab.rooms {
			tab.leave(room)
		}
	}
	for f, reports := range l.awaitTruth(tabs) {
		if news := reports[len(before[f]):]; len(news) > 1 {
			t.Errorf("%v: one change without a fault was reported as %v", f, news)
		}
	}
}

// stallCutOrMend is cutOrMend with connections that first stand still, so that a cut loses what they carry.
func (l *lan) stallCutOrMend(r *rand.Rand) string {
	from := r.Intn(3)
	to := (from + 1 + r.Intn(2)) % 3
	switch stall := &l.stalls[from][to]; {
	case stall.holds():
		l.cut(from, to)
		stall.end()
		l.mend(from, to)
		return fmt.Sprint("reset ", from, to)
	case r.Intn(8) == 0:
		stall.begin()
		return fmt.Sprint("stall ", from, to)
	default:
		return l.cutOrMend(r)
	}
}

// hurry lets a second and a round pass, and gives the hubs a moment to act on them.
func (l *lan) hurry() {
	l.pass(time.Second)
	for _, m := range l.mesh {
		m.change(m.ping)
	}
	time.Sleep(25 * time.Millisecond)
}

// tab is a user's socket. It waits for no answer, since a subscription waits for the channel's home.
type tab struct {
	*pusher.Client
	user  string
	rooms map[string]bool
	pongs atomic.Int32
}

func (l *lan) openTab(node int, user string) *tab {
	t := &tab{Client: l.client(node), user: user, rooms: map[string]bool{}}
	must(l.t, t.SetReadDeadline(time.Time{}))
	go func() { // ends with the socket
		for e := new(pusher.Event); t.ReadJSON(e) == nil; {
			if e.Event == "pusher:pong" {
				t.pongs.Add(1)
			}
		}
	}()
	return t
}

// flush waits until the hub has read all that the tab has sent.
func (t *tab) flush() {
	before := t.pongs.Load()
	t.Send(`{"event":"pusher:ping","data":{}}`)
	eventually(t.T, "a pong", func() bool { return t.pongs.Load() > before })
}

func (t *tab) visit(room string) {
	data := `{"user_id":"` + t.user + `"}`
	t.Send(`{"event":"pusher:subscribe","data":{"channel":"` + room + `","auth":"` +
		pusher.Sign(t.ID+":"+room+":"+data) + `","channel_data":` + pusher.Quote(data) + `}}`)
	t.rooms[room] = true
}

func (t *tab) leave(room string) {
	t.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + room + `"}}`)
	delete(t.rooms, room)
}

// receiver is hubs, and the webhooks that they have pushed.
type receiver struct {
	*lan
	hooksMu sync.Mutex
	hooks   []receivedHook
}

type receivedHook struct {
	Time   int64 `json:"time_ms"`
	Events []hookEvent
}

// restless is a fake clock that never tells the same millisecond twice.
type restless struct {
	*clock.Fake
	reads atomic.Int64
}

func (c *restless) Now() time.Time {
	return c.Fake.Now().Add(time.Duration(c.reads.Add(1)) * time.Millisecond)
}

func newReceiver(t *testing.T, cfg wshub.Config) *receiver {
	l, fake := &receiver{}, clock.NewFake(time.Now())
	push := func(_ context.Context, _ string, payload []byte) error {
		var job struct{ Body receivedHook }
		err := json.Unmarshal(payload, &job)
		l.hooksMu.Lock()
		defer l.hooksMu.Unlock()
		l.hooks = append(l.hooks, job.Body)
		return err
	}
	cfg.Apps, cfg.PushWebhook, cfg.Clock = []wshub.App{hookedApp()}, push, &restless{Fake: fake}
	l.lan = newLAN(t, cfg)
	l.clock = fake
	return l
}

// reports returns for each fact whether it was reported to hold, in the order of time_ms.
func (l *receiver) reports() map[fact][]bool {
	l.hooksMu.Lock()
	defer l.hooksMu.Unlock()
	slices.SortStableFunc(l.hooks, func(a, b receivedHook) int { return cmp.Compare(a.Time, b.Time) })

	all := map[fact][]bool{}
	for _, hook := range l.hooks {
		for _, e := range hook.Events {
			f := fact{channel: e.Channel, user: e.User}
			all[f] = append(all[f], e.Name == hookOccupied || e.Name == hookMemberAdded)
		}
	}
	return all
}

// awaitTruth lets time pass until the hubs are at rest, and the last reports say where the tabs are.
func (l *receiver) awaitTruth(tabs []*tab) map[fact][]bool {
	l.t.Helper()
	truth := map[fact]bool{}
	for _, tab := range tabs {
		for room := range tab.rooms {
			truth[fact{channel: room}], truth[fact{channel: room, user: tab.user}] = true, true
		}
		tab.flush()
	}
	for _, m := range l.mesh { // an answer shows that the connection is alive, and has delivered all before it
		eventually(l.t, "all answer", func() bool {
			return len(m.Ask(m.apps["shop"].LiveApp, wshub.Question{}).Unanswered) == 0
		})
	}

	for deadline := time.Now().Add(pusher.Patience); ; l.hurry() {
		atRest, reports := l.atRest(truth), l.reports()
		wrong := maps.Clone(truth)
		for f, said := range reports {
			if wrong[f] = truth[f]; said[len(said)-1] == truth[f] {
				delete(wrong, f)
			}
		}
		if atRest && len(wrong) == 0 {
			return reports
		}

		if time.Now().After(deadline) {
			for f, holds := range wrong {
				l.t.Errorf("%s %s holds: %v, but was reported as %v", f.channel, f.user, holds, reports[f])
			}
			l.t.Fatal("the hubs are at rest:", atRest)
		}
	}
}

// atRest reports whether all hubs remember just these facts, and have nothing left to report.
func (l *lan) atRest(truth map[fact]bool) bool {
	return !slices.ContainsFunc(l.mesh[:], func(m *Mesh) bool {
		w, v := m.ledger, m.view.Load()
		w.mu.Lock()
		defer w.mu.Unlock()
		reported, ending := w.facts.All(), slices.Collect(w.facts.Ending())
		for _, f := range reported {
			if !truth[fact{channel: f.channel, user: f.user}] {
				return true
			}
		}
		unpushed := m.hub.Status().Unpushed
		return len(reported) != len(truth) || len(ending) > 0 || unpushed > 0 || w.audited != v || len(v.homes) < 2
	})
}
