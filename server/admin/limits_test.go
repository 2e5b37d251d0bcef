package admin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/internal/pinned"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

func (q *queued) PauseFor(_ context.Context, name string, d time.Duration) error {
	return q.did("pause %s for %s", name, d)
}

func (q *queued) HoldGroup(_ context.Context, name, group string, d time.Duration) error {
	return q.did("hold %s of %s for %s", group, name, d)
}

func (q *queued) PauseName(_ context.Context, name, jobName string, d time.Duration) error {
	return q.did("pause %s of %s for %s", jobName, name, d)
}

func (q *queued) ResumeName(_ context.Context, name, jobName string) error {
	return q.did("resume the name %s of %s", jobName, name)
}

func (q *queued) ResumeGroup(_ context.Context, name, group string) error {
	return q.did("resume %s of %s", group, name)
}

func orDash[T any](p *T) string {
	if p == nil {
		return "-"
	}
	return fmt.Sprintf("<%v>", *p)
}

func (q *queued) Override(_ context.Context, name string, o queue.Override, d time.Duration) error {
	return q.did("limit %s %s %s %s %s for %s",
		name, orDash(o.Concurrency), orDash(o.Rate), orDash(o.GroupConcurrency), orDash(o.GroupRate), d)
}

func (q *queued) Groups(context.Context, string, int) ([]queuejson.GroupStatus, error) {
	var full queuejson.GroupStatus
	pinned.Fill(&full)
	return []queuejson.GroupStatus{full, {Group: "small"}}, q.err
}

func toMail(method, below, body string) string {
	return request(method, api.ListQueues.Path+"/mail/"+below, asJSON, body)
}

func TestPausesAndLimits(t *testing.T) {
	t.Parallel()
	node := &queued{fake: &fake{}}
	s := serve(t, node)
	for _, c := range []struct{ below, body, answer, call string }{
		{"pause", `{"for":0}`, `{"queue":"mail","paused":true}`, "pause mail"},
		{"pause", `{"for":1.5}`, `"paused":true,"for":1.5}`, "pause mail for 1.5s"},
		{"pause", `{"for":1e-12}`, `"paused":true`, "pause mail for 1ns"},
		{"pause", `{"for":30,"group":"acme"}`, `true,"group":"acme","for":30}`, "hold acme of mail for 30s"},
		{"resume", `{}`, `{"queue":"mail","paused":false}`, "resume mail"},
		{"resume", `{"group":"acme"}`, `"paused":false,"group":"acme"}`, "resume acme of mail"},
		{"pause", `{"name":"A\\B"}`, `"paused":true,"name":"A\\B"}`, `pause A\B of mail for 0s`},
		{"pause", `{"name":"Send","for":30}`, `"name":"Send","for":30}`, "pause Send of mail for 30s"},
		{"resume", `{"name":"Send"}`, `"paused":false,"name":"Send"}`, "resume the name Send of mail"},
		{"limits", `{"for":60,"concurrency":5,"rate":null}`, `"limits":{`, "limit mail <5> - - - for 1m0s"},
		{
			"limits", `{"for":1,"rate":"10/s","group_concurrency":0,"group_rate":""}`, `"limits":{`,
			"limit mail - <10/s> <0> <> for 1s",
		},
	} {
		node.calls = nil
		r, body := send(t, s, toMail("POST", c.below, c.body))
		if r.StatusCode != 200 || !strings.Contains(body, c.answer) || strings.Join(node.calls, ", ") != c.call {
			t.Errorf("%s %s: %d %s, done: %q", c.below, c.body, r.StatusCode, body, node.calls)
		}
	}
}

