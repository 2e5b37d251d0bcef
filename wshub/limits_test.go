package wshub

import (
	"bytes"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

// reachedNames returns the names of the limits that a hub has reached.
func reachedNames(h *Hub) (names []string) {
	for _, l := range h.LimitsReached() {
		names = append(names, l.Name)
	}
	return names
}

func TestEveryLimitIsDescribed(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for l, about := range limits {
		if about.name == "" || about.effect == "" || seen[about.name] {
			t.Errorf("limit %d: %+v", l, about)
		}
		seen[about.name] = true
	}
}

func TestLimitsOfSocketsAreCounted(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", 70_000)
	whisper := func(data string) string { return `{"event":"client-a","channel":"private-a","data":"` + data + `"}` }
	enter := func(c *pusher.Client, user string) {
		c.Ask(pusher.SignedSubscribe(c.ID, "presence-a", `{"user_id":"`+user+`"}`))
	}

	for name, reach := range map[string]func(first, second *pusher.Client){
		"members":          func(first, second *pusher.Client) { enter(first, "ada"); enter(second, "bob") },
		"user_bytes":       func(c, _ *pusher.Client) { enter(c, long[:maxUser+1]) },
		"client_events":    func(c, _ *pusher.Client) { c.Send(whisper("1")); c.Ask(whisper("2")) },
		"http_event_bytes": func(c, _ *pusher.Client) { c.Ask(whisper(long[:DefaultMaxHTTPEventBytes+1])) },
		"message_bytes":    func(c, _ *pusher.Client) { c.Send(whisper(long)); c.Closed() },
		"names":            func(c, _ *pusher.Client) { c.Ask(pusher.Subscribe(long[:MaxChannel+1], "")) },
		"watchlist": func(c, _ *pusher.Client) {
			signIn(c, `{"id":"ada","watchlist":[`+strings.Repeat("1,", maxWatched)+`1]}`)
			c.Next()
		},
		"socket_channels": func(c, _ *pusher.Client) {
			for i := range maxChannels {
				c.Ask(pusher.Subscribe(fmt.Sprint(i), ""))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			app := testApp
			app.MaxMembers, app.MaxClientEvents = 1, 1
			h, addr := newHub(t, Config{Apps: []App{app}, Clock: clock.NewFake(time.Now())})
			first, second := connect(t, addr), connect(t, addr)
			first.Ask(pusher.Subscribe("private-a", testApp.sign(first.ID+":private-a")))

			reach(first, second)
			if got := reachedNames(h); !slices.Equal(got, []string{name}) {
				t.Error(got)
			}
		})
	}
}

func batchOf(events, channels int) string {
	names := make([]string, channels)
	for i := range names {
		names[i] = fmt.Sprintf(`"c%d"`, i)
	}
	event := `{"name":"e","data":"1","channels":[` + strings.Join(names, ",") + `]}`
	return `{"batch":[` + strings.Join(slices.Repeat([]string{event}, events), ",") + `]}`
}

func TestLimitsOfRequestsAreCounted(t *testing.T) {
	t.Parallel()
	low := Config{MaxBatchEvents: 10, MaxEventChannels: 100}
	for _, x := range []struct {
		cfg              Config
		events, channels int
		status           int
		reached          []string
	}{
		{low, 10, 100, 200, nil},
		{low, 11, 1, 400, []string{"batch_events"}},
		{low, 1, 101, 400, []string{"event_channels"}},
		{low, 1, 200_000, 400, []string{"request"}},
		{Config{}, 10_000, 10, 200, nil},
		{Config{}, 1, 100_000, 200, nil},
		{Config{}, 2, 50_001, 400, []string{"request"}},
	} {
		h, api := newCaller(t, x.cfg)
		api.expect(x.status, "", "POST", "/apps/shop/batch_events", batchOf(x.events, x.channels))
		if got := reachedNames(h); !slices.Equal(got, x.reached) {
			t.Errorf("%d events for %d channels: %v", x.events, x.channels, got)
		}
	}
}

func TestLimitIsLoggedOnceAMinute(t *testing.T) {
	t.Parallel()
	var log bytes.Buffer // only the tick writes it, and Advance runs that
	fake := clock.NewFake(time.Unix(1_700_000_000, 0))
	h, _ := newHub(t, Config{MaxEventBytes: 1, Clock: fake, Log: slog.New(slog.NewTextHandler(&log, nil))})
	pass := func(seconds int) {
		for range seconds {
			fake.Advance(time.Second)
		}
	}

	for range 30 {
		_ = publish(h, "a", "12") // too large
		pass(1)
	}
	pass(300)

	lines := strings.Split(strings.TrimSpace(log.String()), "\n")
	const rest = ` app=shop subject=e raise="[websocket] max_event_bytes"`
	if len(lines) != 2 || !strings.HasSuffix(lines[0], "times=1"+rest) || !strings.HasSuffix(lines[1], "times=29"+rest) {
		t.Errorf("%s", &log)
	}
	if l := h.LimitsReached()[0]; l.Count != 30 || l.LastAt.Unix() != 1_700_000_029 {
		t.Errorf("%+v", l)
	}
}
