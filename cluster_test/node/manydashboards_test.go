package node_test

import (
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/admin/admintest"
	"pogod/server/api"
)

// The pauses of the dashboard's poll.js.
const (
	often  = 2 * time.Second
	calmly = 5 * time.Second
	seldom = 15 * time.Second
)

// polls are the paths that a view asks for, each with its pause. Every view also asks for the overview.
type polls map[string]time.Duration

// dashboardViews follows server/admin/dashboard/src/views. job is the path of one.
func dashboardViews(job string) map[string]polls {
	const found = 3 * time.Second
	return map[string]polls{
		"overview": {
			"history?range=hour": 2 * calmly, "queues?order=load&limit=6": 2 * often, "jobs/reasons": calmly,
			"doctor": seldom, "notices": seldom,
		},
		"queues": {"queues?order=load&limit=50": often, "history/queues?range=hour": seldom},
		"queue": {
			"queues/tenant-7": often, "history?range=hour&queue=tenant-7": 2 * calmly,
			"jobs/reasons?queue=tenant-7": calmly,
		},
		"jobs":      {"jobs?limit=50": found},
		"ready":     {"jobs?state=ready&limit=50": found},
		"failed":    {"jobs?state=failed&limit=50": found, "jobs/reasons": calmly},
		"job":       {job: often, "nodes": 4 * seldom},
		"names":     {"history/names?range=hour": 2 * calmly},
		"schedules": {"schedules": calmly, "schedules/upcoming": 4 * seldom},
		"schedule": {
			"schedules": calmly, "schedules/upcoming": 4 * seldom, "schedules/s7/history": 2 * often,
			"schedules/s7/next?limit=5": calmly, "nodes": 4 * seldom,
		},
		"workers":  {"nodes": often},
		"channels": {"apps": calmly},
	}
}

// TestManyDashboards measures what the dashboard costs a crowded node under a light load. POGOD_MANY_SECONDS says for
// how long each measurement runs: whole minutes, for the schedules' sake.
// With POGOD_MANY_MINUTES the node then stays up, for a browser. POGOD_MANY_DIR keeps its data for the next run.
func TestManyDashboards(t *testing.T) {
	span := time.Duration(harness.EnvInt(t, "POGOD_MANY_SECONDS", 0)) * time.Second
	stay := time.Duration(harness.EnvInt(t, "POGOD_MANY_MINUTES", 0)) * time.Minute
	if span == 0 && stay == 0 {
		t.Skip("a measurement: set POGOD_MANY_SECONDS or POGOD_MANY_MINUTES")
	}
	n := signedIn(crowdedNode(t, os.Getenv("POGOD_MANY_DIR")))
	job := n.Caller(link.RolePHP, "").MustPush(crowdQueue(crowdQueues-1), crowdPayload(0)).ID
	load := startSteadyLoad(n.Node)
	harness.Pause(t.Context(), 10*time.Second) // for the snapshot
	t.Logf("the node is process %d, at http://%s/; for a link that signs in: %s dashboard --config %s",
		n.Cmd.Process.Pid, n.Admin, n.Bin, n.Config())

	if span > 0 {
		views := dashboardViews("queues/" + crowdQueue(crowdQueues-1) + "/jobs/" + job)
		timeFirstViews(n, views)
		timeSearch(n, load, job)
		timeSearch(n, load, "invoice7")
		timeSearch(n, load, `App\Jobs\Absent`)
		measureDashboards(n, load, views, span)
	}
	harness.Pause(t.Context(), stay)
}

// watched is a node with a session of its dashboard.
type watched struct {
	*harness.Node
	secret string
}

func signedIn(n *harness.Node) watched {
	var l api.Link
	_, text := n.Ask("POST", api.CreateSignInLink.Path, "")
	if err := json.Unmarshal([]byte(text), &l); err != nil {
		n.T.Fatal(err)
	}

	var s api.Session
	_, text = n.Ask("POST", api.OpenSession.Path, `{"code":"`+l.Code+`"}`)
	if json.Unmarshal([]byte(text), &s) != nil || s.Secret == "" {
		n.T.Fatal(text)
	}
	return watched{n, s.Secret}
}

// tab asks as a browser does: over TCP, for gzip, and on connections that stay open.
type tab struct {
	watched
	transport http.Transport
}

