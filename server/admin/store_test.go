package admin

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/kv"
	"pogod/server/api"
	"pogod/server/subjects/locks"
)

// noting is the store of a complete. It notes the calls that it gets; cluster_test/node has those of a real one.
type noting struct {
	c         *complete
	acquire   func(context.Context, kv.Request) error // nil: it answers at once
	leaving   atomic.Bool
	givenBack atomic.Int32
}

func (c *complete) Store() locks.Store { return &c.store }
func (c *complete) Leaving() bool      { return c.store.leaving.Load() }

func (c *complete) HeldLocks(_ context.Context, _, from string, _ int) ([]kv.Lock, string, time.Time, error) {
	return sample[[]kv.Lock](c), from + "\x00é/", time.Now(), c.err
}

func (n *noting) did(call string, args ...any) (kv.Answer, error) {
	for i, arg := range args {
		switch p := arg.(type) {
		case *string:
			if p != nil {
				args[i] = "=" + *p
			}
		case *int64:
			if p != nil {
				args[i] = *p
			}
		}
	}
	return sample[kv.Answer](n.c), n.c.did("%s %v", call, args)
}

func (n *noting) Acquire(ctx context.Context, r kv.Request) (kv.Grant, error) {
	if n.acquire != nil {
		return kv.Grant{}, n.acquire(ctx, r)
	}
	a, err := n.did("acquire", r.Name, r.Owner, r.TTL, r.Wait, r.Origin.Kind, r.Origin.Name)
	return kv.Grant{Answer: a}, err
}

func (n *noting) GiveBack(kv.Grant) { n.givenBack.Add(1) }

func (n *noting) Release(_ context.Context, name, owner string, _ any) (kv.Answer, error) {
	return n.did("release", name, owner)
}

func (n *noting) ForceRelease(_ context.Context, name string, fence uint64) (kv.Answer, error) {
	return n.did("force", name, fence)
}

func (n *noting) Refresh(ctx context.Context, name, owner string, ttl time.Duration) (kv.Answer, error) {
	return n.Outlast(ctx, name, owner, ttl, 0)
}

func (n *noting) Outlast(_ context.Context, name, owner string, ttl time.Duration, _ uint64) (kv.Answer, error) {
	return n.did("refresh", name, owner, ttl)
}

func (n *noting) Set(_ context.Context, key, value string, ttl time.Duration) (kv.Answer, error) {
	return n.did("set", key, value, ttl)
}

func (n *noting) Add(_ context.Context, key, value string, ttl time.Duration) (kv.Answer, error) {
	return n.did("add", key, value, ttl)
}

func (n *noting) Increment(_ context.Context, key string, by int64, ttl time.Duration, to *int64) (kv.Answer, error) {
	return n.did("increment", key, by, ttl, to)
}

func (n *noting) Delete(_ context.Context, key string, expected *string) (kv.Answer, error) {
	return n.did("delete", key, expected)
}

func (n *noting) Extend(_ context.Context, key string, ttl time.Duration, expected *string) (kv.Answer, error) {
	return n.did("extend", key, ttl, expected)
}

func (n *noting) Clear(_ context.Context, prefix string) (uint64, error) {
	_, err := n.did("clear", prefix)
	return sample[uint64](n.c), err
}

func (n *noting) Holder(context.Context, string) (kv.Lock, error) {
	return sample[kv.Lock](n.c), n.c.err
}

func (n *noting) Get(context.Context, string) (kv.Value, error) {
	return sample[kv.Value](n.c), n.c.err
}

func (n *noting) Look(context.Context, string, string) (kv.Sight, error) {
	return sample[kv.Sight](n.c), n.c.err
}

func (n *noting) GetMany(_ context.Context, keys []string) ([]*string, error) {
	_, err := n.did("get many", keys)
	return []*string{new("1"), nil}, err
}

func (n *noting) SetMany(_ context.Context, keys, values []string, ttl time.Duration) error {
	_, err := n.did("set many", keys, values, ttl)
	return err
}

func (n *noting) Stats(context.Context) (kv.Stats, error) { return sample[kv.Stats](n.c), n.c.err }

