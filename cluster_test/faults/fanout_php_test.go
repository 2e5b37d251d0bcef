//go:build php

package faults_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"pogod/cluster_test/harness"
)

// The family that testdata/app/workers/fan-out.php makes.
const (
	albums         = 10
	imagesPerAlbum = 1000
)

// TestLargeFamilyUnderKills runs a parent whose ten children have 1,000 children each. Some of both kill their PHP
// processes. The ten begin in three rounds, and in each the leader is killed: first while they push, then while their
// children run.
func TestLargeFamilyUnderKills(t *testing.T) {
	const rounds = 3
	app := t.TempDir()
	installWorker(t, app, "fan-out.php")
	c := harness.NewCluster(t, harness.PHPBuild(t), func(n *harness.Node) { declareFanOut(n, app) })
	hasAtLeast(c.Nodes[0], childrenLevel)
	c.Nodes[0].Done("push", "archives", "all")
	awaitFigures(c.Nodes[0], "albums", func(is harness.QueueStatus) bool { return is.Enqueued >= albums })

	for round := range rounds {
		leader := c.Nodes[c.Leader()]
		before := leader.Figures("images")
		for album := round; album < albums; album += rounds {
			to := receiver{queue: "albums", key: fmt.Sprint("album ", album)}
			visitForSteps(leader).must(to.signalling("go", "1"))
		}
		is := awaitFigures(leader, "images", func(is harness.QueueStatus) bool {
			return is.Enqueued > before.Enqueued && is.Acked >= round*imagesPerAlbum*rounds
		})

		leader.Kill()
		t.Logf("the leader was killed when %d of %d images were done", is.Acked, is.Enqueued)
		c.Leader() // another one, before the first is back
		leader.Start()
		c.Whole()
	}

	for _, q := range []struct {
		name string
		jobs int
	}{{"images", albums * imagesPerAlbum}, {"albums", albums}, {"archives", 1}} {
		is := awaitFigures(c.Nodes[0], q.name, func(is harness.QueueStatus) bool {
			return is.Enqueued >= q.jobs && is.Waiting() == 0
		})
		if is.Enqueued != q.jobs || is.Acked != q.jobs {
			t.Errorf("want %d jobs, all done: %+v", q.jobs, is)
		}
	}
	requireEveryImage(t, readRecord[[][]int](t, filepath.Join(app, "results")))
	requireSameState(c)

	killed := readRecord[string](t, filepath.Join(app, "killed"))
	t.Logf("PHP was killed in the queues %q", killed)
	if !slices.Contains(killed, "albums") || !slices.Contains(killed, "images") {
		t.Error("too few workers were killed")
	}
}

func declareFanOut(n *harness.Node, app string) {
	n.NoScripts = true
	n.PHP = fmt.Sprintf(familySection+familySection+familySection, "archives", "albums", "images")
	n.PHP += fmt.Sprintf("\n[php]\napp = %q\n\n[[worker]]\nname = 'fan-out'\nscript = 'fan-out.php'\n"+
		"queues = ['archives', 'albums', 'images']\nprocesses = 6\nenv = { RECORDS = %[1]q }\n"+
		"\n[web]\nlisten = '127.0.0.1:0'\nroot = '.'\nprocesses = 1\n", app)
}

// awaitFigures waits until those of a queue are as wanted.
func awaitFigures(n *harness.Node, queue string, wanted func(harness.QueueStatus) bool) (is harness.QueueStatus) {
	n.T.Helper()
	harness.Until(n.T, func() bool {
		is = n.Figures(queue)
		return wanted(is)
	}, func() string { return fmt.Sprintf("%+v", is) })
	return is
}

// requireEveryImage takes what the parent has got each time that it went on. The result of an image is its number.
func requireEveryImage(t *testing.T, got [][][]int) {
	t.Helper()
	if len(got) != 1 {
		t.Fatalf("the parent went on %d times", len(got))
	}
	results := slices.Concat(got[0]...)
	if len(results) != albums*imagesPerAlbum {
		t.Fatalf("the parent has got %d results", len(results))
	}
	for i, result := range results {
		if result != i+1 {
			t.Fatalf("image %d has the result %d", i+1, result)
		}
	}
}
