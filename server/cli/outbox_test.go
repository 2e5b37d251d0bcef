package cli

import (
	"context"
	"strings"
	"testing"

	"pogod/server/api"
	"pogod/server/subjects/outboxes"
)

// outboxNode is a node with three outboxes.
type outboxNode struct {
	source
	removed chan string
}

func withOutboxes(t *testing.T) (addr string, n *outboxNode) {
	t.Helper()
	n = &outboxNode{source{s: &api.Status{}}, make(chan string, 1)}
	return serveOpen(t, n, nil).Addr().String(), n
}

type watcher struct{ *outboxNode }

func (n *outboxNode) Outboxes() outboxes.Outboxes { return watcher{n} }
func (watcher) Last() api.OutboxList              { return api.OutboxList{} }

func (watcher) List(context.Context) (api.OutboxList, error) {
	return api.OutboxList{Outboxes: []api.Outbox{
		{
			Name: "bad\x1b[2J\nname", Waiting: 12, Refused: 2, Refusal: "no\x07\nqueue", OldestAge: new(3700.5),
			Sweeper: "web\x1b:7", SweptAgo: new(300.0), Stale: true, Problem: "nobody sweeps it", Advice: "start it",
		},
		{Name: "mysql/shop", Sweeper: "web1:7", SweptAgo: new(1.2), Receipts: 4100},
		{Name: "new", Stale: true, Receipts: 1},
	}}, nil
}

func (n watcher) Remove(_ context.Context, name string) (uint64, error) {
	n.removed <- name
	return 7, nil
}

func TestOutboxLs(t *testing.T) {
	t.Parallel()
	addr, _ := withOutboxes(t)
	_, out, errs := run(Deps{}, "outbox", "ls", "--admin", addr)
	golden(t, "outbox_ls.txt", out+errs)

	_, out, _ = run(Deps{}, "__complete", "outbox", "remove", "--admin", addr, "")
	if out != "mysql/shop\nnew\n:4\n" {
		t.Errorf("it completes %q", out)
	}
}

func TestOutboxRemove(t *testing.T) {
	t.Parallel()
	const asked, done = "remove outbox a/b, and its receipts? [y/N] ", "a/b is removed (receipts: 7)\n"
	for _, c := range []struct {
		on                screens
		args, stdin, want string
	}{
		{args: "a/b", want: done},
		{args: "a/b --json", want: `{"name":"a/b","receipts":7}` + "\n"},
		{on: screens{true, true}, args: "a/b --yes", want: done},
		{on: screens{true, true}, args: "a/b", stdin: "y\n", want: asked + done},
		{on: screens{true, true}, args: "a/b", stdin: "n\n", want: asked + "pogod: nothing was removed\n"},
	} {
		addr, n := withOutboxes(t)
		code, out, errs := runOn(c.on, Deps{Stdin: strings.NewReader(c.stdin)},
			append([]string{"outbox", "remove", "--admin", addr}, strings.Fields(c.args)...)...)
		if errs+out != c.want || (len(n.removed) == 1) != (code == ExitDone) {
			t.Errorf("%+v: %d %q %q", c, code, out, errs)
		}
	}
}
