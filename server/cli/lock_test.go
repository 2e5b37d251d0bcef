package cli

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/kv"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/server/subjects/locks"
)

// locked is a node with three locks.
type locked struct {
	source
	held     []kv.Lock
	passesOn bool // a lock gets a new holder as soon as somebody has asked for its holder
}

// lockedStore is the store of a locked.
type lockedStore struct {
	locks.Store
	*locked
}

func withLocks(t *testing.T) (addr string, n *locked) {
	t.Helper()
	n = &locked{source: source{s: &api.Status{}}, held: []kv.Lock{
		{Name: "bad\x1b[2J\nname", Owner: "o\x07", Fence: 5, Since: noon, Node: "n1"},
		{
			Name: "invoice:7", Owner: strings.Repeat("x", 40), Fence: 6, Since: noon.Add(-3 * time.Hour), Node: "n1",
			Tied: true, Origin: command.Origin{Kind: command.FromCommand, Name: "artisan\x1b"}.Encode(),
			Holder: kv.HolderEnded,
		},
		{
			Name: "report", Owner: "a1", Fence: 7, Since: noon.Add(-90 * time.Second), Node: "n2",
			Life: kv.Life{Clock: 1000, Expires: 181_000}, Origin: client.ParseOrigin("page POST /reports").Encode(),
		},
	}}
	return serveOpen(t, n, nil).Addr().String(), n
}

func (n *locked) Store() locks.Store { return lockedStore{locked: n} }

func (n *locked) HeldLocks(_ context.Context, prefix, from string, limit int) ([]kv.Lock, string, time.Time, error) {
	page := slices.DeleteFunc(slices.Clone(n.held), func(l kv.Lock) bool {
		return !strings.HasPrefix(l.Name, prefix) || l.Name < from
	})
	if len(page) > limit {
		return page[:limit], page[limit].Name, noon, nil
	}
	return page, "", noon, nil
}

func (s lockedStore) Holder(_ context.Context, name string) (kv.Lock, error) {
	for i, l := range s.held {
		if l.Name == name {
			if s.passesOn {
				s.held[i].Fence += 10
			}
			return l, nil
		}
	}
	return kv.Lock{}, kv.ErrFree
}

func (s lockedStore) ForceRelease(_ context.Context, name string, fence uint64) (kv.Answer, error) {
	i := slices.IndexFunc(s.held, func(l kv.Lock) bool { return l.Name == name && (fence == 0 || l.Fence == fence) })
	if i < 0 {
		return kv.Answer{}, kv.ErrNotOwner
	}
	s.held = slices.Delete(s.held, i, i+1)
	return kv.Answer{Fence: fence}, nil
}

func TestLockLs(t *testing.T) {
	t.Parallel()
	addr, _ := withLocks(t)
	ls := func(args ...string) string {
		t.Helper()
		code, out, errs := run(Deps{}, append([]string{"lock", "ls", "--admin", addr}, args...)...)
		if code != ExitDone || errs != "" {
			t.Errorf("%q: %d %s", args, code, errs)
		}
		return out
	}
	golden(t, "lock_ls.txt", ls())

	first, cursor, _ := strings.Cut(ls("--limit", "2"), "there may be more: add --cursor ")
	second := ls("--cursor", strings.TrimSpace(cursor))
	if !strings.Contains(first, "invoice:7") || strings.Contains(first, "report") || second != ls("rep") ||
		strings.Count(second, "\n") != 2 {
		t.Errorf("the pages are\n%s%s", first, second)
	}
	if out := ls("nothing"); out != "no lock\n" {
		t.Error(out)
	}
	if out := ls("bad", "--json"); !strings.HasPrefix(out, `{"locks":[{"name":"bad\u001b[2J\nname","owner":"o\u0007"`) {
		t.Error(out)
	}
	code, _, errs := run(Deps{}, "lock", "ls", "a", "b")
	if code != ExitUsage || !strings.Contains(errs, "one prefix") {
		t.Error(code, errs)
	}

	_, out, _ := run(Deps{}, "__complete", "lock", "release", "--admin", addr, "")
	if out != "invoice:7\nreport\n:4\n" {
		t.Errorf("it completes %q", out)
	}
}

func TestLockRelease(t *testing.T) {
	t.Parallel()
	const (
		holder = "for 1m30s by owner a1 on node n2, from page POST /reports"
		asked  = "release lock report, held " + holder + "? [y/N] "
		done   = "report is released: it was held " + holder + "\n"
	)
	for _, c := range []struct {
		on          screens
		args, stdin string
		passesOn    bool
		code        int
		out, errs   string // out: its beginning
	}{
		{args: "report", out: done},
		{args: "report --json", out: `{"name":"report","owner":"a1","fence":7,`},
		{args: "bad\x1b[2J\nname", out: "bad\ufffd[2J name is released: it was held for 0s by owner o\ufffd on"},
		{on: screens{true, true}, args: "report --yes", out: done},
		{on: screens{true, true}, args: "report", stdin: "y\n", out: done, errs: asked},
		{on: screens{true, true}, args: "report", stdin: "n\n", code: 1, errs: asked + "pogod: nothing was released\n"},
		{
			args: "report", passesOn: true, code: 1,
			errs: "pogod: nothing was released: the lock report has become free, or has another holder by now\n",
		},
		{
			args: "rep", code: 1,
			errs: `pogod: nobody holds the lock rep: "pogod lock ls" lists those that are held` + "\n",
		},
	} {
		addr, n := withLocks(t)
		n.passesOn = c.passesOn
		code, out, errs := runOn(c.on, Deps{Stdin: strings.NewReader(c.stdin)},
			append([]string{"lock", "release", "--admin", addr}, strings.Split(c.args, " ")...)...)
		if code != c.code || !strings.HasPrefix(out, c.out) || (out == "") != (c.out == "") || errs != c.errs ||
			(len(n.held) == 2) != (c.code == 0) {
			t.Errorf("%+v: %d %q %q, %d are held", c, code, out, errs, len(n.held))
		}
	}
}
