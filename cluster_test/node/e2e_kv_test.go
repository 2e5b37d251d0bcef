//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"pogod/cluster_test/harness"
)

// kvTests are about what the functions for locks and values answer. They share the node of TestE2E.
var kvTests = []sharedTest{
	{"locks", nil, testLocks},
	{"values", nil, testKVValues},
	{"counters", nil, testCounters},
	{"locks and values expire", nil, testKVExpiry},
	{"limits of locks and values", plain("[queue.kv-limits]\n"), testKVLimits},
}

// kvAnswer is the JSON of any of these functions.
type kvAnswer struct {
	Code      int
	Fence     uint64
	Tied      bool
	Count     int64
	Value     *string
	ExpiresIn *float64 `json:"expires_in"`
	Lock      struct {
		Name, Owner string
		Fence       uint64
		Tied        bool
		Origin      struct{ Kind, Name, Queue, ID string }
	}
}

func parseKV(t *testing.T, text string) (a kvAnswer) {
	t.Helper()
	parseAnswer(t, text)
	if err := json.Unmarshal([]byte(text), &a); err != nil {
		t.Fatal(err)
	}
	return a
}

// lasts reports whether it expires, and has lost less than ten minutes of a time to live.
func (a kvAnswer) lasts(seconds float64) bool {
	return a.ExpiresIn != nil && *a.ExpiresIn <= seconds && *a.ExpiresIn > seconds-600
}

// kv calls a function in a page, and requires a code.
func (s *site) kv(t *testing.T, code int, f string, args ...any) kvAnswer {
	t.Helper()
	text := s.call(t, "pogo_"+f, args...).text(t)
	a := parseKV(t, text)
	if a.Code != code {
		t.Fatalf("pogo_%s(%.100s) answered %.300s, want code %d", f, fmt.Sprintf("%v", args), text, code)
	}
	return a
}

// awaitKV repeats a call until it has a code.
func (s *site) awaitKV(t *testing.T, code int, f string, args ...any) {
	t.Helper()
	harness.Eventually(t, fmt.Sprintf("pogo_%s%v answers %d", f, args, code), func() bool {
		return s.call(t, "pogo_"+f, args...).code(t) == code
	})
}

func testLocks(t *testing.T, s *site) {
	const name = "a \"lock\"\x00é"
	s.kv(t, 7, "lock_get", name)
	first := s.kv(t, 1, "lock_acquire", name, "ann", 3600, map[string]any{"tied": true})
	if first.Fence == 0 || first.Tied || !first.lasts(3600) {
		t.Errorf("taken by a page: %+v", first)
	}
	if l := s.kv(t, 1, "lock_get", name).Lock; l.Name != name || l.Owner != "ann" || l.Fence != first.Fence ||
		l.Tied || l.Origin.Kind != "page" || l.Origin.Name != "POST /call" {
		t.Errorf("%+v", l)
	}

	for _, refused := range []kvAnswer{
		s.kv(t, 7, "lock_acquire", name, "ann"),
		s.kv(t, 7, "lock_acquire", name, "bob", 0, map[string]any{"wait": 0.02}),
		s.kv(t, 7, "lock_release", name, "bob"),
		s.kv(t, 7, "lock_refresh", name, "bob", 0),
	} {
		if refused.Fence != first.Fence || !refused.lasts(3600) {
			t.Errorf("a refusal does not describe the holder's lock: %+v", refused)
		}
	}

	if a := s.kv(t, 1, "lock_refresh", name, "ann", 7200); !a.lasts(7200) || a.Fence != first.Fence {
		t.Errorf("%+v", a)
	}
	s.kv(t, 7, "kv_get", name)
	s.kv(t, 1, "kv_clear", name)
	s.kv(t, 1, "lock_release", name, "ann")
	s.kv(t, 7, "lock_release", name, "ann")

	if a := s.kv(t, 1, "lock_acquire", name, "bob"); a.Fence <= first.Fence || a.ExpiresIn != nil {
		t.Errorf("after %d: %+v", first.Fence, a)
	}
	s.kv(t, 1, "lock_force_release", name)
	s.kv(t, 7, "lock_force_release", name)
}

