//go:build upgrade

package faults_test

import (
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/cluster_test/harness"
	"pogod/raftfsm/wal"
)

// longestIdleLog is how many entries an idle cluster of 0.6 writes before it takes a snapshot.
const longestIdleLog = 2_500_000

// TestCostOfAnIdleLog measures the starts of a member after nine idle days under 0.6. The first takes longer than a
// real one, whose data file would have the entries already.
func TestCostOfAnIdleLog(t *testing.T) {
	if harness.EnvInt(t, "POGOD_MEASURE", 0) == 0 {
		t.Skip("a measurement: set POGOD_MEASURE=1")
	}
	c := harness.NewLoopbackCluster(t, filepath.Join(harness.Released(t, harness.SixthRelease), "pogod"), nil)
	harness.Pause(t.Context(), 3*time.Second)
	leader := c.Nodes[c.Leader()]
	for _, n := range c.Nodes {
		n.Kill()
	}

	var entries []*raft.Log
	withLog(leader, func(log *wal.Log, first, last uint64) (err error) {
		for i := first; i <= last; i++ {
			entries = append(entries, &raft.Log{})
			err = errors.Join(err, log.GetLog(i, entries[i-first]))
		}
		return err
	})
	for _, n := range c.Nodes {
		withLog(n, func(log *wal.Log, _, last uint64) error { return lengthen(log, last, entries) })
		n.Bin = harness.Build(t, "")
	}

	began := time.Now()
	for _, n := range c.Nodes {
		n.Start()
	}
	c.Whole()
	t.Logf("the first start of all three took %s", time.Since(began).Round(time.Millisecond))
	for start := 2; start <= 3; start++ {
		for i, n := range c.Nodes {
			n.Stop()
			began := time.Now()
			n.Up()
			t.Logf("start %d of node %d took %s", start, i, time.Since(began).Round(time.Millisecond))
		}
	}
	if _, differences := c.SameState(); len(differences) > 0 {
		t.Error(differences)
	}
}

func withLog(n *harness.Node, f func(log *wal.Log, first, last uint64) error) {
	n.T.Helper()
	log, err := wal.Open(filepath.Join(n.Dir, "log"), wal.DefaultBytes, hclog.NewNullLogger())
	if err != nil {
		n.T.Fatal(err)
	}
	err = log.Check(0)
	first, last, err2 := log.Indexes()
	if err = errors.Join(err, err2, f(log, first, last), log.Close()); err != nil {
		n.T.Fatal(err)
	}
}

// lengthen adds the leader's entries that the log lacks, and then repeats the last one, which is an idle node's.
func lengthen(log *wal.Log, last uint64, leaders []*raft.Log) (err error) {
	for last < longestIdleLog && err == nil {
		some := make([]*raft.Log, 10_000)
		for i := range some {
			last++
			entry := *leaders[min(last-leaders[0].Index, uint64(len(leaders)-1))]
			entry.Index = last
			some[i] = &entry
		}
		err = log.StoreLogs(some)
	}
	return err
}
