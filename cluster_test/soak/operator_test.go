//go:build php && soak

package soak_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"pogod/cluster_test/harness"
)

// rounds is how often a run reloads, backs up and restarts.
const rounds = 20

// dashboard is what an open dashboard and a monitor ask for.
var dashboard = []string{
	"/api/v1/overview", "/api/v1/history/names", "/api/v1/history/queues", "/api/v1/jobs?state=completed",
	"/api/v1/jobs?q=order", "/api/v1/jobs/reasons", "/api/v1/queues/tenants/groups", "/api/v1/remote-workers",
	"/api/v1/pages", "/api/v1/locks", "/api/v1/apps/shop/channels", "/api/v1/schedules", "/api/v1/outboxes",
	"/api/v1/notices", "/api/v1/forecasts", "/api/v1/doctor",
}

// administer looks at the nodes, and keeps the queue of dead letters short.
func (r *run) administer(ctx context.Context) {
	for turn := 0; harness.Pause(ctx, time.Second); turn++ {
		n := r.present(turn)
		if n == nil {
			continue
		}
		path := dashboard[turn%len(dashboard)]
		r.calls.count(ctx, "GET "+strings.TrimPrefix(path, "/api/v1"), n.admin.call(ctx, "GET "+path, nil, nil))
		if turn%10 == 0 {
			r.calls.count(ctx, "clears", n.admin.call(ctx, "DELETE /api/v1/queues/letters/jobs", nil, nil))
		}
	}
}

// maintain returns at the end of the run. A restart would hide a leak, and a reload one in PHP. So the first node has
// neither, and the second no restart. A node that is alone has both only in the first quarter.
func (r *run) maintain(ctx context.Context) {
	due := func(round int) time.Time { return r.began.Add(r.lasts * time.Duration(2*round+1) / (2 * rounds)) }
	for round := 0; harness.Pause(ctx, time.Until(due(round))); round++ {
		if err := r.cluster.Exited(); err != nil {
			harness.Fatalf(r.t, "%v", err)
		}

		n := r.nodes[round%len(r.nodes)]
		r.command(ctx, "backups", n, "backup", filepath.Join(n.Home, "backup"))
		_ = os.Remove(filepath.Join(n.Home, "backup")) // the next backup says if it is in the way

		if len(r.nodes) > 1 || round < rounds/4 {
			r.command(ctx, "reloads", r.nodes[len(r.nodes)/2], "config", "reload")
			r.restart(r.nodes[len(r.nodes)-1])
		}
	}
}

// restartAtTheEnd measures the start of a node that is alone.
func (r *run) restartAtTheEnd() {
	if len(r.nodes) == 1 {
		for range 3 {
			r.restart(r.nodes[0])
		}
	}
}

func (r *run) command(ctx context.Context, kind string, n *node, args ...string) {
	said, err := n.Try(args...)
	if err != nil {
		err = fmt.Errorf("%w: %s", err, said)
	}
	r.calls.count(ctx, kind, err)
}

func (r *run) restart(n *node) {
	n.isAway.Store(true)
	defer n.isAway.Store(false)
	n.Stop()

	began := time.Now()
	n.Up()
	r.figures.noteStart(n.name, time.Since(r.began), time.Since(began))
}
