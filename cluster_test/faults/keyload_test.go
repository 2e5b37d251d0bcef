package faults_test

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
)

// The size of the load of locks and counters. A client rests for up to keyRest between two turns.
const (
	keyClients = 50
	keysOfKind = 10
	keyRest    = 600 * time.Millisecond
)

// keyLoad calls for locks and counters on all nodes while faults strike.
type keyLoad struct {
	c          *harness.Cluster
	lasts      time.Duration // as planned
	stop       context.CancelFunc
	running    sync.WaitGroup
	clients    []*keyClient
	increments [keysOfKind]atomic.Int64 // how many were begun, by counter
}

func startKeyLoad(c *harness.Cluster, seed uint64, lasts time.Duration) *keyLoad {
	ctx, stop := context.WithCancel(c.T.Context())
	l := &keyLoad{c: c, lasts: lasts, stop: stop}
	for i := range keyClients {
		k := newKeyClient(c, i%len(c.Nodes))
		k.number, k.Rand = i, rand.New(rand.NewPCG(seed, uint64(i)))
		l.clients = append(l.clients, k)
		l.running.Go(func() { // ended by finish
			for harness.Pause(ctx, k.upTo(keyRest)) {
				l.turn(ctx, k)
			}
		})
	}
	return l
}

func lockName(i int) string    { return fmt.Sprint("lock ", i) }
func counterName(i int) string { return fmt.Sprint("counter ", i) }

// keyClient stays with its node. Otherwise all would soon wait for one that does not answer.
type keyClient struct {
	harness.KeyCaller
	*rand.Rand
	t            *testing.T
	number, node int

	calls  []*harness.KeyCall
	untold []*harness.KeyCall // acquires that may have taken a lock, which the node has to give back
	losses int                // of the connection, when those were last released
}

func newKeyClient(c *harness.Cluster, node int) *keyClient {
	return &keyClient{KeyCaller: harness.KeyCaller{Socket: c.Nodes[node].Socket()}, t: c.T, node: node}
}

func (k *keyClient) upTo(d time.Duration) time.Duration { return time.Duration(k.Int64N(int64(d))) }

func (k *keyClient) call(c harness.KeyCall) *harness.KeyCall {
	c.Node = k.node
	k.calls = append(k.calls, k.Make(&c))
	return &c
}

// insist repeats a call until the state machine has answered it, or the test has ended.
func (k *keyClient) insist(c harness.KeyCall) *harness.KeyCall {
	for {
		if made := k.call(c); made.Decided() || !harness.Pause(k.t.Context(), 10*harness.LookPause) {
			return made
		}
	}
}

func (l *keyLoad) turn(ctx context.Context, k *keyClient) {
	switch i, what := k.IntN(keysOfKind), k.IntN(10); {
	case what < 3:
		k.useLock(ctx, lockName(i))
	case what < 5:
		k.call(harness.KeyCall{Verb: harness.ReadHolder, Key: lockName(i)})
	case what < 8:
		by := int64(1) << (l.increments[i].Add(1) % harness.Amounts)
		k.call(harness.KeyCall{Verb: harness.Increment, Key: counterName(i), By: by})
	default:
		k.call(harness.KeyCall{Verb: harness.ReadCount, Key: counterName(i)})
	}
	k.releaseOrphans()
}

// ttl is short enough that many locks expire under their holders. One in four never does.
func (k *keyClient) ttl() int64 {
	if k.IntN(4) == 0 {
		return 0
	}
	return 1 + k.Int64N(300)
}

// useLock takes a lock, holds it for a moment, and releases it or lets it expire.
func (k *keyClient) useLock(ctx context.Context, name string) {
	c := harness.KeyCall{Verb: harness.Acquire, Key: name, Owner: fmt.Sprint(k.number, "/", len(k.calls)), TTL: k.ttl()}
	switch n := k.IntN(20); {
	case n == 0:
		c.Wait = harness.PushTimeout + time.Second // long enough to try again after an unknown outcome
	case n < 8:
		c.Wait = time.Millisecond + k.upTo(500*time.Millisecond)
	}
	last := k.call(c)
	if last.Doubts > 0 {
		k.untold = append(k.untold, last)
	}
	if !last.Done() {
		return
	}

	mine := harness.KeyCall{Verb: harness.Refresh, Key: name, Owner: c.Owner}
	for harness.Pause(ctx, k.upTo(100*time.Millisecond)) && last.Done() && k.IntN(2) == 0 {
		mine.TTL = k.ttl()
		last = k.call(mine)
	}
	if !last.Done() || last.Expires == 0 || k.IntN(4) > 0 {
		k.insist(harness.KeyCall{Verb: harness.Release, Key: name, Owner: c.Owner})
	}
}

// releaseOrphans frees what a node has died before it could give back. What a living node owes is left to it.
func (k *keyClient) releaseOrphans() {
	if k.losses == k.Losses {
		return
	}
	for _, c := range k.untold {
		k.insist(harness.KeyCall{Verb: harness.Release, Key: c.Key, Owner: c.Owner})
	}
	k.untold, k.losses = nil, k.Losses
}

