package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/server/api"
	"pogod/server/cli/remote"
	"pogod/server/cli/view"
)

func TestView(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"full", "empty", "small", "follower"} {
		data, err := os.ReadFile("testdata/" + name + ".json")
		if err != nil {
			t.Fatal(err)
		}
		var s api.Status
		if err := json.Unmarshal(data, &s); err != nil {
			t.Fatal(err)
		}
		for suffix, p := range map[string]view.Paint{"": false, ".colour": true} {
			out := outputFor(t, s, p, "status")
			golden(t, name+suffix+".txt", out)
			if p == false && strings.ContainsAny(out, "\x1b\r") {
				t.Error("a terminal sequence without colour")
			}
			if strings.Contains(out, "\x1b[2J") {
				t.Error("a queue's name clears the screen")
			}
		}
	}
}

// This test is long because it has the whole message for each wrong command line.
// TestStatusOfAdmin asks the real endpoint.
func TestStatusOfAdmin(t *testing.T) {
	t.Parallel()
	addr, s := endpointOf(t, "full.json", true)
	code, out, errs := run(Deps{}, "status", "--admin", addr)
	if code != 0 || errs != "" {
		t.Error(code, errs)
	}
	golden(t, "full.txt", out)
	code, out, errs = run(Deps{}, "status", "--json", "--admin", "http://"+addr+"/")
	want, err := json.Marshal(s)
	if err != nil || code != 0 || errs != "" || out != string(want)+"\n" {
		t.Error(code, out, errs, err)
	}

	code, out, errs = run(Deps{}, "status", "--consistent", "--admin", addr)
	if code != 0 || errs != "" ||
		!strings.Contains(out, "state    consistent: includes all confirmed changes, to entry 104200\n") {
		t.Error(code, out, errs)
	}
	lone, _ := endpointOf(t, "small.json", false)
	_, out, _ = run(Deps{}, "status", "--consistent", "--admin", lone)
	if !strings.Contains(out, "state    consistent:") {
		t.Error(out)
	}
}

func TestStatusEnvironment(t *testing.T) { // not parallel: it changes the environment
	t.Setenv(remote.AdminEnv, "gopher://x")
	code, _, errs := run(Deps{}, "status")
	if code != ExitUsage || !strings.Contains(errs, "the environment's POGOD_ADMIN must be a URL") {
		t.Error(code, errs)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ln.Close()
	t.Setenv(remote.AdminEnv, ln.Addr().String())
	code, out, errs := run(Deps{}, "status")
	want := "pogod: no node answers at http://" + ln.Addr().String() + " (dial tcp " + ln.Addr().String() +
		": connect: connection refused): start one with \"pogod serve\", or name its admin address with --admin\n"
	if code != ExitUnreachable || out != "" || errs != want {
		t.Errorf("%d %q\n%q\n%q", code, out, errs, want)
	}
	if code, _, _ := run(Deps{}, "status", "--watch"); code != ExitUnreachable {
		t.Error(code)
	}
}

func TestStatusOfOthers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		code       int
		body, want string
	}{
		{503, `{"status":503,"detail":"the file is closed"}`, "answers 503: the file is closed\n"},
		{404, "<html>not here</html>", "is not pogod's admin endpoint: give its address with --admin\n"},
		{200, "<html>hello</html>", "is not pogod's admin endpoint: give its address with --admin\n"},
		{200, `{"node":[]}`, "use the node's version of pogod, or --json\n"},
	} {
		h := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(c.code)
			_, _ = w.Write([]byte(c.body))
		}))
		code, out, errs := run(Deps{}, "status", "--admin", h.URL)
		if code != ExitFailed || out != "" || !strings.HasSuffix(errs, c.want) || strings.Count(errs, "\n") != 1 {
			t.Errorf("%d %q %q", code, out, errs)
		}
		h.Close()
	}
}

// TestWatch drives three looks: a node that is there, away, and back.
func TestWatch(t *testing.T) {
	t.Parallel()
	small, err := os.ReadFile("testdata/small.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, screen := range []bool{false, true} {
		// Each has its own server: the look that cancel cuts off may still arrive.
		var asked atomic.Int64
		h := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if asked.Add(1) == 2 {
				w.WriteHeader(503)
				_, _ = w.Write([]byte(`{"detail":"away"}`))
				return
			}
			_, _ = w.Write(small)
		}))
		t.Cleanup(h.Close)

		ticks := make(chan time.Time)
		var out, errs bytes.Buffer
		p := newProgram(Deps{Stdout: &out, Stderr: &errs})
		p.Now = func() time.Time { return noon }
		stopped := false
		p.Tick = func() (<-chan time.Time, func()) { return ticks, func() { stopped = true } }
		p.IsTerminal = func(io.Writer) bool { return screen }

		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan int, 1)
		go func() { ended <- p.execute(ctx, []string{"status", "--watch", "--admin", h.URL}) }() // ended by cancel
		for range 3 {
			select {
			case ticks <- noon: // taken after a look is printed
			case code := <-ended:
				t.Fatal(code, errs.String())
			}
		}
		cancel()
		if code := <-ended; code != 0 || !stopped {
			t.Error(code, stopped)
		}
		if n := strings.Count(out.String(), "QUEUE"); n < 2 {
			t.Errorf("%d views in %q", n, out.String())
		}
		if screen != strings.HasPrefix(out.String(), "\x1b[2J\x1b[H") ||
			screen != strings.Contains(out.String(), "away") {
			t.Errorf("%q", out.String())
		}
		if !screen && (!strings.Contains(errs.String(), "away") || strings.Contains(out.String(), "\x1b")) {
			t.Errorf("%q %q", out.String(), errs.String())
		}
	}
}

func TestAgesAndSizes(t *testing.T) {
	t.Parallel()
	for d, want := range map[time.Duration]string{
		-time.Hour: "0s", 0: "0s", 59 * time.Second: "59s", time.Minute: "1m", 61 * time.Second: "1m1s",
		3*time.Hour + 12*time.Minute + 9*time.Second: "3h12m", 24 * time.Hour: "1d", 30 * time.Hour: "1d6h",
	} {
		at := noon.Add(-d)
		if got := view.Age(noon, &at); got != want {
			t.Errorf("%s: %s, not %s", d, got, want)
		}
	}
	if view.Age(noon, nil) != "-" || view.Age(noon, &time.Time{}) != "-" {
		t.Error("an age of nothing")
	}
}