// get reads the answer into doc, unless that is nil.
func (b *tab) get(path string, doc any) {
	ask, _ := http.NewRequestWithContext(b.T.Context(), "GET", "http://"+b.Admin+"/api/v1/"+path, nil) // it is valid
	ask.Header.Set("Authorization", "Bearer "+b.secret)
	r, err := b.transport.RoundTrip(ask)
	if err == nil && r.StatusCode == http.StatusRequestTimeout { // of a spare connection; a browser asks again too
		r.Body.Close()
		r, err = b.transport.RoundTrip(ask)
	}
	if err != nil {
		b.T.Error(err)
		return
	}
	defer r.Body.Close()

	body, err := io.ReadAll(r.Body)
	if err == nil && doc != nil {
		err = json.Unmarshal(body, doc)
	}
	if err != nil || r.StatusCode != http.StatusOK {
		b.T.Errorf("%s: %d %.200s, %v", path, r.StatusCode, body, err)
	}
}

// stopwatch returns a function that says how much time has passed, and how much of it the node has worked.
func stopwatch(n watched) func() (took, worked time.Duration) {
	began, before := time.Now(), processorTime(n.Node)
	return func() (_, _ time.Duration) {
		return time.Since(began).Round(time.Millisecond), processorTime(n.Node) - before
	}
}

func timeFirstViews(n watched, views map[string]polls) {
	names := slices.Sorted(maps.Keys(views))
	for _, name := range slices.Insert(names, 0, "overview") { // the first finds nothing read or counted at all
		// A change ends what the node shares.
		n.Ask("POST", admintest.SchedulePath("s0", "resume"), "")

		b, since := &tab{watched: n}, stopwatch(n)
		b.get("session", nil)
		b.get("overview", nil)
		var asking sync.WaitGroup
		for path := range views[name] {
			asking.Go(func() { b.get(path, nil) }) // ended by the answer
		}
		asking.Wait()

		took, worked := since()
		n.T.Logf("the first view of %s: %s, processor %s", name, took, worked)
		b.transport.CloseIdleConnections()
	}
}

// timeSearch searches until it has a page of jobs, or has read all.
func timeSearch(n watched, load *steadyLoad, words string) {
	b, query := &tab{watched: n}, url.Values{"q": {words}, "limit": {"50"}}
	defer b.transport.CloseIdleConnections()
	load.longestPush()

	var answers []time.Duration
	found, scanned, since := 0, uint64(0), stopwatch(n)
	for found < 50 {
		var page api.FoundJobs
		began := time.Now()
		b.get("jobs?"+query.Encode(), &page)
		answers = append(answers, time.Since(began).Round(time.Millisecond))

		found, scanned = found+len(page.Jobs), scanned+page.Scanned
		if page.NextCursor == nil {
			break
		}
		query.Set("cursor", *page.NextCursor)
	}

	took, worked := since()
	n.T.Logf("a search for %s: %d of %d jobs in %s, processor %s; %d requests, the first %s, the longest %s; "+
		"the longest push %s",
		words, found, scanned, took, worked, len(answers), answers[0], slices.Max(answers), load.longestPush())
}

func measureDashboards(n watched, load *steadyLoad, views map[string]polls, span time.Duration) {
	// The node counts the reasons once in its life.
	b := &tab{watched: n}
	defer b.transport.CloseIdleConnections()
	for r := (api.JobReasons{}); !r.Complete && !n.T.Failed(); {
		b.get("jobs/reasons", &r)
	}

	measure := func(open ...polls) float64 {
		load.longestPush()
		return shareOfCore(n, open, span)
	}
	alone := min(measure(), measure()) // the first may have the end of earlier work in it
	n.T.Logf("the load alone: %.1f%% of a core; the longest push %s", alone, load.longestPush())

	spread := slices.Repeat(slices.Collect(maps.Values(views)), 3)
	for len(spread) < 50 {
		spread = append(spread, views["overview"])
	}
	report := func(where string, open []polls) {
		n.T.Logf("50 dashboards on %s: %.1f%% of a core more; the longest push %s",
			where, measure(open...)-alone, load.longestPush())
	}
	report("all views", spread)
	report("the overview", slices.Repeat([]polls{views["overview"]}, 50))
	report("the failed jobs", slices.Repeat([]polls{views["failed"]}, 50))
}

// shareOfCore keeps dashboards open for a span, and returns how many percent of a core the node has used.
func shareOfCore(n watched, open []polls, span time.Duration) float64 {
	ctx, cancel := context.WithTimeout(n.T.Context(), span)
	defer cancel()

	since := stopwatch(n)
	var polling sync.WaitGroup
	for i, view := range open {
		b := &tab{watched: n}
		defer b.transport.CloseIdleConnections()

		all := polls{"overview": often}
		maps.Copy(all, view)
		for path, pause := range all {
			polling.Go(func() { // ended by ctx
				// Dashboards that ask at different moments share the least.
				for wait := pause * time.Duration(i) / time.Duration(len(open)); harness.Pause(ctx, wait); wait = pause {
					b.get(path, nil)
				}
			})
		}
	}

	<-ctx.Done()
	polling.Wait()
	took, worked := since()
	return 100 * worked.Seconds() / took.Seconds()
}
