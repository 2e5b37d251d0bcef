package https

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/server/config"
	"pogod/vault"
	"pogod/vault/vaulttest"
)

// testConfig has a clock that the test moves. Its orders fail before they connect, because acme_root is missing.
func testConfig(t *testing.T) (cfg Config, pass func(time.Duration)) {
	t.Helper()
	now := time.Now()
	settings := &config.HTTPS{
		Domains: []string{"shop.test"}, Directory: "https://127.0.0.1:21700", Roots: t.TempDir() + "/missing",
	}
	return Config{
		Settings: func() *config.HTTPS { return settings }, Vault: vaulttest.New(t), Dir: t.TempDir(),
		Now: func() int64 { return now.UnixMilli() }, Fresh: func() bool { return true },
		CatchUp: func(context.Context) error { return nil }, Log: slog.New(slog.DiscardHandler),
	}, func(d time.Duration) { now = now.Add(d) }
}

// restarted returns a request of a node that remembers nothing.
func restarted(cfg Config, domain string) *acmeRequest {
	return New(cfg).newRequest(cfg.Settings(), domain)
}

func takesTurn(t *testing.T, e *acmeRequest, want error) {
	t.Helper()
	_, err := e.takeTurn(t.Context())
	expect(t, err, want)
}

func keeps(t *testing.T, e *acmeRequest, issued record) {
	t.Helper()
	expect(t, (&ordering{acmeRequest: e}).keep(t.Context(), issued), nil)
}

func expect(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("%v, want %v", err, want)
	}
}

func TestPausesOutliveRestarts(t *testing.T) {
	t.Parallel()
	cfg, pass := testConfig(t)
	var minutes []int
	for minute := range 5000 {
		if restarted(cfg, "shop.test").run(t.Context()) == nil {
			minutes = append(minutes, minute)
		}
		pass(time.Minute)
	}
	if !slices.Equal(minutes, []int{0, 2, 6, 14, 30, 62, 126, 254, 510, 1022, 2046, 3486, 4926}) {
		t.Errorf("orders in the minutes %v", minutes)
	}
	if note := New(cfg).Statuses()[0].Note; !strings.Contains(note, "has failed: [web] acme_root") {
		t.Error(note)
	}

	pass(forgetAfter + longestPause)
	expect(t, restarted(cfg, "other.test").run(t.Context()), nil)
	if s, _ := cfg.Vault.Read(); len(s) != 1 {
		t.Errorf("the former domain is not forgotten: %q", s)
	}
}

func TestReloadRepeatsAnOrderOnce(t *testing.T) {
	t.Parallel()
	cfg, pass := testConfig(t)
	nodes := []*Keeper{New(cfg), New(cfg)}
	var minutes []int
	for half := range 120 {
		if half == 40 || half == 41 { // the second comes while the order of the first is new
			nodes[half-40].Reloaded()
		}
		for _, k := range nodes {
			if k.newRequest(cfg.Settings(), "shop.test").run(t.Context()) == nil {
				minutes = append(minutes, half/2)
			}
		}
		pass(time.Minute / 2)
	}
	if !slices.Equal(minutes, []int{0, 2, 6, 14, 20, 21}) {
		t.Errorf("orders in the minutes %v", minutes)
	}
}

func TestCaughtUpOnlyWithTheFiles(t *testing.T) {
	t.Parallel()
	cfg, _ := testConfig(t)
	fresh := false
	cfg.Fresh = func() bool { return fresh }
	k := New(cfg)

	keeps(t, k.newRequest(cfg.Settings(), "shop.test"), record{pem: []byte("pair")})
	if fresh = true; k.CaughtUp() {
		t.Error("it has caught up without its files")
	}
	k.copyAll()
	if pem, err := os.ReadFile(cfg.Dir + "/shop.test"); !k.CaughtUp() || string(pem) != "pair" {
		t.Error(k.CaughtUp(), string(pem), err)
	}
}