// finish ends the load when the faults are over, and judges.
func (l *keyLoad) finish() []harness.Violation {
	t := l.c.T
	l.stop()
	l.running.Wait()
	l.requireEnough()

	for i, k := range l.clients { // each counter is read on each node, and each client learns whether its node has died
		l.running.Go(func() { // ended by the answers
			k.insist(harness.KeyCall{Verb: harness.ReadCount, Key: counterName(i % keysOfKind)})
			k.releaseOrphans()
		})
	}
	l.running.Wait()
	found := l.clients[0].awaitFreeLocks()

	var record strings.Builder
	calls := l.calls()
	for _, c := range calls {
		fmt.Fprintln(&record, c)
		if !c.Decided() && !slices.Contains([]command.Code{2, command.ShuttingDown, command.Failure}, c.Code) {
			found = append(found, harness.Violation{Kind: harness.Protocol, Text: c.String()})
		}
	}
	harness.WriteFile(t, filepath.Join(t.ArtifactDir(), "locks-and-counters"), []byte(record.String()))
	for _, k := range l.clients {
		k.Close()
	}

	began := time.Now()
	found = append(found, harness.CheckKeys(calls)...)
	t.Logf("%d calls for locks and counters were checked in %s", len(calls), time.Since(began).Round(time.Millisecond))
	return found
}

// calls returns those of all clients, in the order in which they began.
func (l *keyLoad) calls() (all []*harness.KeyCall) {
	for _, k := range l.clients {
		all = append(all, k.calls...)
	}
	slices.SortFunc(all, func(a, b *harness.KeyCall) int { return cmp.Compare(a.Began, b.Began) })
	return all
}

// awaitFreeLocks waits until no lock is held. No client holds one without an expiry any more.
func (k *keyClient) awaitFreeLocks() (found []harness.Violation) {
	ctx, cancel := context.WithTimeout(k.t.Context(), harness.ReadyWithin)
	defer cancel()
	for i := range keysOfKind {
		read := harness.KeyCall{Verb: harness.ReadHolder, Key: lockName(i)}
		for c := k.insist(read); c.Done(); c = k.insist(read) {
			if !harness.Pause(ctx, harness.LookPause) {
				found = append(found, harness.Violation{Kind: harness.LockStuck, Text: c.String()})
				break
			}
		}
	}
	return found
}

// requireEnough fails the test unless each kind of answer has come once in five seconds, on average. Without faults,
// the rarest comes some times a second.
func (l *keyLoad) requireEnough() {
	calls := l.calls()
	count := func(such func(c *harness.KeyCall) bool) int {
		return len(slices.DeleteFunc(slices.Clone(calls), func(c *harness.KeyCall) bool { return !such(c) }))
	}
	answered := func(v harness.Verb, code command.Code) int {
		return count(func(c *harness.KeyCall) bool { return c.Verb == v && c.Code == code })
	}
	granted := func(c *harness.KeyCall) bool { return c.Verb == harness.Acquire && c.Done() }

	counts := map[string]int{
		"acquired":            count(granted),
		"acquired for ever":   count(func(c *harness.KeyCall) bool { return granted(c) && c.TTL == 0 }),
		"acquired by waiters": count(func(c *harness.KeyCall) bool { return granted(c) && c.Wait > 0 }),
		"found held":          answered(harness.Acquire, command.Unmet),
		"refreshed":           answered(harness.Refresh, command.Accepted),
		"released":            answered(harness.Release, command.Accepted),
		"released too late":   answered(harness.Release, command.Unmet),
		"read as held":        answered(harness.ReadHolder, command.Accepted),
		"read as free":        answered(harness.ReadHolder, command.Unmet),
		"incremented":         answered(harness.Increment, command.Accepted),
		"counters read":       answered(harness.ReadCount, command.Accepted),
	}
	for i := range l.c.Nodes {
		counts[fmt.Sprint("answered by node ", i)] = count(func(c *harness.KeyCall) bool {
			return c.Node == i && c.Decided()
		})
	}

	var said []string
	for _, what := range slices.Sorted(maps.Keys(counts)) {
		said = append(said, fmt.Sprint(what, ": ", counts[what]))
		if counts[what] < int(l.lasts/(5*time.Second)) {
			harness.Errorf(l.c.T, "the load of locks and counters was too thin: %s: %d in %s",
				what, counts[what], l.lasts)
		}
	}
	l.c.T.Logf("%d clients on %d locks and as many counters; %s; outcome unknown: %d", keyClients, keysOfKind,
		strings.Join(said, "; "), count(func(c *harness.KeyCall) bool { return c.Doubts > 0 }))
}

// TestControlLocalRead takes nodes that answer a read from their own copy. One that is cut off then shows a lock and a
// counter as they were, after the others have changed them.
func TestControlLocalRead(t *testing.T) {
	t.Parallel()
	c := harness.NewCluster(t, harness.Build(t, "seeded"), func(n *harness.Node) {
		n.Env = []string{bugEnv + "=" + bugLocalRead}
	})
	alone := ongoing{strike: strike{kind: harness.FaultAlone}, node: (c.Leader() + 1) % 3}
	stale, other := newKeyClient(c, alone.node), newKeyClient(c, (alone.node+1)%3)
	defer stale.Close()
	defer other.Close()
	reaches(c.Nodes[alone.node], currentLevel)

	alone.chooseWays()
	for _, w := range alone.ways {
		c.LAN.Cut(w)
	}
	other.insist(harness.KeyCall{Verb: harness.Acquire, Key: lockName(0), Owner: "other"})
	other.insist(harness.KeyCall{Verb: harness.Increment, Key: counterName(0), By: 1})
	stale.call(harness.KeyCall{Verb: harness.ReadHolder, Key: lockName(0)})
	stale.call(harness.KeyCall{Verb: harness.ReadCount, Key: counterName(0)})

	r := harness.Report{Violations: harness.CheckKeys(slices.Concat(stale.calls, other.calls))}
	if t.Log(r.Violations); r.Count(harness.NotLinearizable) != 2 {
		t.Errorf("the bug was not found for both keys: %v", stale.calls)
	}
}
