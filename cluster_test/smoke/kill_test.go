//go:build php

package smoke_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"pogod/cluster_test/harness"
)

func TestAKilledNodeLosesNoJob(t *testing.T) {
	t.Parallel()
	app := newGatedApp(t)
	s := newSite(t, app.dir)
	s.Up()
	app.pushThrough(s)
	app.awaitRunningOn(s)

	s.Kill()
	s.Up()
	app.finishAll(s)
}

func TestThreeNodesOutliveTheirLeader(t *testing.T) {
	t.Parallel()
	app := newGatedApp(t)
	var sites []site
	c := harness.NewLoopbackCluster(t, os.Getenv("POGOD_BIN"), func(n *harness.Node) {
		sites = append(sites, withApp(n, app.dir))
	})
	for _, s := range sites {
		app.pushThrough(s)
		app.awaitRunningOn(s)
	}

	killed := sites[c.Leader()]
	killed.Kill()
	successor := sites[c.Leader()]
	for _, s := range sites {
		if s != killed {
			app.pushThrough(s)
		}
	}
	app.finishAll(successor) // also the jobs that ran on the killed node

	killed.Start()
	c.Whole()
	if _, differences := c.SameState(); len(differences) > 0 {
		t.Error(differences)
	}
}

// gatedApp is a copy of testdata/gated. Its jobs do not end until the gate opens, so a kill always meets some that run
// and some that wait.
type gatedApp struct {
	t        *testing.T
	dir      string
	accepted []string // the payloads
}

func newGatedApp(t *testing.T) *gatedApp {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../testdata/gated")); err != nil {
		t.Fatal(err)
	}
	return &gatedApp{t: t, dir: dir}
}

// pushThrough has a page push more jobs than all nodes have processes.
func (a *gatedApp) pushThrough(s site) {
	a.t.Helper()
	for range 10 {
		payload := fmt.Sprint("job-", len(a.accepted))
		if answer := get(a.t, s.pages+"/?payload="+payload); !isAccepted(a.t, answer) {
			a.t.Fatal(answer)
		}
		a.accepted = append(a.accepted, payload)
	}
}

func (a *gatedApp) awaitRunningOn(s site) {
	a.t.Helper()
	harness.Eventually(a.t, "a job runs on the node", func() bool { return a.has(filepath.Base(s.Home) + ".busy") })
}

// finishAll opens the gate, and checks that each accepted job runs to its end and is acked once.
func (a *gatedApp) finishAll(s site) {
	a.t.Helper()
	harness.WriteFile(a.t, filepath.Join(a.dir, "gate.open"), nil)
	queues, err := s.Drained()
	if err != nil {
		a.t.Fatal(err)
	}

	if q := queues["default"]; q.Enqueued != len(a.accepted) || q.Acked != len(a.accepted) {
		a.t.Errorf("%d jobs were accepted, but the queue has %+v", len(a.accepted), q)
	}
	lost := slices.DeleteFunc(slices.Clone(a.accepted), func(payload string) bool { return a.has(payload + ".done") })
	if len(lost) > 0 {
		a.t.Errorf("these jobs were accepted, and never done: %v", lost)
	}
}

func (a *gatedApp) has(file string) bool {
	_, err := os.Stat(filepath.Join(a.dir, file))
	return err == nil
}