func TestStoreBodies(t *testing.T) {
	t.Parallel()
	node := newComplete(false, nil)
	s, headers := serveComplete(t, node, io.Discard)
	const lock = `{"name":"n","owner":"o"`
	for _, c := range []struct{ path, body, want string }{ // want: the call, or a part of the refusal
		{"locks/acquire", lock + `}`, "acquire [n o 0s 0s api app]"},
		{"locks/acquire", lock + `,"ttl":0.1,"wait":86400}`, "acquire [n o 100ms 20s api app]"},
		{"locks/acquire", lock + `,"ttl":1e-300}`, "acquire [n o 1ns 0s api app]"},
		{"locks/release", lock + `}`, "release [n o]"},
		{"locks/refresh", lock + `,"ttl":315360000}`, "refresh [n o 87600h0m0s]"},
		{"locks/force-release", `{"name":"\u0000\ud83d\ude00"}`, "force [\x00😀 0]"},
		{"locks/force-release", `{"name":"n","fence":18446744073709551615}`, "force [n 18446744073709551615]"},
		{"kv/set", `{"key":"k","value":""}`, "set [k  0s]"},
		{"kv/add", `{"key":"k","value":"v","ttl":2}`, "add [k v 2s]"},
		{"kv/increment", `{"key":"k","limit":null}`, "increment [k 1 0s <nil>]"},
		{
			"kv/increment", `{"key":"k","by":-9223372036854775807,"limit":9007199254740993}`,
			"increment [k -9223372036854775807 0s 9007199254740993]",
		},
		{"kv/delete", `{"key":"k"}`, "delete [k <nil>]"},
		{"kv/extend", `{"key":"k","ttl":0,"expected":""}`, "extend [k 0s =]"},
		{"kv/get-many", `{"keys":["k","l"]}`, "get many [[k l]]"},
		{"kv/set-many", `{"keys":["k"],"values":["v"],"ttl":2}`, "set many [[k] [v] 2s]"},
		{"kv/clear", `{}`, "clear []"},

		{"locks/acquire", `{"name":"n"}`, "owner is required"},
		{"locks/acquire", lock + `,"tied":true}`, "unknown member"},
		{"locks/acquire", lock + `,"TTL":1}`, "unknown member"},
		{"locks/acquire", lock + `,"ttl":-1}`, "ttl must be"},
		{"locks/acquire", lock + `,"ttl":"1"}`, "ttl must be"},
		{"locks/acquire", lock + `,"ttl":null}`, "ttl must be"},
		{"locks/acquire", lock + `,"ttl":315360001}`, "ttl must be"},
		{"locks/acquire", lock + `,"wait":86401}`, "wait must be"},
		{"locks/refresh", lock + `}`, "ttl is required"},
		{"locks/force-release", `{"name":"n","fence":0}`, "fence must be"},
		{"locks/force-release", `{"name":"n","fence":null}`, "fence must be"},
		{"kv/set", `{"key":"k","value":1}`, "value must be a string"},
		{"kv/set", `{"key":"k","value":"\ud800"}`, "value has half of a surrogate pair"},
		{"kv/set", "{\"key\":\"k\",\"value\":\"\xff\"}", "in UTF-8"},
		{"kv/set", `{"key":"k","value":"v"}{}`, "must be a JSON object"},
		{"kv/increment", `{"key":"k","by":1.5}`, "by must be an integer"},
		{"kv/increment", `{"key":"k","by":9223372036854775808}`, "by must be an integer"},
		{"kv/clear", ``, "must be a JSON object"},
		{"kv/clear", `{"prefix":null}`, "prefix must be a string"},
		{"kv/clear", `{"prefx":"a"}`, "unknown member"},
	} {
		node.calls = nil
		r, body := send(t, s, request("POST", "/api/v1/"+c.path, headers[api.RoleApp], c.body))
		done := r.StatusCode == 200 && strings.Join(node.calls, "") == c.want
		refused := r.StatusCode == 400 && node.calls == nil && strings.Contains(body, c.want) &&
			strings.Contains(body, `"code":-1`)
		if !done && !refused {
			t.Errorf("%s %s: %d %s, done: %q", c.path, c.body, r.StatusCode, body, node.calls)
		}
	}

	node.calls = nil
	r, body := send(t, s, request("POST", api.GetKVStatus.Path+"/clear?prefix=a", headers[api.RoleOperate], "{}"))
	if r.StatusCode != 400 || node.calls != nil {
		t.Errorf("a prefix in the query: %d %s, done: %q", r.StatusCode, body, node.calls)
	}
}

