package admin

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
)

// series returns the lines of one metric, without its name.
func series(body, name string) (all []string) {
	for line := range strings.Lines(body) {
		if rest, ok := strings.CutPrefix(line, name); ok && strings.ContainsAny(rest[:1], "{ ") {
			all = append(all, strings.TrimSpace(rest))
		}
	}
	return all
}

func TestRenamedMetrics(t *testing.T) {
	t.Parallel()
	_, body := send(t, serve(t, &fake{status: some}), get("/metrics"))
	for present, former := range formerMetrics {
		if got := series(body, former); len(got) == 0 || !slices.Equal(got, series(body, present)) {
			t.Errorf("%s has %q, but %s has %q", former, got, present, series(body, present))
		}
	}
}

func TestHostUp(t *testing.T) {
	t.Parallel()
	for down, want := range map[string]string{
		"":         "",
		"web":      "web",
		"pages":    "pages web",
		"worker/a": "jobs worker/a",
		"pool/b":   "jobs pool/b",
	} {
		st := &Status{PHP: PHP{Hosts: []Host{{Name: "worker/removed"}}}}
		for _, name := range []string{"web", "pages", "worker/a", "pool/b"} {
			st.PHP.Hosts = append(st.PHP.Hosts, Host{Name: name, Processes: 2, Ready: int(flag(name != down))})
		}
		s := serve(t, &fake{status: func(context.Context, StatusOptions) (*Status, error) { return st, nil }})
		_, body := send(t, s, get("/metrics"))

		all := series(body, "pogod_php_host_up")
		var got []string
		for _, line := range all {
			if name, isDown := strings.CutSuffix(line, `"} 0`); isDown {
				got = append(got, strings.TrimPrefix(name, `{host="`))
			}
		}
		if len(all) != 5 || strings.Join(got, " ") != want {
			t.Errorf("without %q: %q", down, all)
		}
	}
}

func TestFormerFields(t *testing.T) {
	t.Parallel()
	type fields = map[string]any
	leaving, starting, serving := Process{7, "draining"}, Process{8, "starting"}, Process{9, "ready"}
	for _, c := range []struct {
		of   any
		want fields
	}{
		{Web{Processes: 4}, fields{"processes": 4.0, "threads": 4.0}},
		{Worker{Name: "a", Processes: 2}, fields{"processes": 2.0, "threads": 2.0, "host": "worker/a"}},
		{Worker{Name: "schedule/a", Processes: 1}, fields{"host": "schedule/a"}},
		{Pool{Name: "b", Processes: 3}, fields{"processes": 3.0, "threads": 3.0, "host": "pool/b"}},
		{Pool{Name: "b"}, fields{"threads": 0.0, "host": ""}},
		{Host{Running: []Process{leaving, starting, serving}}, fields{"pid": 9.0, "state": "ready"}},
		{Host{Running: []Process{leaving, starting}}, fields{"pid": 8.0, "state": "starting"}},
		{Host{Running: []Process{leaving}}, fields{"pid": 7.0, "state": "draining"}},
		{Host{Processes: 1}, fields{"pid": 0.0, "state": "starting"}},
		{Host{Processes: 1, Restarts: 1}, fields{"pid": 0.0, "state": "waiting to restart"}},
		{Host{}, fields{"pid": 0.0, "state": "stopped"}},
	} {
		var got fields
		text, err := json.Marshal(c.of)
		if err != nil || json.Unmarshal(text, &got) != nil {
			t.Fatal(err)
		}

		maps.DeleteFunc(got, func(name string, _ any) bool { return c.want[name] == nil })
		if !maps.Equal(got, c.want) {
			t.Errorf("%s lacks %v", text, c.want)
		}
	}
}

func TestFormerRequests(t *testing.T) {
	t.Parallel()
	const asJSON = "Content-Type: application/json\r\n"
	jobs, failed := QueuePath("mail", "jobs"), QueuePath("mail", "failed")
	for _, c := range []struct {
		request    string
		status     int
		body, call string
	}{
		{get(jobs + "?state=suspect&limit=5"), 200, `"state":"suspect","jobs":[],"next_cursor":null`, ""},
		{get(jobs + "?state=suspect&limit=0"), 400, "limit must be", ""},
		{get(jobs + "?state=suspect&state=ready"), 400, "state must be", ""},
		{get(QueuePath("nowhere", "jobs") + "?state=suspect"), 404, "queue nowhere", ""},
		{request("DELETE", jobs+"?state=suspect", asJSON, ""), 400, "state must be", ""},

		{get(jobs + "?pretty"), 200, "{\n  ", ""},
		{get(failed + "?pretty=1&limit=1"), 200, "{\n  ", ""},
		{request("DELETE", jobs+"?pretty", asJSON, ""), 200, "{\n  ", "clear mail"},
		{request("DELETE", failed+"?pretty", asJSON, ""), 200, "{\n  ", "purge mail"},
		{request("POST", failed+"/retry?pretty", asJSON, ""), 200, "{\n  ", "retry"},

		{request("POST", failed+"/retry", asJSON, `{"error": "", "before": 0}`), 200, `"count"`, "retry"},
		{request("POST", failed+"/retry", asJSON, `{"tag": ""}`), 400, "not empty", ""},
	} {
		q := &queued{fake: &fake{}}
		r, body := send(t, serve(t, q), c.request)

		q.mu.Lock()
		calls := strings.Join(q.calls, "; ")
		q.mu.Unlock()
		asked := strings.HasPrefix(calls, c.call) && (calls == "") == (c.call == "")
		if r.StatusCode != c.status || !strings.Contains(body, c.body) || !asked {
			t.Errorf("%q: %s %s, after %q", c.request, r.Status, body, calls)
		}
	}
}
