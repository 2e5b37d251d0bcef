package admin

import (
	"strings"
	"testing"

	"pogod/server/admin/admintest"
)

func TestQueriesOfListsAndChanges(t *testing.T) {
	t.Parallel()
	const asJSON = "Content-Type: application/json\r\n"
	jobs, failed := admintest.QueuePath("mail", "jobs"), admintest.QueuePath("mail", "failed")
	for _, c := range []struct {
		request    string
		status     int
		body, call string
	}{
		{get(jobs + "?state=suspect"), 400, "state must be", ""},

		{get(jobs + "?pretty"), 200, "{\n  ", ""},
		{get(failed + "?pretty=1&limit=1"), 200, "{\n  ", ""},
		{request("DELETE", jobs+"?pretty", asJSON, ""), 200, "{\n  ", "clear mail"},
		{request("DELETE", failed+"?pretty", asJSON, ""), 200, "{\n  ", "purge mail"},
		{request("POST", failed+"/retry?pretty", asJSON, ""), 200, "{\n  ", "retry"},

		{request("POST", failed+"/retry", asJSON, `{"before": 0}`), 200, `"count"`, "retry"},
		{request("POST", failed+"/retry", asJSON, `{"error": ""}`), 400, "not empty", ""},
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
