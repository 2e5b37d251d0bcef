//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
	"pogod/server/web/traffic"
)

// stillShop starts a node on which nothing changes any more. Most of its figures differ from each other.
func stillShop(t *testing.T) *site {
	t.Helper()
	s := newSite(t, inApp(t, "../counted"), "[queue]\nmax_attempts = 1\nvisibility_timeout = '1h'\n"+
		"[queue.paused]\n[queue.limited]\nconcurrency = 1\n"+dashboardWorker(t, "shop", "mail", "limited")+
		dashboardWorker(t, "outbox", "pogod-outbox")+
		harness.Schedule("scheduler",
			fmt.Sprintf("at = '2099-01-01 00:00'\nworker = %q", inApp(t, "../dashboard/steps.php")))+
		harness.Schedule("paused", "at = '2099-01-01 00:00'\nqueue = 'mail'")+
		harness.Schedule("waiting", "at = '2099-01-01 00:00'\nqueue = 'mail'")+
		harness.Schedule("failing", "at = '2099-01-01 00:00'\nqueue = 'mail'\npayload = '{\"fail\":\"no\"}'"),
		developmentMode)
	s.Env = []string{"POGOD_WEB_PROCESSES=1", "POGOD_PHP_WATCH=false"}
	s.serve(t)

	s.Run("queue", "pause", "paused")
	s.Run("queue", "pause", "mail", "--name", "Wild")
	s.Run("cron", "pause", "paused")
	s.Run("cron", "run", "failing")
	push := func(count int, queue string, options, payload plan) {
		for range count {
			s.pushPlan(t, queue, options, payload)
		}
	}
	push(3, "mail", plan{}, plan{"fail": "no"})
	push(5, "mail", plan{}, plan{})
	push(6, "mail", plan{"delay": 3600}, plan{})
	push(7, "paused", plan{}, plan{})
	push(1, "limited", plan{}, plan{"run_on": true})
	push(1, "limited", plan{"delay": 1}, plan{})

	for _, path := range []string{"/?do=throw", "/?do=throw", "/", "/", "/", "/", "/", "/", "/"} {
		s.page(t, path)
	}
	return s
}

// figuresOf returns each number of a JSON document by its path.
func figuresOf(path string, doc any, all map[string]any) map[string]any {
	switch doc := doc.(type) {
	case float64:
		all[path] = doc
	case map[string]any:
		for name, member := range doc {
			figuresOf(strings.TrimPrefix(path+"."+name, "."), member, all)
		}
	}
	return all
}

// details are the documents that the overview sums up.
type details struct {
	status              api.Status
	queues              api.QueueList
	schedules           api.ScheduleList
	recent, sinceReload traffic.PageList
	outboxes            api.OutboxList
}

// figures computes the overview's figures anew.
func (d *details) figures() map[string]any {
	sums := map[string]float64{"queues.paused_total": 0, "queues.limited_total": 0, "queues.paused_names_total": 0}
	add := func(path string, n uint64) { sums[path] += float64(n) }
	oneIf := func(path string, is bool) {
		if is {
			add(path, 1)
		}
	}

	var oldest *time.Time
	for _, q := range d.queues.Queues {
		add("jobs.ready", q.Pending)
		add("jobs.delayed", q.Delayed)
		add("jobs.reserved", q.Reserved)
		add("jobs.failed", q.Failed)
		add("jobs.completed", q.Completed)
		add("queues.total", 1)
		oneIf("queues.paused_total", q.Paused)
		sums["queues.paused_names_total"] += float64(len(q.PausedNames))
		oneIf("queues.limited_total", !q.Paused && q.WaitsFor != "")
		if q.Queue == "limited" {
			oldest = q.WaitingSince
		}
	}
	for _, s := range d.schedules.Schedules {
		add("schedules.total", 1)
		oneIf("schedules.paused", s.Paused)
		oneIf("schedules.failing_total", s.FailingSince != nil)
		add("troubled_tasks.total", uint64(s.TroubledTasks))
	}
	for _, w := range d.status.Workers {
		if w.Name != "shop" { // neither the sweeper nor the scheduler takes jobs
			continue
		}
		add("processes.total", uint64(w.Waiting+w.Running))
		add("processes.running", uint64(w.Running))
	}
	add("remote_workers.total", uint64(d.status.RemoteWorkers.Total))
	add("remote_workers.running", uint64(d.status.RemoteWorkers.Running))
	add("remote_workers.jobs", uint64(d.status.RemoteWorkers.Jobs))
	add("nodes.total", uint64(len(d.status.Raft.Members)))
	add("outboxes.total", uint64(d.outboxes.Total))
	add("outboxes.troubled", uint64(d.outboxes.Troubled))
	add("pages.seconds", 300)
	add("pages.requests", d.recent.Total.Requests)
	add("pages.failed", d.recent.Total.Failed)
	add("pages.failed_since_reload", d.sinceReload.Total.Failed)
	add("pages.failing", d.sinceReload.Total.Failed)

	all := map[string]any{}
	for path, sum := range sums {
		all[path] = sum
	}
	if oldest != nil && d.recent.Total.P50 != nil {
		all["oldest.since"] = oldest.Format(time.RFC3339Nano)
		all["pages.p50"], all["pages.p95"] = *d.recent.Total.P50, *d.recent.Total.P95
	}
	return all
}

