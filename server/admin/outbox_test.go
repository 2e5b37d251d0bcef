package admin

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/outbox"
	"pogod/server/watch/outboxes"
)

// The tests of package node use these routes with real outboxes. A queued gets only bodies that cannot be read.

func (*queued) AnswerPushEach(ctx context.Context, body []byte, o command.Origin) (*outbox.Results, error) {
	return outbox.New(nil).AnswerPushEach(ctx, body, o)
}

func (*queued) AnswerOutbox(ctx context.Context, call string, body []byte, o command.Origin) (any, error) {
	return outbox.New(nil).AnswerOutbox(ctx, call, body, o)
}

func (*queued) LastOutboxes() outboxes.List { return outboxes.List{} }

func (c *complete) AnswerPushEach(context.Context, []byte, command.Origin) (*outbox.Results, error) {
	doc := sample[outbox.Results](c)
	doc.Results = list(doc.Results)
	return &doc, c.did("push each")
}

func (c *complete) AnswerOutbox(ctx context.Context, call string, body []byte, o command.Origin) (any, error) {
	done := outbox.Done{OK: true, Code: command.Accepted}
	doc, known := map[string]any{
		"look":     outbox.Looked{Done: done, SweptAgo: sample[*float64](c)},
		"sweep":    outbox.Swept{Done: done},
		"receipts": outbox.Receipts{Done: done, Keys: list(sample[[]string](c))},
		"forget":   outbox.Forgotten{Done: done},
	}[call]
	if !known {
		return c.AnswerPushEach(ctx, body, o)
	}
	return doc, c.did("outbox %s", call)
}

func (c *complete) LastOutboxes() outboxes.List { return sample[outboxes.List](c) }

func (c *complete) ListOutboxes(context.Context) (outboxes.List, error) {
	return c.LastOutboxes(), c.err
}

func (c *complete) RemoveOutbox(_ context.Context, name string) (uint64, error) {
	return 3, c.did("remove outbox %s", name)
}

func TestOnlyPushesOfAnOutboxMayBeLong(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	for path, limit := range map[string]int{
		"pushes": maxLongBody, "outbox/check": maxLongBody, "outbox/push": maxLongBody, "outbox/sweep": maxSweepBody,
		"outbox/look": maxBody, "outbox/receipts": maxBody, "outbox/forget": maxBody,
	} {
		post := func(bytes int) int {
			r, _ := send(t, s, request("POST", "/api/v1/"+path, headers[RoleApp], strings.Repeat(" ", bytes)))
			return r.StatusCode
		}
		if status := post(min(limit, 2*maxSweepBody)); status != 200 {
			t.Errorf("%s within its limit: %d", path, status)
		}
		if limit < maxLongBody && post(limit+1) != 413 {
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
		{outboxCallsPath + "look", client.ErrNoOutboxes, 503, `"held_back":true`},
		{outboxCallsPath + "push", command.ErrOutcomeUnknown, 504, `"outcome":"unknown"`},
		{pushEachPath, client.ErrTooMany, 413, `"outcome":"nothing"`},
		{RemoveOutboxPath, outboxes.ErrInUse, 409, "outbox a/b: it is in use"},
		{RemoveOutboxPath, queue.ErrNoOutbox, 404, "outbox a/b: there is no outbox"},
	} {
		s, headers := serveComplete(t, newComplete(false, c.err), io.Discard)
		r, body := send(t, s, request("POST", c.path, headers[RoleOperate], `{"name":"a/b"}`))
		if problemOf(t, c.path, r, body) != c.status || !strings.Contains(body, c.part) {
			t.Errorf("%s with %v: %s", c.path, c.err, body)
		}
	}
}

func TestOnlyChangesOfOutboxesAreLogged(t *testing.T) {
	t.Parallel()
	log := &journal{}
	s, headers := serveComplete(t, newComplete(false, nil), log)
	post := func(role Role, path, body string) { send(t, s, request("POST", path, headers[role], body)) }
	const pushes = `{"pushes":[{"queue":"mail","payload":"secret"}]}`

	post(RoleApp, pushEachPath, pushes)
	for _, call := range outbox.Calls {
		post(RoleApp, outboxCallsPath+call, pushes)
		post(RoleOperate, outboxCallsPath+call, pushes)
	}
	post(RoleRead, outboxCallsPath+"sweep", "{}")
	post(RoleOperate, RemoveOutboxPath, `{"name":"a/b"}`)

	lines := strings.Split(strings.TrimSpace(log.String()), "\n")
	want := []string{"/push status=200", "/forget status=200", "/sweep status=403", "outbox=a/b receipts=3"}
	if !slices.EqualFunc(lines, want, strings.HasSuffix) || strings.Contains(log.String(), "secret") {
		t.Error(log)
	}
}
