package wshub

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

func hookedApp() App {
	app := testApp
	app.WebhookURL = "http://127.0.0.1:1"
	app.WebhookEvents = []string{hookOccupied, hookVacated, hookMemberAdded, hookMemberRemoved}
	return app
}

// A node that is cut off cannot push. What it reported before must not get the time of what it reports afterwards.
func TestWebhookThatWaitsKeepsItsTime(t *testing.T) {
	t.Parallel()
	fake := clock.NewFake(time.Now())
	h, _ := newHub(t, Config{Clock: fake, Apps: []App{hookedApp()}}) // nothing pushes
	w, begin := h.hooks, fake.Now().UnixMilli()
	for range 2 {
		w.report(h.apps["shop"], hookEvent{Name: hookOccupied, Channel: "a"})
		fake.Advance(10 * time.Second)
	}

	var times []int64
	for _, hook := range w.unpushed {
		times = append(times, hook.Time-begin)
	}
	if !slices.Equal(times, []int64{0, 10_000}) {
		t.Error(times)
	}
}

// hooked is a single node whose webhooks the test gets, as "name user".
type hooked struct {
	*Hub
	t      *testing.T
	addr   string
	clock  *clock.Fake
	events chan string
}

func newHooked(t *testing.T, cfg Config) *hooked {
	h := &hooked{t: t, clock: clock.NewFake(time.Now()), events: make(chan string, 100)}
	cfg.Apps, cfg.Clock, cfg.Ping = []App{hookedApp()}, h.clock, time.Hour
	cfg.PushWebhook = func(_ context.Context, _ string, payload []byte) error {
		var job struct{ Body struct{ Events []hookEvent } }
		err := json.Unmarshal(payload, &job)
		for _, e := range job.Body.Events {
			h.events <- strings.TrimSpace(e.Name + " " + e.User)
		}
		return err
	}
	h.Hub, h.addr = newHub(t, cfg)
	return h
}

// reports expects these events and no others, when so much time has passed.
func (h *hooked) reports(after time.Duration, want ...string) {
	h.t.Helper()
	h.clock.Advance(after)
	eventually(h.t, "all is pushed", func() bool { return h.Status().Unpushed == 0 })

	var got []string
	for len(h.events) > 0 {
		got = append(got, <-h.events)
	}
	if !slices.Equal(got, want) {
		h.t.Fatalf("%q, want %q", got, want)
	}
}

// visit opens a socket, lets it subscribe, and closes it.
func (h *hooked) visit(subscribe func(*pusher.Client)) {
	c := connect(h.t, h.addr)
	subscribe(c)
	c.Close()
	eventually(h.t, "it is away", func() bool { return h.Status().Connections == 0 })
}

func TestWebhooksOfASingleNode(t *testing.T) {
	t.Parallel()
	h := newHooked(t, Config{})
	enter := func(c *pusher.Client) { c.Enter("presence-a", `{"user_id":"ada"}`) }

	h.visit(enter)
	h.reports(2*time.Second, "channel_occupied", "member_added ada")
	h.visit(enter)
	h.reports(2 * time.Second)
	h.reports(time.Second, "member_removed ada", "channel_vacated")

	h.visit(enter)
	h.reports(0, "channel_occupied", "member_added ada")
	h.Drain(t.Context()) // no end waits for a return
	h.reports(0, "member_removed ada", "channel_vacated")
	h.reports(10 * time.Second)
}

// Anybody can make up public channels. Only so many of their ends wait; those of signed channels always do.
func TestSingleNodeKeepsBoundedFacts(t *testing.T) {
	t.Parallel()
	h := newHooked(t, Config{MaxPendingBytes: 2 * EndingCost})
	h.visit(func(c *pusher.Client) { c.Join("a", "b") })
	h.reports(0, "channel_occupied", "channel_occupied")
	h.visit(func(c *pusher.Client) { c.Join("c") })
	h.reports(0, "channel_occupied", "channel_vacated")
	h.visit(func(c *pusher.Client) { c.Enter("presence-a", `{"user_id":"ada"}`) })
	h.reports(0, "channel_occupied", "member_added ada")
}