func decoded[T any](t *testing.T, text string) (doc T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &doc); err != nil {
		t.Fatal(err, text)
	}
	return doc
}

func (s *site) overviewFigures(t *testing.T) map[string]any {
	_, body := s.Ask(http.MethodGet, api.GetOverview.Path, "")
	doc := decoded[map[string]any](t, body)
	all := figuresOf("", doc, map[string]any{})
	if oldest, ok := doc["oldest"].(map[string]any); ok {
		all["oldest.since"] = oldest["since"]
	}
	return all
}

func (s *site) detailsByAPI(t *testing.T) *details {
	get := func(path string) string {
		_, body := s.Ask(http.MethodGet, path, "")
		return body
	}
	return &details{
		decoded[api.Status](t, get("/status")), decoded[api.QueueList](t, get(api.ListQueues.Path)),
		decoded[api.ScheduleList](t, get(api.ListSchedules.Path)),
		decoded[traffic.PageList](t, get("/api/v1/pages?since=5m")),
		decoded[traffic.PageList](t, get("/api/v1/pages?since=reload")),
		decoded[api.OutboxList](t, get(api.ListOutboxes.Path)),
	}
}

func (s *site) detailsByCommands(t *testing.T) *details {
	run := func(line string) string { return s.Run(append(strings.Fields(line), "--json")...) }
	return &details{
		decoded[api.Status](t, run("status")), decoded[api.QueueList](t, run("queue ls")),
		decoded[api.ScheduleList](t, run("cron ls")),
		decoded[traffic.PageList](t, run("pages --since 5m")),
		decoded[traffic.PageList](t, run("pages --since reload")),
		decoded[api.OutboxList](t, run("outbox ls")),
	}
}

// awaitOverview returns the figures of stillShop, once they are what was done to it.
func (s *site) awaitOverview(t *testing.T) (got map[string]any) {
	t.Helper()
	want := map[string]float64{
		"jobs.ready": 8, "jobs.delayed": 6, "jobs.reserved": 1, "jobs.failed": 4, "jobs.completed": 5,
		"queues.paused_total": 1, "queues.limited_total": 1, "queues.paused_names_total": 1, "nodes.total": 1,
		"schedules.total": 4, "schedules.paused": 1, "schedules.failing_total": 1,
		"processes.total": 2, "processes.running": 1, "pages.requests": 9, "pages.failed": 2,
	}
	defer func() { t.Log("the overview has", got) }()
	harness.Eventually(t, fmt.Sprint("the overview has ", want), func() bool {
		got = s.overviewFigures(t)
		return !slices.ContainsFunc(slices.Collect(maps.Keys(want)), func(path string) bool {
			return got[path] != want[path]
		})
	})
	return got
}

// A new number of the overview fails this test until details.figures computes it too.
func TestE2EOverviewAgreesWithTheAPIAndTheCommands(t *testing.T) {
	t.Parallel()
	s := stillShop(t)
	overview := s.awaitOverview(t)

	for by, read := range map[string]func(*testing.T) *details{
		"the API": s.detailsByAPI, "the commands": s.detailsByCommands,
	} {
		var got map[string]any
		defer func() { t.Log(by, "have", got) }()
		harness.Eventually(t, by+" agree with the overview", func() bool { // a list may be a moment old
			got = read(t).figures()
			return maps.Equal(got, overview)
		})
	}

	// The table for people has the same sums.
	table := s.Run("queue", "ls")
	for i, path := range []string{"jobs.ready", "jobs.delayed", "jobs.reserved", "jobs.failed"} {
		if sumOfColumn(table, i-6) != overview[path] {
			t.Errorf("queue ls has another sum for %s:\n%s", path, table)
		}
	}

	if _, others, _ := strings.Cut(s.Run("status"), "\nOTHER "); !strings.Contains(others, "\noutbox ") ||
		!strings.Contains(others, "\nschedule/scheduler ") || strings.Contains(others, "\nshop ") {
		t.Errorf("status does not tell the workers from the other processes:\n%s", others)
	}

	// The job that is next became ready when its delay was over.
	next := s.firstIDs(t, "limited", "ready")[0]
	millis, _ := strconv.ParseInt(strings.Split(next, "-")[0], 10, 64)
	if due := time.UnixMilli(millis + 1000).UTC().Format(time.RFC3339Nano); overview["oldest.since"] != due {
		t.Errorf("job %s is said to wait since %v, not %s", next, overview["oldest.since"], due)
	}
}

// sumOfColumn adds up a column of a table. Its number is negative, and counts from the right.
func sumOfColumn(table string, column int) (sum float64) {
	for line := range strings.Lines(table) {
		if cells := strings.Fields(line); len(cells) > -column {
			n, _ := strconv.ParseFloat(cells[len(cells)+column], 64) // the header counts as 0
			sum += n
		}
	}
	return sum
}
