package admin

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

// The role app has a route for each PHP function, the list of locks, the report of scheduled tasks, and no other.
func TestRoutesOfApp(t *testing.T) {
	t.Parallel()
	want := []string{
		"GET /healthz", "GET /readyz", "GET /session",
		"GET /queues", "GET /queues/{queue}", "POST /queues/{queue}/pause", "POST /queues/{queue}/resume",
		"GET /queues/{queue}/jobs", "POST /queues/{queue}/jobs", "DELETE /queues/{queue}/jobs",
		"POST /queues/{queue}/jobs/batch", "DELETE /queues/{queue}/jobs/{job}",
		"GET /queues/{queue}/failed", "DELETE /queues/{queue}/failed", "DELETE /queues/{queue}/failed/{job}",
		"POST /queues/{queue}/failed/{job}/retry", "POST /queues/{queue}/failed/{job}/restart",
		"POST /queues/{queue}/signals", "POST /apps/{app}/events",
		"GET /locks", "GET /locks/holder", "POST /locks/acquire", "POST /locks/release", "POST /locks/force-release",
		"POST /locks/refresh", "GET /kv/value", "POST /kv/set", "POST /kv/add", "POST /kv/increment", "POST /kv/delete",
		"POST /kv/extend", "POST /kv/clear", "GET /locks/look", "POST /kv/get-many", "POST /kv/set-many",
		"POST /pushes", "POST /outbox/check", "POST /outbox/look", "POST /outbox/push", "POST /outbox/sweep",
		"POST /outbox/receipts", "POST /outbox/forget", "POST /schedules/{schedule}/tasks",
		"POST /remote-schedulers/{scheduler}/tasks", "GET /setup",
		"POST /offers", "POST /queues/{queue}/offers/{offer}/accept", "POST /queues/{queue}/offers/{offer}/decline",
		"GET /queues/{queue}/deliveries/{delivery}/steps", "GET /queues/{queue}/jobs/{job}/steps",
		"GET /laravel/failed", "GET /laravel/failed/count", "GET /laravel/failed/find", "DELETE /laravel/failed",
		"GET /handles/{handle}", "POST /beats", "GET /rollout", "GET /membership", "POST /refills",
		"GET /queues/{queue}/deliveries/{delivery}/children", "POST /queues/{queue}/deliveries/{delivery}/children",
		"POST /queues/{queue}/deliveries/{delivery}/join",
	}
	for _, verb := range []string{"ack", "release", "fail", "postpone", "touch", "report", "steps", "sleep", "wait"} {
		want = append(want, "POST /queues/{queue}/deliveries/{delivery}/"+verb)
	}
	var got []string
	for _, r := range api.Routes() {
		if r.Roles.Has(api.RoleApp) {
			got = append(got, r.Method+" "+strings.TrimPrefix(r.Path, "/api/v1"))
		}
		if !r.Roles.Has(api.RoleAdmin) || (r.Roles.Has(api.RoleApp) || r.Roles.Has(api.RoleRead)) &&
			!r.Roles.Has(api.RoleOperate) {
			t.Errorf("%s %s: a role lacks what a lower one has", r.Method, r.Path)
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestAppHasNoFilters(t *testing.T) {
	t.Parallel()
	node := newComplete(false, nil)
	s, headers := serveComplete(t, node, io.Discard)
	for line, want := range map[string]int{
		"GET jobs?state=failed&limit=1&pretty": 200, "GET jobs?text=a": 403, "GET failed?tag=a": 403,
		"DELETE jobs?pretty": 200, "DELETE jobs?state=completed": 403, "DELETE failed?before=1": 403,
	} {
		node.calls = nil
		method, path, _ := strings.Cut(line, " ")
		r, body := send(t, s, request(method, admintest.QueuePath("mail")+"/"+path, headers[api.RoleApp], ""))
		if r.StatusCode != want || want != 200 && node.calls != nil {
			t.Error(line, r.StatusCode, body, node.calls)
		}
	}
}

func TestRoutineOfAppIsNotLogged(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, headers := serveComplete(t, newComplete(false, nil), log)
	for path, body := range map[string]string{
		admintest.QueuePath("mail", "jobs"):          `{"payload":""}`,
		admintest.QueuePath("mail", "jobs", "batch"): `{"payloads":[]}`,
		"/api/v1/apps/shop/events":                   `{"channels":[],"event":"","data":"1"}`,
	} {
		send(t, s, request("POST", path, headers[api.RoleApp], body))
	}
	if log.String() != "" {
		t.Error(log)
	}

	send(t, s, request("DELETE", admintest.QueuePath("mail", "jobs"), headers[api.RoleApp], ""))
	send(t, s, request("POST", admintest.QueuePath("mail", "jobs"), headers[api.RoleOperate], `{"payload":""}`))
	if !strings.Contains(log.String(), "who=app") || !strings.Contains(log.String(), "who=operate") {
		t.Error(log)
	}
}

func TestProblemsSayTheOutcome(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		err          error
		method, want string
	}{
		{queue.ErrFull, "POST", "507 0 nothing 0"},
		{queue.ErrShuttingDown, "POST", "503 4 nothing 0"},
		{command.ErrNotTaken, "POST", "503 5 nothing 0"},
		{command.ErrOutcomeUnknown, "POST", "504 5 unknown 0"},
		{command.ErrNotTaken, "DELETE", "503 5 partial 5"},
		{command.ErrOutcomeUnknown, "DELETE", "504 5 unknown 5"},
	} {
		s, headers := serveComplete(t, newComplete(false, c.err), io.Discard)
		body := map[string]string{"POST": `{"payload":""}`}[c.method]
		_, body = send(t, s, request(c.method, admintest.QueuePath("mail", "jobs"), headers[api.RoleApp], body))

		var p struct {
			Status, Code, Count int
			Outcome, Message    string
		}
		err := json.Unmarshal([]byte(body), &p)
		got := fmt.Sprintf("%d %d %s %d", p.Status, p.Code, p.Outcome, p.Count)
		if err != nil || got != c.want || p.Message != c.err.Error() {
			t.Errorf("%s with %v: %s", c.method, c.err, body)
		}
	}
}

func TestNodeThatDoesNotServeHasDoneNothing(t *testing.T) {
	t.Parallel()
	s := serve(t, &fake{ready: io.EOF})
	r, body := send(t, s, request("POST", admintest.QueuePath("mail", "jobs"), asJSON, `{"payload":""}`))
	if r.StatusCode != 503 || !strings.Contains(body, `"outcome":"nothing"`) || !strings.Contains(body, "(EOF)") {
		t.Error(r.StatusCode, body)
	}
}

func TestRoutineOfAnApplicationThatMayOperateIsNotLogged(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, headers := serveComplete(t, newComplete(false, nil), log)
	operator := headers[api.RoleOperate]
	const agent = "User-Agent: pogod-php\r\n"
	push := func(headers string) string {
		return request("POST", api.GetQueue.At("mail")+"/jobs", headers, `{"payload":"a"}`)
	}

	for name, c := range map[string]struct {
		request  string
		isLogged bool
	}{
		"its push":            {push(operator + agent), false},
		"its pause":           {request("POST", api.GetQueue.At("mail")+"/pause", operator+agent, ""), true},
		"a push for its user": {push(operator + agent + "Pogod-Role: operate\r\n"), true},
		"a push in a session": {push(signedIn(t, s, "token", tokenIn(operator)) + agent), true},
		"a push of a reader":  {push(headers[api.RoleRead] + agent), true},
	} {
		before := log.String()
		send(t, s, c.request)
		if isLogged := log.String() != before; isLogged != c.isLogged {
			t.Errorf("%s: the log is %s", name, log)
		}
	}
}
