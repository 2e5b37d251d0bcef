package faults_test

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// TestManyKeysExpire times pushes on a single node while POGOD_EXPIRING_KEYS keys expire, a million without. It does
// so three times, to show that their space is used again. It prints figures and judges none.
//
// The first keys that expire in one second must be written within POGOD_EXPIRING_AFTER seconds.
func TestManyKeysExpire(t *testing.T) {
	measurement(t)
	keys := harness.EnvInt(t, "POGOD_EXPIRING_KEYS", 1_000_000)

	t.Run("in one second", func(t *testing.T) {
		e := newExpiring(t, keys)
		ahead := time.Duration(harness.EnvInt(t, "POGOD_EXPIRING_AFTER", 1+keys/5000)) * time.Second
		for e.round = 1; e.round <= 3; e.round++ {
			second := e.wholeSecond(ahead + 2*baselineFor)
			ahead = 2 * e.measure("writing", func() {
				e.write(func() time.Duration { return time.Until(second) - 800*time.Millisecond })
			})
			if time.Until(second) < baselineFor {
				t.Fatal("the keys were written too late: raise POGOD_EXPIRING_AFTER")
			}
			together := slices.Max(slices.Collect(maps.Values(e.seconds)))
			t.Logf("round=%d keys-of-the-fullest-second=%d", e.round, together)

			harness.Pause(t.Context(), time.Until(second)-baselineFor)
			e.measure("baseline", func() { harness.Pause(t.Context(), time.Until(second)-50*time.Millisecond) })
			e.measure("deleting", e.awaitEmpty)
		}
	})

	// Here pushes also wait behind the writes. "writing", above, shows how much of the delay is theirs.
	t.Run("after one second each", func(t *testing.T) {
		e := newExpiring(t, keys)
		for e.round = 1; e.round <= 3; e.round++ {
			e.measure("baseline", func() { harness.Pause(t.Context(), baselineFor) })
			e.measure("writing-and-deleting", func() { e.write(func() time.Duration { return time.Second }) })
			e.measure("deleting-the-rest", e.awaitEmpty)
		}
	})
}

// baselineFor is how long pushes are timed while nothing else happens.
const baselineFor = 5 * time.Second

// expiring is a single node that is given keys, round after round.
type expiring struct {
	*harness.Node
	keys, round int
	seconds     map[int64]int // how many keys of the round expire in each
}

func newExpiring(t *testing.T, keys int) *expiring {
	e := &expiring{Node: harness.NewNode(t, harness.Build(t, ""), ""), keys: keys}
	e.Up()
	return e
}

// wholeSecond returns when the store's clock, which deletes by the second, has its first whole one after so long.
func (e *expiring) wholeSecond(after time.Duration) time.Time {
	clock := e.Decide(harness.KeyCall{Verb: harness.Increment, Key: "clock", By: 1, TTL: 1}).Clock
	second := (clock+after.Milliseconds())/1000 + 1
	return time.Now().Add(time.Duration(second*1000-clock) * time.Millisecond)
}

// measure times pushes beside f, prints the figures, and returns what f took.
func (e *expiring) measure(what string, f func()) time.Duration {
	ctx, stop := context.WithCancel(e.T.Context())
	defer stop()
	var pushes []time.Duration
	var pushing sync.WaitGroup
	pushing.Go(func() { // ended by stop
		pushes = pushesUntil(ctx, &harness.Cluster{T: e.T, Nodes: []*harness.Node{e.Node}}, 0)
	})
	began := time.Now()
	f()
	took := time.Since(began)
	stop()
	pushing.Wait()

	doc, err := e.Document(e.T.Context(), "")
	if err != nil {
		e.T.Fatal(err)
	}
	e.T.Logf("round=%d what=%s took-ms=%d pushes=%d push-p50-us=%d push-p99-us=%d push-max-us=%d keys=%d file-bytes=%d",
		e.round, what, took.Milliseconds(), len(pushes), quantile(pushes, .5), quantile(pushes, .99),
		quantile(pushes, 1), e.stored(), doc.Storage.File)
	if e.stored() == 0 {
		e.Done("clear", harness.QueueNow, "--yes") // so that jobs do not grow the file from round to round
	}
	return took
}

// write makes the round's counters as a rate limiter of Laravel does: each has a prefix and a hash as its key.
func (e *expiring) write(ttl func() time.Duration) {
	const writers = 256
	var next atomic.Int64
	var mu sync.Mutex // guards e.seconds
	var all sync.WaitGroup
	e.seconds = map[int64]int{}

	for range writers {
		all.Go(func() { // ended by the last key
			k := &harness.KeyCaller{Socket: e.Socket()}
			defer k.Close()
			for i := next.Add(1); i <= int64(e.keys); i = next.Add(1) {
				hash := sha256.Sum256(fmt.Append(nil, e.round, i))
				c := k.Make(&harness.KeyCall{
					Verb: harness.Increment, Key: fmt.Sprintf("laravel-cache-%x", hash[:20]), By: 1,
					TTL: max(1, ttl().Milliseconds()),
				})
				if !c.Done() {
					e.T.Error(c)
					return
				}
				mu.Lock()
				e.seconds[(c.Expires+999)/1000]++
				mu.Unlock()
			}
		})
	}
	all.Wait()
}

// stored returns how many values the node has not deleted.
func (e *expiring) stored() int {
	var doc struct{ Values struct{ Keys int } }
	status, body := e.Ask("GET", "/api/v1/kv", "")
	if err := json.Unmarshal([]byte(body), &doc); err != nil || status != 200 {
		e.T.Fatal(status, body, err)
	}
	return doc.Values.Keys
}

// awaitEmpty waits for as long as the deleting goes on.
func (e *expiring) awaitEmpty() {
	for left := e.stored(); left > 0; left = e.stored() {
		harness.Eventually(e.T, "keys are deleted", func() bool {
			harness.Pause(e.T.Context(), harness.LookPause)
			return e.stored() < left
		})
	}
}