func testKVValues(t *testing.T, s *site) {
	has := func(want string) kvAnswer {
		t.Helper()
		a := s.kv(t, 1, "kv_get", "v:a")
		if a.Value == nil || *a.Value != want {
			t.Fatalf("%+v, want %q", a, want)
		}
		return a
	}

	s.kv(t, 1, "kv_add", "v:a", "<é\x00>", 3600)
	s.kv(t, 7, "kv_add", "v:a", "second")
	s.kv(t, 7, "kv_extend", "v:a", 0, "")
	s.kv(t, 7, "kv_delete", "v:a", "") // is not "any value"
	if a := has("<é\x00>"); !a.lasts(3600) {
		t.Errorf("%+v", a)
	}

	s.kv(t, 1, "kv_set", "v:a", "")
	if a := has(""); a.ExpiresIn != nil {
		t.Errorf("%+v", a)
	}
	s.kv(t, 1, "kv_extend", "v:a", 3600, "")
	s.kv(t, 1, "kv_extend", "v:a", 7200, nil)
	if a := has(""); !a.lasts(7200) {
		t.Errorf("%+v", a)
	}
	s.kv(t, 1, "kv_delete", "v:a", "")
	s.kv(t, 7, "kv_delete", "v:a")

	for _, key := range []string{"v:1", "v:2", "v:3", "w:1"} {
		s.kv(t, 1, "kv_set", key, "x")
	}
	s.kv(t, 1, "kv_delete", "v:3")
	if a := s.kv(t, 1, "kv_clear", "v:"); a.Count != 2 {
		t.Errorf("%+v", a)
	}
	s.kv(t, 7, "kv_get", "v:1")
	s.kv(t, 1, "kv_get", "w:1")
}

func testCounters(t *testing.T, s *site) {
	for _, c := range []struct {
		args  []any
		code  int
		count int64
	}{
		{[]any{"hits", 2, 3600}, 1, 2},
		{[]any{"hits"}, 1, 3},
		{[]any{"hits", 1, 7200, 4}, 1, 4},
		{[]any{"hits", 1, 0, 4}, 7, 4},
		{[]any{"hits", -9, 0, nil}, 1, -5},
		{[]any{"hits", 6, 0, 0}, 7, -5},
	} {
		if a := s.kv(t, c.code, "kv_increment", c.args...); a.Count != c.count || !a.lasts(3600) {
			t.Errorf("%v: %+v", c.args, a)
		}
	}

	s.kv(t, 1, "kv_set", "hits", "many")
	s.kv(t, 5, "kv_increment", "hits")
}

func testKVExpiry(t *testing.T, s *site) {
	s.kv(t, 1, "kv_set", "brief", "x", 1e-9)
	s.awaitKV(t, 7, "kv_get", "brief")

	s.kv(t, 1, "lock_acquire", "brief", "ann", 0.05)
	s.kv(t, 1, "lock_acquire", "brief", "bob", 0, map[string]any{"wait": 3600})
}

// testKVLimits holds a job all along, which a lost connection would take away.
func testKVLimits(t *testing.T, s *site) {
	code, out, errs := ran(t, s.pogodPHP(t, "-r", `
		pogo_queue_push('kv-limits', 'x');
		$job = json_decode(pogo_queue_reserve(['kv-limits'], 60));
		$x = fn (int $n) => str_repeat('x', $n);
		foreach ([
			pogo_lock_acquire($x(1024), $x(256)), pogo_kv_set($x(1024), str_repeat("\0", 1 << 20)),
			pogo_kv_get($x(1024)),
			pogo_lock_acquire($x(1025), 'o'), pogo_lock_acquire('n', $x(257)), pogo_lock_acquire($x(18 << 20), 'o'),
			pogo_kv_get($x(1025)), pogo_kv_set('k', $x((1 << 20) + 1)), pogo_kv_set('k', $x(18 << 20)),
			pogo_lock_acquire('', 'o'), pogo_lock_release('n', ''), pogo_kv_get(''), pogo_kv_set('k', "\xff"),
		] as $answer) echo json_decode($answer)->code;
		echo ' ', pogo_queue_ack('kv-limits', $job->id);`))
	if want := "1113333335555 1"; code != 0 || out != want {
		t.Errorf("%d %q %s, want %q", code, out, errs, want)
	}
}
