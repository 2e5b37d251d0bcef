//go:build php

package faults_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/internal/testseed"
	"pogod/queue/queuejson"
)

// TestTenantBehindBacklog lets POGOD_TENANT_JOBS jobs of one group wait on three nodes, and is skipped without. One PHP
// process on a follower works them. It measures the time from when that is free to the start of another group's job.
// Then it does so again beside POGOD_BLOCKED_GROUPS groups that are held, 100,000 without.
func TestTenantBehindBacklog(t *testing.T) {
	if os.Getenv("POGOD_TENANT_JOBS") == "" {
		t.Skip("a measurement: set POGOD_TENANT_JOBS")
	}
	jobs, groups := harness.EnvInt(t, "POGOD_TENANT_JOBS", 0), harness.EnvInt(t, "POGOD_BLOCKED_GROUPS", 100_000)
	record, processes := filepath.Join(t.TempDir(), "runs"), 1
	c := harness.NewCluster(t, harness.PHPBuild(t), func(n *harness.Node) {
		runMeasured(n, harness.Limits{}, processes, record)
		processes = 0
	})
	n := c.Nodes[0]
	reaches(n, currentLevel)

	pushMeasured(n, jobs, "large 20", func(int) string { return "large" })
	makeLeader(c, 1)
	measureTenants(n, record, "alone")

	pushMeasured(n, groups, "blocked 0", func(job int) string { return fmt.Sprint("blocked ", job) })
	blockGroups(n, groups)
	makeLeader(c, 1)
	measureTenants(n, record, "beside")
	requireSameState(c)
}

// blockGroups postpones the blocked jobs as the worker does, with many more connections than it has.
func blockGroups(n *harness.Node, groups int) {
	var all sync.WaitGroup
	for range 200 {
		k := &optionClient{Client: n.Caller(link.RolePHP, "").C}
		all.Go(func() { // ended by a job of the large group, once the others have had their turns
			for !k.lost {
				var got struct{ ID, Payload string }
				k.ask(link.Request(nil, link.Reserve).String(measured).Int(1000), &got)
				settle := func(op link.Op) link.Builder { return link.Request(nil, op).String(measured).String(got.ID) }
				if got.Payload == "blocked 0" {
					k.ask(settle(link.Postpone).Int((24 * time.Hour).Milliseconds()).String("group"), nil)
					continue
				}

				k.ask(settle(link.Postpone).Int(0).String(""), nil)
				return
			}
		})
	}
	all.Wait()

	k := &optionClient{Client: n.Caller(link.RolePHP, "").C}
	var is queuejson.Status
	harness.Until(n.T, func() bool {
		is, _ = k.status(measured)
		return int(is.Groups) > groups && int(is.Postponed) >= groups
	}, func() string { return fmt.Sprintf("the groups are not blocked: %+v", is) })
}

// measureTenants pushes jobs of new groups, one at a time.
func measureTenants(n *harness.Node, record, phase string) {
	const tenants, within = 200, 50 * time.Millisecond
	t, k := n.T, &optionClient{Client: n.Caller(link.RolePHP, "").C}
	var waits []time.Duration
	overtaken := 0

	for i := range tenants {
		harness.Pause(t.Context(), testseed.N(40*time.Millisecond)) // to meet each moment of a job
		word := fmt.Sprint(phase, i)
		push := link.Request(nil, link.PushWith).String(measured).String(word + " 0")
		if !k.ask(push.String(asJSON(map[string]string{"group": word})), nil) {
			t.Fatal("a push was not accepted")
		}
		pushed := wallClock()

		var runs []phpRun
		at := -1
		harness.Eventually(t, "the job runs", func() bool {
			runs = readRuns(t, record)
			at = slices.IndexFunc(runs, func(r phpRun) bool { return r.word == word })
			return at > 0
		})

		// The process was free at the first end of a job after the push, or at the last before this one.
		free := min(at-1, slices.IndexFunc(runs, func(r phpRun) bool { return r.end > pushed || r.word == word }))
		waits, overtaken = append(waits, runs[at].start-runs[free].end), overtaken+at-1-free
	}

	is, _ := k.status(measured)
	t.Logf("waiting=%d groups=%d tenants=%d overtaken=%d p50-us=%d p99-us=%d max-us=%d", is.Pending, is.Groups,
		tenants, overtaken, quantile(waits, .5), quantile(waits, .99), quantile(waits, 1))
	if slices.Max(waits) > within || overtaken > 0 {
		t.Errorf("want each job to be the next, and to start within %s", within)
	}
}
