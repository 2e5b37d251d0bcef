//go:build php

package node_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// limitedQueues are those of cli/limits.php.
const limitedQueues = `
[queue.once]
max_attempts = 1
[queue.narrow]
concurrency = 1
[queue.daily]
rate = "1/d"
[queue.paced]
rate = "20/s"
[queue.ordered]
group_concurrency = 1
[queue.holds]
[queue.paused]
`

// testLimitsScript runs cli/limits.php against the node.
func testLimitsScript(t *testing.T, s *site) {
	extension := filepath.Join(filepath.Dir(pogod(t)), "pogo.so")
	if code, out, errs := ran(t, s.plainPHP(t, extension, "cli/limits.php")); code != 0 || out != "ok" {
		t.Errorf("%d %s%s", code, out, errs)
	}
}

func TestE2EPostpone(t *testing.T) {
	t.Parallel()
	s := startSite(t, limitedQueues+"[queue.planned]\nmax_attempts = 1\n[queue.package]\nmax_attempts = 1\n"+
		worker(t, "planned", "plan.php", 1)+worker(t, "package", "package.php", 1))

	t.Run("a script", func(t *testing.T) { testLimitsScript(t, s) })

	t.Run("a handler", func(t *testing.T) {
		job := s.push(t, "planned", always(takeTied("postponed"), step{"call", "printf", "too early"},
			step{"postpone", 3600}, step{"ack"}))
		s.tookTied(t, "planned", job, 1)
		if got := s.await(t, "planned", job, "ack", 1).code(); got != "5" {
			t.Errorf("an ack after the postpone answered %s", got)
		}
		s.awaitKV(t, 7, "lock_get", "postponed")

		list := s.call(t, "pogo_queue_list", "planned", "delayed").text(t)
		if !strings.Contains(list, `"outcome":"postponed"`) || !strings.Contains(list, `"output":"too early"`) {
			t.Error(list)
		}

		// The script above has left jobs of other queues to be released.
		blamed := regexp.MustCompile(`(a job was released|a job has failed).* queue=planned `)
		if log := s.log(t); blamed.MatchString(log) {
			t.Error(log)
		}
	})

	t.Run("the package", func(t *testing.T) {
		s.call(t, "pogo_queue_push_with", "package", "postpone", map[string]any{"group": "acme"})
		s.await(t, "package", s.push(t, "package", "after it"), "start", 1)
		harness.Eventually(t, "the other job is acked", func() bool { return s.queue(t, "package").Acked == 1 })
		if list := s.call(t, "pogo_queue_list", "package", "ready").text(t); !strings.Contains(list, `"group_hold"`) {
			t.Error(list)
		}
	})
}

func TestE2ELimitsThroughFollower(t *testing.T) {
	t.Parallel()
	pogod(t)
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) { n.PHP = limitedQueues })
	testLimitsScript(t, &site{Node: c.Nodes[(c.Leader()+1)%len(c.Nodes)]})
}
