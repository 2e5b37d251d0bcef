package node_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/admin"
)

// TestManyDashboards measures what 50 dashboards cost a node with 2,000 queues, 300 schedules and 1,000,000 jobs.
// POGOD_MANY_SECONDS says for how long.
func TestManyDashboards(t *testing.T) {
	span := time.Duration(harness.EnvInt(t, "POGOD_MANY_SECONDS", 0)) * time.Second
	if span == 0 {
		t.Skip("a measurement: set POGOD_MANY_SECONDS")
	}
	n := crowdedNode(t)

	overview, queues := admin.OverviewPath, admin.QueuesPath+"?limit=50&order=load"
	all := []string{overview, queues, admin.SchedulesPath, admin.NodesPath, admin.UpcomingPath, admin.DoctorPath}
	for _, path := range all {
		begin := time.Now()
		status, body := n.Ask("GET", path, "")
		t.Logf("the first %s: %d, %d bytes in %s", path, status, len(body), time.Since(begin))
	}

	views := [][]string{
		{queues, admin.DoctorPath}, {queues}, {admin.SchedulesPath, admin.UpcomingPath}, {admin.NodesPath},
	}
	for _, dashboards := range []int{0, 50} {
		ctx, cancel := context.WithTimeout(t.Context(), span)
		before := processorTime(n)
		var polling sync.WaitGroup
		for i := range dashboards {
			polling.Go(func() { // ended by ctx
				harness.Pause(ctx, time.Duration(i)*40*time.Millisecond)
				poll(ctx, n, append([]string{overview}, views[i%len(views)]...))
			})
		}

		<-ctx.Done()
		cancel()
		polling.Wait()
		t.Logf("%d dashboards: %.1f%% of a core", dashboards, 100*(processorTime(n)-before).Seconds()/span.Seconds())
	}
}

func crowdedNode(t *testing.T) *harness.Node {
	var config strings.Builder
	for i := range 2000 {
		fmt.Fprintf(&config, "[queue.q%d]\n", i)
	}
	for i := range 300 {
		config.WriteString(harness.Schedule(fmt.Sprint("s", i), fmt.Sprintf("cron = '*/%d * * * *'", 1+i%30)))
	}
	n := harness.NewNode(t, harness.Build(t, ""), "")
	n.PHP = config.String()
	n.Up()

	payload := `"` + strings.Repeat("x", 100) + `"`
	batch := `{"payloads":[` + strings.Repeat(payload+",", 499) + payload + `]}`
	for i := range 2000 {
		if status, body := n.Ask("POST", admin.QueuePath(fmt.Sprint("q", i), "jobs", "batch"), batch); status != 200 {
			t.Fatal(body)
		}
	}
	harness.Pause(t.Context(), 5*time.Second) // for the snapshot
	return n
}

// poll asks for the paths every two seconds, on a connection that stays open.
func poll(ctx context.Context, n *harness.Node, paths []string) {
	transport := n.HTTP.Transport.(*http.Transport).Clone()
	transport.DisableKeepAlives = false
	defer transport.CloseIdleConnections()

	for ctx.Err() == nil {
		for _, path := range paths {
			r, err := (&http.Client{Transport: transport}).Get("http://" + n.Admin + path)
			if err != nil || r.StatusCode != http.StatusOK {
				n.T.Error(path, r, err)
				return
			}
			_, _ = io.Copy(io.Discard, r.Body)
			r.Body.Close()
		}
		harness.Pause(ctx, 2*time.Second)
	}
}
