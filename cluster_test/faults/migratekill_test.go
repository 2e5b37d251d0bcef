//go:build upgrade

package faults_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"pogod/cluster_test/harness"
)

const (
	migratedJobs   = 100_000
	migrationKills = 20
)

// TestAMigrationThatIsKilledFinishes kills the migration of one data directory of the first release
// again and again, each time at a later point. Then the node must have every job.
func TestAMigrationThatIsKilledFinishes(t *testing.T) {
	// Not parallel: each run ends a thread, and Linux kills the nodes that another test has started from it.
	old := newReleasedNode(t, harness.FirstRelease, filepath.Join(harness.Released(t, harness.FirstRelease), "pogod"))
	serveWith(old.Node, "")
	old.Serving()
	pushed := old.pushMany(migratedJobs)
	old.Kill()

	n := harness.NewNode(t, harness.Build(t, ""), old.Dir)
	configureWith(n, "")
	r := rand.New(rand.NewPCG(harness.NewSeed(t), 0))
	for _, point := range killPoints(t, r, rehearseMigration(n)) {
		verb := []string{"migrate", "serve"}[r.IntN(2)]
		made, _ := runUntil(n, point, verb)
		t.Logf("%s was killed before %s, after %d changes", verb, point, len(made))
	}

	// Each run came to a later change, so the one before it had not finished. Nor had the last one.
	if said := n.Run("migrate", "--dry-run"); !strings.Contains(said, "would migrate") {
		t.Errorf("a dry run does not see what is left: %s", said)
	}
	if made, said := runUntil(n, noChange, "migrate"); len(made) == 0 || !strings.Contains(said, "format-1") {
		t.Errorf("the last kill came after the migration: %s", said)
	}
	if made, said := runUntil(n, noChange, "migrate"); len(made) > 0 || !strings.Contains(said, "nothing to do") {
		t.Errorf("the migration had not finished: %v: %s", made, said)
	}
	if _, err := os.Stat(filepath.Join(n.Dir, "format-1", dataFile)); err != nil {
		t.Errorf("the old files are not kept: %v", err)
	}

	serveWith(n, "")
	n.Serving()
	requireJobs(n, pushed)
}

// pushMany pushes jobs to the default queue, and returns their payloads by id.
func (n *releasedNode) pushMany(jobs int) map[string]string {
	const connections = 200
	ids := make([]string, jobs)
	payload := func(i int) string { return fmt.Sprint("job ", i) }

	var all sync.WaitGroup
	for first := range connections {
		l := n.tool()
		all.Go(func() { // ended by its last push
			for i := first; i < jobs; i += connections {
				var doc struct{ ID string }
				code, body, err := l.call(pushFrame("default", payload(i), 0))
				if err != nil || code != 1 || json.Unmarshal(body, &doc) != nil {
					n.T.Errorf("a push was answered %d %s: %v", code, body, err)
					return
				}
				ids[i] = doc.ID
			}
		})
	}
	all.Wait()

	pushed := map[string]string{}
	for i, id := range ids {
		pushed[id] = payload(i)
	}
	if len(pushed) != jobs {
		n.T.Fatalf("%d pushes made %d jobs", jobs, len(pushed))
	}
	return pushed
}

// rehearseMigration migrates a copy of the node's directory, and returns the changes that this makes.
func rehearseMigration(n *harness.Node) []diskChange {
	twin := harness.NewNode(n.T, n.Bin, "")
	configureWith(twin, "")
	readFiles(n.T, n.Dir).write(n.T, twin.Dir)
	made, _ := runUntil(twin, noChange, "migrate")
	return made
}

// killPoints chooses among the changes of a migration, in their order. Nearly all changes write pages, and
// each equal share of those gets a kill. The few that make, move or remove files get up to half of the
// kills, and the very last one always gets one.
func killPoints(t *testing.T, r *rand.Rand, changes []diskChange) (points []diskChange) {
	t.Helper()
	var writes, steps []int
	for i, c := range changes[:len(changes)-1] {
		switch {
		case c.call == pageWrite:
			writes = append(writes, i)
		case c.nth == 1 && c.call != "truncate": // a run that resumes would count a later one differently
			steps = append(steps, i)
		}
	}
	if len(writes) < 10*migrationKills || len(steps) == 0 {
		t.Fatalf("these changes cannot be a migration: %v", changes)
	}

	r.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	chosen := append(steps[:min(len(steps), migrationKills/2-1)], len(changes)-1)
	shares := migrationKills - len(chosen)
	for share, size := 0, len(writes)/shares; share < shares; share++ {
		chosen = append(chosen, writes[share*size+r.IntN(size)])
	}

	slices.Sort(chosen)
	for _, i := range chosen {
		points = append(points, changes[i])
	}
	return points
}

// requireJobs checks that the default queue holds just these jobs, in the order of their pushes.
func requireJobs(n *harness.Node, pushed map[string]string) {
	if q := n.Figures("default"); q.Pending != len(pushed) || q.Enqueued != len(pushed) {
		n.T.Errorf("%d jobs were pushed, but the queue says %+v", len(pushed), q)
	}

	listed, last := 0, uint64(0)
	for query := ""; ; {
		var page struct {
			Jobs []struct{ ID, Payload string }
			Next string `json:"next_cursor"`
		}
		body, err := n.Get(n.T.Context(), "/api/v1/queues/default/jobs?limit=1000"+query)
		if err != nil || json.Unmarshal(body, &page) != nil {
			n.T.Fatalf("%.200s: %v", body, err)
		}

		for _, job := range page.Jobs {
			if job.Payload != pushed[job.ID] || jobNumber(job.ID) <= last {
				n.T.Fatalf("%+v follows job number %d, and was pushed as %q", job, last, pushed[job.ID])
			}
			listed, last = listed+1, jobNumber(job.ID)
		}
		if query = "&cursor=" + page.Next; page.Next == "" {
			break
		}
	}
	if listed != len(pushed) {
		n.T.Errorf("%d of %d jobs are listed", listed, len(pushed))
	}
}