// The longest texts fit into a request, even if each byte is escaped.
func TestStoreBodyLimits(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	nul := func(n int) string { return strings.Repeat(`\u0000`, n) }
	for path, body := range map[string]string{
		api.ListLocks.Path + "/acquire": `{"name":"` + nul(kv.MaxKey) + `","owner":"` + nul(kv.MaxOwner) + `","ttl":1,"wait":1}`,
		api.GetKVStatus.Path + "/set":   `{"key":"` + nul(kv.MaxKey) + `","value":"` + nul(kv.MaxValue) + `","ttl":1}`,
	} {
		if r, answer := send(t, s, request("POST", path, headers[api.RoleApp], body)); r.StatusCode != 200 {
			t.Errorf("%s: %d %s", path, r.StatusCode, answer)
		}
	}
}

func TestStoreStatuses(t *testing.T) {
	t.Parallel()
	a := readOpenAPI(t)
	for _, c := range []struct {
		err          error
		status, code int
	}{
		{kv.ErrHeld, 200, 7},
		{kv.ErrFull, 507, 0},
		{kv.ErrTooManyWaiters, 503, 0},
		{kv.ErrTooLarge, 413, 3},
		{command.ErrClosed, 503, 4},
		{kv.ErrInvalid, 400, 5},
		{kv.ErrNotInteger, 409, 5},
		{command.ErrOutcomeUnknown, 504, 5},
	} {
		s, headers := serveComplete(t, newComplete(true, c.err), io.Discard)
		for _, o := range a.operations() {
			ours := strings.HasPrefix(o.path, api.ListLocks.Path+"/") ||
				strings.HasPrefix(o.path, api.GetKVStatus.Path+"/")
			if !ours || c.code == 7 && o.path == api.GetKVStatus.Path+"/clear" { // it has no condition
				continue
			}
			r, body := send(t, s, a.example(o, headers[api.RoleApp], nil))
			if r.StatusCode != c.status || !strings.Contains(body, fmt.Sprintf(`"code":%d`, c.code)) ||
				!strings.Contains(body, fmt.Sprintf(`"message":%q`, c.err)) {
				t.Errorf("%s with %v: %d %s", o, c.err, r.StatusCode, body)
			}
			a.check(o, r, body)
		}
	}
}

func TestLockCursor(t *testing.T) {
	t.Parallel()
	s, headers := serveComplete(t, newComplete(false, nil), io.Discard)
	for cursor, want := range map[string]string{
		"":       `"cursor":"AMOpLw"`,
		"AMOpLw": `"cursor":"AMOpLwDDqS8"`,
		"a+b":    `"detail":"cursor must be`,
	} {
		_, body := send(t, s, request("GET", api.ListLocks.Path+"?prefix=a&limit=5&cursor="+cursor,
			headers[api.RoleApp], ""))
		if !strings.Contains(body, want) {
			t.Errorf("%q: %s", cursor, body)
		}
	}
}

// What a person frees or deletes is logged, and what an application does is not. No owner or value ever is.
func TestStoreAudit(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	s, headers := serveComplete(t, newComplete(false, nil), &log)
	for _, role := range []api.Role{api.RoleApp, api.RoleOperate} {
		for path, body := range map[string]string{
			api.ForceReleaseLock.Path:       `{"name":"a\u001b\nb"}`,
			api.ListLocks.Path + "/release": `{"name":"n","owner":"secret"}`,
			api.GetKVStatus.Path + "/set":   `{"key":"k","value":"secret"}`,
			api.GetKVStatus.Path + "/clear": `{"prefix":"shop:"}`,
		} {
			send(t, s, request("POST", path, headers[role], body))
		}
	}

	if err := s.Shutdown(t.Context()); err != nil { // then nobody writes
		t.Fatal(err)
	}
	got := log.String()
	if strings.Count(got, slog.LevelInfo.String()) != 4 || strings.Count(got, "who=operate") != 4 ||
		!strings.Contains(got, "lock=\"a\ufffd\ufffdb\" fence=0 code=1") ||
		!strings.Contains(got, "prefix=shop: count=0") || strings.Contains(got, "secret") {
		t.Error(got)
	}
}
