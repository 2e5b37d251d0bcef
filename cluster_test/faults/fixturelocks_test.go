package faults_test

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/kv"
)

// The locks and values of the story, and how they are checked.

const (
	storePath  = "kv"
	lockPath   = "locks/holder?name="
	valuePath  = "kv/value?key="
	tiedLock   = "tied"
	briefLock  = "brief" // these two end before storyDelay does
	briefValue = "brief"
)

// storePaths are those of the answers that an account has.
var storePaths = []string{
	storePath,
	lockPath + "lasting", lockPath + briefLock, lockPath + tiedLock, lockPath + "released", lockPath + "forced",
	lockPath + leaseLock, lockPath + untiedLock,
	valuePath + "text", valuePath + briefValue, valuePath + "count", valuePath + "deleted", valuePath + "cleared/1",
}

// locksAndValues uses each of their commands.
func (s *story) locksAndValues() {
	do := func(path string, body fields) fields {
		s.T.Helper()
		answer := askAPI(s.Node, "POST", path, asJSON(body))
		if answer["ok"] != true {
			s.T.Fatalf("%s %v was answered %v", path, body, answer)
		}
		return answer
	}

	do("kv/set", fields{"key": "text", "value": "zoë ✓"})
	do("kv/add", fields{"key": briefValue, "value": "soon gone", "ttl": 600})
	do("kv/extend", fields{"key": briefValue, "ttl": storyHold.Seconds(), "expected": "soon gone"})
	do("kv/increment", fields{"key": "count", "by": 50, "ttl": 86400, "limit": 100})
	do("kv/increment", fields{"key": "count", "by": -8})
	for _, key := range []string{"deleted", "cleared/1", "cleared/2"} {
		do("kv/set", fields{"key": key, "value": "x"})
	}
	do("kv/delete", fields{"key": "deleted", "expected": "x"})
	do("kv/clear", fields{"prefix": "cleared/"})

	do("locks/acquire", fields{"name": "lasting", "owner": "ada"})
	for range 3 {
		askAPI(s.Node, "POST", "locks/acquire", `{"name":"lasting","owner":"too late"}`)
	}
	do("locks/acquire", fields{"name": briefLock, "owner": "bob", "ttl": 600})
	do("locks/refresh", fields{"name": briefLock, "owner": "bob", "ttl": storyHold.Seconds()})
	s.holder.must(1, link.Request(nil, link.LockAcquire).String(tiedLock).String("cy").Int(0).Int(0).Int(1).
		String("page GET /report"))
	for range 2 {
		do("locks/acquire", fields{"name": "forced", "owner": "di"})
		do("locks/force-release", fields{"name": "forced"})
	}

	// No record has the highest fence.
	s.Fence = do("locks/acquire", fields{"name": "released", "owner": "ed"}).number("fence")
	do("locks/release", fields{"name": "released", "owner": "ed"})
}

// storeAnswers asks a node about the locks and values of the story.
func storeAnswers(n *harness.Node) map[string]fields {
	n.T.Helper()
	answers := map[string]fields{}
	for _, path := range storePaths {
		doc := askAPI(n, "GET", path, "")
		withExpiry(doc, doc.number("clock"))
		if lock, held := doc["lock"].(map[string]any); held {
			withExpiry(lock, doc.number("clock"))
		}
		delete(doc, "clock")
		delete(doc, "message")
		answers[path] = doc
	}
	return answers
}

// withExpiry replaces the time that is left by the cluster time at which it ends, in milliseconds.
func withExpiry(doc fields, clock float64) {
	if left, expires := doc["expires_in"].(float64); expires {
		doc["expires_at"] = clock + math.Round(left*1000)
		delete(doc, "expires_in")
	}
}

func isHeld(n *harness.Node, path string) bool { return askAPI(n, "GET", path, "")["ok"] == true }

// storeAfterRestart returns the answers of the account, except that a tied lock has ended with its node or its lease.
func (o *opening) storeAfterRestart() map[string]fields {
	want := maps.Clone(o.Store)
	orphanLock(want, tiedLock)
	if o.isRestored() {
		orphanLock(want, leaseLock)
	}
	if o.name == "backup" { // which this version restores
		addValue(want, len(kv.LastRestoreKey)+len(strconv.FormatInt(time.Now().UnixMilli(), 10)))
	}
	return want
}

// addValue counts one more value in the answers.
func addValue(want map[string]fields, bytes int) {
	store := maps.Clone(want[storePath])
	values := fields(store["values"].(map[string]any))
	store["values"] = map[string]any{"keys": values.number("keys") + 1, "bytes": values.number("bytes") + float64(bytes)}
	want[storePath] = store
}

// orphanLock ends a tied lock in the answers, if it is held there.
func orphanLock(want map[string]fields, name string) {
	if want[lockPath+name]["ok"] != true {
		return
	}

	want[lockPath+name] = fields{"ok": false}
	store := maps.Clone(want[storePath])
	locks := store["locks"].(map[string]any)
	totals := maps.Clone(store["totals"].(map[string]any))
	store["locks"] = map[string]any{"keys": fields(locks).number("keys") - 1}
	totals["orphaned"] = fields(totals).number("orphaned") + 1
	store["totals"] = totals
	want[storePath] = store
}

// hasStore compares a node's locks and values with the account.
func (o *opening) hasStore(n *harness.Node) {
	if o.Store == nil {
		return
	}
	want, got := o.storeAfterRestart(), storeAnswers(n)
	for _, path := range slices.Sorted(maps.Keys(want)) {
		for _, difference := range differences(path, want[path], got[path]) {
			o.T.Error(difference)
		}
	}
}

// storeGoesOn checks, after storyDelay, that what has expired is removed, and that fences still rise.
func (o *opening) storeGoesOn(n *harness.Node) {
	if o.Store == nil {
		return
	}
	before := o.storeAfterRestart()[storePath]
	harness.Eventually(o.T, "a lock and a value have expired", func() bool {
		now := askAPI(n, "GET", storePath, "")
		return keysOf(now, "locks") == keysOf(before, "locks")-1 && keysOf(now, "values") == keysOf(before, "values")-1
	})
	if isHeld(n, lockPath+briefLock) || isHeld(n, valuePath+briefValue) {
		o.T.Error("others have expired than the brief ones")
	}

	got := askAPI(n, "POST", "locks/acquire", `{"name":"new","owner":"fay"}`)
	if got.number("fence") <= o.Fence {
		o.T.Errorf("after the fence %v: %v", o.Fence, got)
	}
}

func keysOf(store fields, kind string) float64 {
	return fields(store[kind].(map[string]any)).number("keys")
}
