package admin

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/outbox"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/subjects/outboxes"
)

// The tests of package node use these routes with real outboxes. A queued gets only bodies that cannot be read.

const outboxCallsPath = "/api/v1/outbox/"

func (c *complete) AnswerPushEach(context.Context, []byte, command.Origin) (*outbox.Results, error) {
	doc := sample[outbox.Results](c)
	doc.Results = lists.OrEmpty(doc.Results)
	return &doc, c.did("push each")
}

func (c *complete) Check(ctx context.Context, body []byte) (*outbox.Results, error) {
	return c.AnswerPushEach(ctx, body, command.Origin{})
}

func (c *complete) Push(ctx context.Context, body []byte, o command.Origin) (*outbox.Results, error) {
	return c.AnswerPushEach(ctx, body, o)
}

var accepted = queuejson.Done{OK: true, Code: command.Accepted}

func (c *complete) Look(context.Context, []byte) (*outbox.Looked, error) {
	return &outbox.Looked{Done: accepted, SweptAgo: sample[*float64](c)}, c.did("outbox look")
}

func (c *complete) Sweep(context.Context, []byte) (*outbox.Swept, error) {
	return &outbox.Swept{Done: accepted}, c.did("outbox sweep")
}

func (c *complete) Receipts(context.Context, []byte) (*outbox.Receipts, error) {
	return &outbox.Receipts{Done: accepted, Keys: lists.OrEmpty(sample[[]string](c))}, c.did("outbox receipts")
}

func (c *complete) Forget(context.Context, []byte) (*outbox.Forgotten, error) {
	return &outbox.Forgotten{Done: accepted}, c.did("outbox forget")
}

type watcher struct{ *complete }

func (c *complete) Outboxes() outboxes.Outboxes { return watcher{c} }
func (c watcher) Last() api.OutboxList          { return sample[api.OutboxList](c.complete) }

func (c watcher) List(context.Context) (api.OutboxList, error) {
	return c.Last(), c.err
}

func (c watcher) Remove(_ context.Context, name string) (uint64, error) {
	return 3, c.did("remove outbox %s", name)
}

func TestOnlyPushesOfAnOutboxMayBeLong(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	for path, limit := range map[string]int{
		"pushes": api.LongBody, "outbox/check": api.LongBody, "outbox/push": api.LongBody,
		"outbox/sweep": api.SweepOutbox.MaxBody,
		"outbox/look":  api.ShortBody, "outbox/receipts": api.ShortBody, "outbox/forget": api.ShortBody,
	} {
		post := func(bytes int) int {
			r, _ := send(t, s, request("POST", "/api/v1/"+path, headers[api.RoleApp], strings.Repeat(" ", bytes)))
			return r.StatusCode
		}
		if status := post(min(limit, 2*api.SweepOutbox.MaxBody)); status != 200 {
			t.Errorf("%s within its limit: %d", path, status)
		}
		if limit < api.LongBody && post(limit+1) != 413 {
			t.Errorf("%s takes more than %d bytes", path, limit)
		}
	}
}

func TestProblemsOfOutboxes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		path   string
		err    error
		status int
		part   string
	}{
		{outboxCallsPath + "sweep", queue.ErrOutboxLimit, 507, `"code":5`},
		{outboxCallsPath + "push", command.ErrOutcomeUnknown, 504, `"outcome":"unknown"`},
		{api.PushEach.Path, client.ErrTooMany, 413, `"outcome":"nothing"`},
		{api.RemoveOutbox.Path, outboxes.ErrInUse, 409, "outbox a/b: it is in use"},
		{api.RemoveOutbox.Path, queue.ErrNoOutbox, 404, "outbox a/b: there is no outbox"},
	} {
		s, headers := serveComplete(t, newComplete(false, c.err), io.Discard)
		r, body := send(t, s, request("POST", c.path, headers[api.RoleOperate], `{"name":"a/b"}`))
		if problemOf(t, c.path, r, body) != c.status || !strings.Contains(body, c.part) {
			t.Errorf("%s with %v: %s", c.path, c.err, body)
		}
	}
}

func TestOnlyChangesOfOutboxesAreLogged(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, headers := serveComplete(t, newComplete(false, nil), log)
	post := func(role api.Role, path, body string) { send(t, s, request("POST", path, headers[role], body)) }
	const pushes = `{"pushes":[{"queue":"mail","payload":"secret"}]}`

	post(api.RoleApp, api.PushEach.Path, pushes)
	for _, call := range outbox.Calls {
		post(api.RoleApp, outboxCallsPath+call, pushes)
		post(api.RoleOperate, outboxCallsPath+call, pushes)
	}
	post(api.RoleRead, outboxCallsPath+"sweep", "{}")
	post(api.RoleOperate, api.RemoveOutbox.Path, `{"name":"a/b"}`)

	lines := strings.Split(strings.TrimSpace(log.String()), "\n")
	want := []string{"/push status=200", "/forget status=200", "/sweep status=403", "outbox=a/b receipts=3"}
	if !slices.EqualFunc(lines, want, strings.HasSuffix) || strings.Contains(log.String(), "secret") {
		t.Error(log)
	}
}