func TestBadPausesAndLimitsChangeNothing(t *testing.T) {
	t.Parallel()
	node := &queued{fake: &fake{}}
	s := serve(t, node)
	for _, c := range []struct{ below, body, want string }{
		{"pause", `{"for":-1}`, "for must be seconds"},
		{"pause", `{"for":"30"}`, "for must be seconds"},
		{"pause", `{"for":1e99}`, "for must be seconds"},
		{"pause", `{"seconds":30}`, "unknown member"},
		{"pause", `{"group":"acme"}`, "a group is paused for a time"},
		{"pause", `{"for":30,"group":""}`, "group must be a string of 1 to 128 bytes"},
		{"pause?for=30", ``, "for belongs in the body"},
		{"resume?group=acme", ``, "group belongs in the body"},
		{"resume", `{"group":null}`, "group must be"},
		{"resume", `{"group":"` + strings.Repeat("x", 129) + `"}`, "group must be"},
		{"resume", `{"for":30}`, "unknown member"},
		{"pause", `{"name":""}`, "name must be a string of 1 to"},
		{"pause", `{"name":"Send","group":"acme","for":1}`, "but not both"},
		{"pause?name=Send", ``, "name belongs in the body"},
		{"resume", `{"name":null}`, "name must be"},
		{"resume", `{"name":"` + strings.Repeat("x", command.MaxName+1) + `"}`, "name must be"},
		{"resume", `{"name":"Send","group":"acme"}`, "but not both"},
		{"limits", ``, "the body must be a JSON object"},
		{"limits", `{"concurrency":1}`, "for is required"},
		{"limits", `{"for":0,"concurrency":1}`, "use DELETE"},
		{"limits", `{"for":1,"rate":null}`, "give at least one of"},
		{"limits", `{"for":1,"concurrency":-1}`, "concurrency must be a whole number"},
		{"limits", `{"for":1,"group_concurrency":1000001}`, "group_concurrency must be a whole number"},
		{"limits", `{"for":1,"rate":10}`, "rate must be a string"},
		{"limits", `{"for":1,"concurrency":1,"group_rate":"fast"}`, "group_rate must be written like"},
	} {
		r, body := send(t, s, toMail("POST", c.below, c.body))
		if r.StatusCode != 400 || !strings.Contains(body, c.want) || node.calls != nil {
			t.Errorf("%s %s: %d %s, done: %q", c.below, c.body, r.StatusCode, body, node.calls)
		}
	}
}

func TestTooManyPausedNamesAreAConflict(t *testing.T) {
	t.Parallel()
	s := serve(t, &queued{fake: &fake{}, err: queue.ErrTooManyPauses})
	if r, body := send(t, s, toMail("POST", "pause", `{"name":"Send"}`)); r.StatusCode != 409 ||
		!strings.Contains(body, "resume one, or pause the queue") {
		t.Errorf("%d %s", r.StatusCode, body)
	}
}

func TestOnlyTheFeatureLevelIsHeldBack(t *testing.T) {
	t.Parallel()
	for err, held := range map[error]bool{command.ErrHeldBack: true, command.ErrNotAccepted: false} {
		s := serve(t, &queued{fake: &fake{}, err: err})
		for _, asked := range []string{toMail("POST", "pause", `{"for":1}`), toMail("DELETE", "limits", "")} {
			r, body := send(t, s, asked)
			if r.StatusCode != 503 || strings.Contains(body, `"held_back":true`) != held {
				t.Errorf("%v: %d %s", err, r.StatusCode, body)
			}
		}
	}
}

// crowded is a node whose queues have very many groups.
type crowded struct{ *viewed }

func (crowded) Queue(_ context.Context, name string) (api.Queue, error) {
	return api.Queue{Queue: name, Groups: 500_000}, nil
}

func (c crowded) Groups(_ context.Context, name string, limit int) ([]queuejson.GroupStatus, error) {
	c.readings.Add(1)
	return slices.Repeat([]queuejson.GroupStatus{{Group: "of " + name}}, limit), nil
}

// It does not run in parallel, because the changes of other tests would count too.
func TestGroupsAreSharedUntilAChange(t *testing.T) {
	node := crowded{newViewed()}
	s := serve(t, node)
	ask := func(name, query string, want int) {
		t.Helper()
		_, body := send(t, s, get(admintest.QueuePath(name, "groups")+query))
		if strings.Count(body, `"of `+name) != want || !strings.Contains(body, `"total":500000`) {
			t.Errorf("%s%s: %.200s", name, query, body)
		}
	}

	begin := time.Now()
	ask("mail", "?limit=2", 2)
	ask("mail", "", 100)
	ask("mail", "?limit=1000", 1000)
	before := node.readings.Load()
	if before > 1+int64(time.Since(begin)/time.Second) {
		t.Errorf("the groups were read %d times in %s", before, time.Since(begin))
	}

	ask("other", "?limit=1", 1)
	send(t, s, toMail("POST", "resume", `{"group":"acme"}`))
	ask("mail", "?limit=1", 1)
	if n := node.readings.Load() - before; n != 2 {
		t.Errorf("another queue and a change caused %d readings", n)
	}
}
