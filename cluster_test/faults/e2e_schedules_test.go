//go:build php

package faults_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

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
		all += harness.Schedule(overlap, common+"retries = 1\noverlap = '"+overlap+"'")
	}
	c := harness.NewCluster(t, harness.PHPBuild(t), func(n *harness.Node) {
		n.PHP = fmt.Sprintf("[php]\napp = %q\n", harness.ScheduledApp(t)) +
			"[web]\nlisten = '127.0.0.1:0'\nroot = '.'\nprocesses = 1\n" + all
	})

	see := func(n *harness.Node) {
		for overlap, want := range histories {
			var got string
			harness.Until(t, func() bool {
				got = ""
				for _, r := range n.History(t, overlap) {
					got += r.Outcome + " "
				}
				return regexp.MustCompile(want).MatchString(got)
			}, func() string { return overlap + ": " + got })
			t.Logf("%s: %s", overlap, got)
		}
	}
	harness.Eventually(t, "runs overlap where they may", func() bool {
		_, body := c.Nodes[0].Ask("GET", "/api/v1/queues/schedule%2Fallow/jobs?state=reserved", "")
		return strings.Count(body, `"reserved_by"`) > len(c.Nodes)
	})
	see(c.Nodes[0])

	runs := c.Nodes[0].History(t, "skip")[0]
	for i, n := range c.Nodes {
		if other := c.Nodes[(i+1)%3]; n.ID() == runs.Node {
			n.Kill()
			harness.Eventually(t, "it runs again", func() bool {
				return other.History(t, "skip")[0].Attempts > runs.Attempts
			})
			see(other)
			return
		}
	}
	t.Errorf("no node runs it: %+v", runs)
}