func TestTurnOfASilentNodeRunsOut(t *testing.T) {
	t.Parallel()
	cfg, pass := testConfig(t)
	ctx, silent, next := t.Context(), restarted(cfg, "shop.test"), restarted(cfg, "shop.test")
	takesTurn(t, silent, nil)
	takesTurn(t, next, errNotDue)
	pass(turnFor)
	takesTurn(t, next, nil)

	expect(t, silent.set(ctx, "key", []byte("late")), errTurnLost)
	silent.endTurn(ctx)
	expect(t, next.set(ctx, "key", []byte("own")), nil)

	keeps(t, next, record{pem: []byte("newer"), from: 2})
	keeps(t, silent, record{pem: []byte("older"), from: 1})
	s, _ := cfg.Vault.Read()
	if r := recordOf(s, next.key); string(r.pem) != "newer" || r.due(cfg.Now()) {
		t.Errorf("%+v", r)
	}
}

// unsure loses the answer to every other change, after it has made it.
type unsure struct {
	vault.Proposer
	calls int
}

func (u *unsure) Propose(ctx context.Context, c *command.Command) (command.Result, error) {
	r, err := u.Proposer.Propose(ctx, c)
	if u.calls++; u.calls%2 == 1 {
		return command.Result{}, command.ErrOutcomeUnknown
	}
	return r, err
}

func TestOrderOutlastsElections(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	replica := vaulttest.Open(t)
	w.cfg.Vault = vault.NewClient(&unsure{Proposer: replica}, replica)
	expect(t, w.acmeRequest().run(t.Context()), nil)

	w.has(1)
	if s, _ := w.cfg.Vault.Read(); s[turnKey] != nil || len(w.record().formers) != 0 {
		t.Errorf("the turn is %q, with %d former keys", s[turnKey], len(w.record().formers))
	}
}

func TestPlainPort(t *testing.T) {
	t.Parallel()
	for url, want := range map[string]string{
		"http://Shop.Test.:80/a%2Fb?c=d":         "https://shop.test/a%2Fb?c=d",
		"http://shop.test//other.test":           "https://shop.test//other.test",
		"http://other.test/":                     "",
		"http://new.test" + challengePath + "t":  "t.proof",
		"http://new.test" + challengePath + "x":  "",
		"http://shop.test" + challengePath + "t": "",
	} {
		// The node lags: it has the challenge only when it has caught up.
		cfg, _ := testConfig(t)
		o := restarted(cfg, "new.test")
		takesTurn(t, o, nil)
		cfg.CatchUp = func(ctx context.Context) error {
			return o.edit(ctx, func(r *record) { r.order = order{token: "t", proof: "t.proof"} })
		}

		w := httptest.NewRecorder()
		New(cfg).answer(w, httptest.NewRequest(http.MethodGet, url, nil))
		got := w.Header().Get("Location")
		if w.Code == http.StatusOK {
			got = w.Body.String()
		}
		if got != want || (w.Code == http.StatusNotFound) != (want == "") {
			t.Errorf("%s: %d %q", url, w.Code, got)
		}
	}
}

func TestExpiryIsNoted(t *testing.T) {
	t.Parallel()
	from := time.Unix(0, 0).UTC()
	file := copied{[]byte("x"), from, from.AddDate(0, 0, 90)}
	for day, want := range map[int]string{75: "", 77: "expires at", 91: "expired at"} {
		got := note("shop.test", file, &record{}, nil, from.AddDate(0, 0, day))
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("day %d: %q", day, got)
		}
	}
}

func TestLaggingStateKeepsANewerFile(t *testing.T) {
	t.Parallel()
	file := copied{pem: []byte("newer"), from: time.Now()}
	older := record{pem: []byte("older"), until: time.Now().Add(time.Hour).UnixMilli()}
	if older.replaces(file, false) || !older.replaces(file, true) || !older.replaces(copied{}, false) {
		t.Error("an older certificate must replace a file only on a node that is up to date")
	}
}

// A node that lags cannot catch up during an election. The authority would take its 404 as final.
func TestChallengeOutlastsAnElection(t *testing.T) {
	t.Parallel()
	cfg, _ := testConfig(t)
	o, tries := restarted(cfg, "new.test"), 0
	takesTurn(t, o, nil)
	cfg.CatchUp = func(ctx context.Context) error {
		if tries++; tries == 1 {
			return command.ErrNotAccepted
		}
		return o.edit(ctx, func(r *record) { r.order = order{token: "t", proof: "t.proof"} })
	}

	w := httptest.NewRecorder()
	New(cfg).answer(w, httptest.NewRequest("GET", "http://new.test"+challengePath+"t", nil))
	if w.Body.String() != "t.proof" {
		t.Error(w.Code, w.Body)
	}
}
