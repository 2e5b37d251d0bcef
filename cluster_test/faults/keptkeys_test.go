package faults_test

import (
	"fmt"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// keptKeys are locks and values that have to outlast what a test does to a cluster.
type keptKeys struct {
	reads []*harness.KeyCall // of each, as it was answered at first
	fence uint64             // the highest so far; its lock is gone, so no record has it
}

// keptFor is the time to live of those that have one.
const keptFor = time.Hour

// keepKeys leaves a lock and a value that expire, and two that do not.
func keepKeys(n *harness.Node) *keptKeys {
	n.T.Helper()
	k := &keptKeys{}
	for _, ttl := range []time.Duration{0, keptFor} {
		key := fmt.Sprint("kept for ", ttl)
		n.Decide(harness.KeyCall{
			Verb: harness.Acquire, Key: key, Owner: "keeper", TTL: ttl.Milliseconds(), Wait: harness.EndWithin,
		})
		n.Decide(harness.KeyCall{Verb: harness.Increment, Key: key, By: 42, TTL: ttl.Milliseconds()})

		for _, read := range []harness.Verb{harness.ReadHolder, harness.ReadCount} {
			c := n.Decide(harness.KeyCall{Verb: read, Key: key})
			if !c.Done() || (c.Expires == 0) != (ttl == 0) {
				n.T.Fatal(c)
			}
			k.reads = append(k.reads, c)
		}
	}
	k.fenceRises(n)
	return k
}

// areOn checks that a node has them as they were, and gives a higher fence.
func (k *keptKeys) areOn(n *harness.Node) {
	n.T.Helper()
	for _, was := range k.reads {
		is := n.Decide(harness.KeyCall{Verb: was.Verb, Key: was.Key})
		if !is.Done() || is.Holder != was.Holder || is.Fence != was.Fence || is.Count != was.Count ||
			is.Expires != was.Expires || is.Clock < was.Clock {
			n.T.Errorf("it was\n%s, expiry %d\nand is\n%s, expiry %d", was, was.Expires, is, is.Expires)
		}
	}
	k.fenceRises(n)
}

func (k *keptKeys) fenceRises(n *harness.Node) {
	n.T.Helper()
	c := harness.KeyCall{Verb: harness.Acquire, Key: "fenced", Owner: "keeper", Wait: harness.EndWithin}
	got := n.Decide(c)
	if !got.Done() || got.Fence <= k.fence {
		n.T.Errorf("after the fence %d: %s", k.fence, got)
	}
	k.fence, c.Verb = got.Fence, harness.Release
	n.Decide(c)
}

// TestNoStaleReadAfterAFailedCommit counts on a single node until a commit of its data file fails. The file then lacks
// increments that the log has, and that were answered. A read may fail, but must not miss them.
func TestNoStaleReadAfterAFailedCommit(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	disk := onFaultyDisk(n)
	n.Up()
	k := newKeyClient(&harness.Cluster{T: t, Nodes: []*harness.Node{n}}, 0)
	defer k.Close()
	count := harness.KeyCall{Verb: harness.Increment, Key: counterName(0), By: 1}
	read := harness.KeyCall{Verb: harness.ReadCount, Key: counterName(0)}

	k.insist(count)
	disk.Strike(harness.DiskFault{Files: "data/state.db", Write: syscall.EIO})
	harness.Eventually(t, "an increment fails", func() bool { return !k.call(count).Done() })
	hasFailed(n)
	k.call(read)

	disk.Heal()
	k.insist(read)
	if found := harness.CheckKeys(k.calls); len(found) > 0 {
		t.Error(found)
	}
}
