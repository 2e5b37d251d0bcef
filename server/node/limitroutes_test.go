package node

import (
	"io"
	"net/http"
	"strings"
	"testing"
)

// expect sends a request such as "GET /queues", and demands some parts in its answer, which it returns.
func (n searchedNode) expect(line, body string, parts ...string) []byte {
	n.t.Helper()
	method, path, _ := strings.Cut(line, " ")
	address := "http://" + n.admin.tcp.Addr().String() + "/api/v1" + path
	req, _ := http.NewRequestWithContext(n.t.Context(), method, address, strings.NewReader(body))
	req.Header.Set("Content-Type", "application/json")
	req.Close = true

	r, err := http.DefaultClient.Do(req)
	if err != nil {
		n.t.Fatal(err)
	}
	defer r.Body.Close()
	answer, err := io.ReadAll(r.Body)
	for _, part := range parts {
		if !strings.Contains(string(answer), part) {
			n.t.Errorf("%s: no %s in %s (%v)", line, part, answer, err)
		}
	}
	return answer
}

func TestGroupsAndLimitsOverHTTP(t *testing.T) {
	t.Parallel()
	n := newSearchedNode(t)
	n.expect("POST /queues/mail/jobs/batch", `{"payloads":["a","b"],"group":"acme"}`, `"ids"`)
	n.expect("POST /queues/mail/jobs", `{"payload":"c","group":"bolt"}`, `"id"`)
	n.expect("GET /queues/mail/jobs/count?group=acme", "", `"count":2`)
	n.expect("GET /jobs/count?group=bolt", "", `"count":1,`)

	n.expect("POST /queues/mail/pause", `{"for":3600,"group":"acme"}`, `"paused":true`)
	n.expect("GET /queues/mail/groups?limit=1", "",
		`"total":2,"groups":[{"group":"acme","pending":2,"reserved":0,"held_until":"`, `"waits_for":"group_hold"}]`)
	n.expect("GET /jobs?group=acme", "", `"group":"acme","waits_for":"group_hold"`)
	n.expect("POST /jobs/delete", `{"state":"ready","group":"bolt"}`, `"count":1,`)
	n.expect("GET /overview", "", `"limited":[{"queue":"mail","waits_for":"group_hold"}]`, `"limits":true`)
	n.expect("POST /queues/mail/resume", `{"group":"acme"}`, `"paused":false`)
	n.expect("GET /queues/mail/groups", "", `"held_until":null,"waits_for":""}]`)

	n.expect("POST /queues/mail/limits", `{"for":3600,"concurrency":5,"group_rate":"2/m"}`,
		`"limits":{"concurrency":5,"rate":"","group_concurrency":0,"group_rate":"2/m"}`,
		`"configured_limits":{"concurrency":0,`, `"override_until":"`)
	n.expect("DELETE /queues/mail/limits", "", `"limits":{"concurrency":0,`, `"override_until":null`)

	n.expect("POST /queues/mail/pause", `{"for":3600}`, `"paused":true`)
	n.expect("GET /queues/mail", "", `"waits_for":"pause"`, `"paused_until":"`)
	n.expect("GET /queues/other/groups", "", `"status":404`)
}
