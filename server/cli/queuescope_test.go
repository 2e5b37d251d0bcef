package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
)

// scriptedNode answers every request with one document, and notes the requests.
type scriptedNode struct {
	address string

	mu       sync.Mutex
	requests []string
}

func newScriptedNode(t *testing.T, answer func(r *http.Request) (status int, body string)) *scriptedNode {
	t.Helper()
	n := &scriptedNode{}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body map[string]any
		_ = json.NewDecoder(r.Body).Decode(&body) // most have none

		n.mu.Lock()
		defer n.mu.Unlock()
		n.requests = append(n.requests, fmt.Sprint(r.Method, " ", r.URL, " ", body))
		status, text := answer(r)
		w.WriteHeader(status)
		fmt.Fprint(w, text)
	}))
	t.Cleanup(server.Close)
	n.address = server.Listener.Addr().String()
	return n
}

func (n *scriptedNode) asked() string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return strings.Join(n.requests, "\n")
}

func TestNoSlipMeansAllQueues(t *testing.T) {
	t.Parallel()
	n := newScriptedNode(t, func(*http.Request) (int, string) { return http.StatusOK, "{}" })
	for _, args := range []string{
		"purge", "purge|--yes", "purge||--yes", "purge|--since|1h|--yes", "purge||--all-queues|--yes",
		"purge|mail|--all-queues|--yes", "purge|--all-queues=false|--yes", "purge|--all-queues",
		"purge|--all-queues|--yes|--reason|", "purge|--all-queues|--yes|--since|", "purge|--all-queues|--yes|--before|",
		"purge|--all-queues|--yes|--search|", "purge|--all-queues|--yes|--name-contains|",
		"purge|mail|--since|1h|--since|2h", "purge|mail|--since|-1h", "purge|mail|--since|soon",
		"retry|--all", "retry||--all", "retry|--all-queues|--error|", "retry|mail|1-2|--since|1h",
		"retry|mail|1-2|--all-queues", "clear|--all-queues", "failed", "reasons|",
		"purge|mail|--wide|--yes", "retry|mail|--all|--wide", "retry|mail|--all|--error|",
	} {
		code, out, errs := run(Deps{}, strings.Split("queue|"+args+"|--admin|"+n.address, "|")...)
		if code != ExitUsage || n.asked() != "" {
			t.Fatalf("%s: %d %q %q\n%s", args, code, out, errs, n.asked())
		}
	}
}

func TestAChangeTakesWhatWasCountedAndConfirmed(t *testing.T) {
	t.Parallel()
	const since, message = "2026-01-02T03:04:05.006Z", "answered 402 \x1b[2J"
	answer := func(r *http.Request) (int, string) {
		doc := map[string]any{"count": 2, "until": "5-6", "since": since}
		if r.Method == http.MethodGet {
			doc["contents"] = map[string]any{"messages": []any{map[string]any{"text": message, "count": 1}}}
			if !r.URL.Query().Has("cursor") {
				doc["next_cursor"] = "next"
			}
		}
		text, _ := json.Marshal(doc)
		return http.StatusOK, string(text)
	}

	const counts = "GET /api/v1/jobs/count?contents=1&reason=abc&since=1h0m0s&state=failed map[]\n" +
		"GET /api/v1/jobs/count?contents=1&cursor=next&reason=abc&since=2026-01-02T03%3A04%3A05.006Z&state=failed map[]"
	const shown = "JOBS  MESSAGE\n   2  answered 402 \uFFFD[2J\n   2  (others)\n\n" +
		"delete 4 failed jobs of all queues with --reason 'abc' --since '" + since + "'? [y/N] "
	for typed, want := range map[string]string{
		"n\n": counts,
		"y\n": counts + "\nPOST /api/v1/jobs/delete map[reason:abc since:" + since + " state:failed until:5-6]",
	} {
		n := newScriptedNode(t, answer)
		_, _, errs := runOn(screens{stderr: true}, Deps{Stdin: strings.NewReader(typed)},
			strings.Fields("queue purge --all-queues --reason abc --since 1h --admin "+n.address)...)
		if n.asked() != want || !strings.Contains(errs, shown) {
			t.Errorf("%q: %q\n%s", typed, errs, n.asked())
		}
	}
}

// slowAnswer is a user who takes a minute to say yes.
type slowAnswer struct{ now *time.Time }

func (s slowAnswer) Read(b []byte) (int, error) {
	*s.now = s.now.Add(time.Minute)
	return copy(b, "y\n"), nil
}

func TestAnAgeDoesNotMoveWhileTheUserDecides(t *testing.T) {
	t.Parallel()
	for _, verb := range []string{"purge", "clear"} {
		n := newScriptedNode(t, func(*http.Request) (int, string) {
			return http.StatusOK, `{"queue":"mail","count":1}`
		})

		now := noon
		var errs strings.Builder
		p := newProgram(Deps{Stdin: slowAnswer{&now}, Stdout: &errs, Stderr: &errs})
		p.Now = func() time.Time { return now }
		p.IsTerminal = func(io.Writer) bool { return true }
		p.execute(t.Context(), strings.Fields("queue "+verb+" mail --before 1h --admin "+n.address))

		_, deletion, _ := strings.Cut(n.asked(), "DELETE ")
		if !strings.Contains(deletion, "?before=3660.000 ") ||
			!strings.Contains(errs.String(), "with --before '1h0m0s'") {
			t.Errorf("%s: %s\n%s", verb, &errs, n.asked())
		}
	}
}
