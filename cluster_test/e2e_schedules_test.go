//go:build php

package cluster_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func scheduledApp(t *testing.T) string {
	t.Helper()
	app, err := filepath.Abs("testdata/scheduled")
	if err != nil {
		t.Fatal(err)
	}
	return app
}

func TestE2EScheduledPHP(t *testing.T) {
	t.Parallel()
	s := newSite(t, scheduledApp(t), schedule("script", byHand+"script = 'script.php'")+
		schedule("command", byHand+"command = 'php script.php 4'")+
		schedule("worker", byHand+"worker = 'worker.php'")+
		schedule("stuck", byHand+"worker = 'worker.php'\ntimeout = '200ms'"))
	s.serve(t)

	for _, c := range []struct{ name, want string }{
		{"script", "ok 0 after 1:  | script SLOT 1"},
		{"command", "failed 4 after 1: exit code 4 | command SLOT 1"},
		{"worker", "ok 0 after 1:  | worker SLOT 0 1"},
		{"worker", "ok 0 after 1:  | worker SLOT 0 2 worker child 1"},
		{"worker", "failed null after 1: RuntimeException: the third"},
		{"worker", "ok 0 after 1:  | worker SLOT 0 1"},
		{"stuck", "failed null after 1: timed out after 200ms"},
	} {
		if r := s.runNow(t, c.name); !strings.HasPrefix(r.String(), strings.Replace(c.want, "SLOT", r.Slot, 1)) {
			t.Errorf("%s: %q, want %q", c.name, r, c.want)
		}
	}
}

// A script that sleeps is due each second on three nodes, with each overlap. Then a node is killed.
func TestE2EOverlap(t *testing.T) {
	t.Parallel()
	histories := map[string]string{ // the newest first
		"skip":    `^running $`,
		"queue":   `^waiting running $`,
		"replace": `^running (stopped |deleted )*stopped (deleted )*$`,
		"allow":   `^(waiting |running )+$`,
	}
	all, common := "", fmt.Sprintf("every = '1s'\nscript = 'sleeps.php'\nenv = { LOCKS = %q }\n", t.TempDir())
	for overlap := range histories {
		all += schedule(overlap, common+"overlap = '"+overlap+"'")
	}
	c := newCluster(t, phpBin(t), func(n *node) {
		n.php = fmt.Sprintf("[php]\napp = %q\n", scheduledApp(t)) +
			"[web]\nlisten = '127.0.0.1:0'\nroot = '.'\nprocesses = 1\n" + all
	})

	see := func(n *node) {
		for overlap, want := range histories {
			var got string
			until(t, func() bool {
				got = ""
				for _, r := range n.history(t, overlap) {
					got += r.Outcome + " "
				}
				return regexp.MustCompile(want).MatchString(got)
			}, func() string { return overlap + ": " + got })
			t.Logf("%s: %s", overlap, got)
		}
	}
	eventually(t, "runs overlap where they may", func() bool {
		_, body := c.nodes[0].ask("GET", "/api/v1/queues/schedule%2Fallow/jobs?state=reserved", "")
		return strings.Count(body, `"reserved_by"`) > len(c.nodes)
	})
	see(c.nodes[0])

	runs := c.nodes[0].history(t, "skip")[0]
	for i, n := range c.nodes {
		if other := c.nodes[(i+1)%3]; n.id() == runs.Node {
			n.kill()
			eventually(t, "it runs again", func() bool { return other.history(t, "skip")[0].Attempts > runs.Attempts })
			see(other)
			return
		}
	}
	t.Errorf("no node runs it: %+v", runs)
}
