package supervisor_test

import (
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

func nodeWith(t *testing.T, toml string) *harness.Node {
	n := harness.NewNode(t, harness.Build(t, ""), "")
	declare(n)
	n.PHP += toml
	n.Up()
	return n
}

func TestAPatternScalesFromZero(t *testing.T) {
	t.Parallel()
	n := nodeWith(t, "[queue.t-slow]\nrate = '1/s'\nfailed_to = 't-dead'\n[queue.t-parked]\nparked = true\n[queue.t-1]\n")
	s := newSupervisor(t, urlsOf(n), "--processes", "0", "--max-processes", "1", "--queues", "t-*", "--")
	s.Env = append(s.Env, workerQueueEnv+"=t-*")
	n.Run("queue", "push", "t-dead", "sleep 0s dead")
	n.Run("queue", "push", "t-parked", "sleep 0s parked")
	s.start().awaitLog("the supervisor has started")

	harness.Eventually(t, "only the queue of dead letters is unserved", func() bool {
		return slices.Equal(get[api.Status](n, "/status").Unserved, []string{"t-dead"})
	})
	if got := get[api.Setup](n, api.GetSetup.Path+"?queues=t-1").Unserved; len(got) > 0 || len(listed(n)) > 0 {
		t.Fatalf("without a job, %q are unserved, and %d processes run", got, len(listed(n)))
	}

	for range 3 {
		n.Run("queue", "push", "t-slow", "sleep 0s slow")
	}
	s.pidAfter("end", 3)
	if got := s.read("out"); strings.Count(got, " slow\n") != strings.Count(got, "\n") {
		t.Errorf("the worker has run:\n%s", got)
	}
}

// TestMeasureAnIdlePattern compares the processor time of two nodes for the polls of an idle worker. One has a single
// queue under the pattern, and the other has 5,000. Each has a delayed job.
func TestMeasureAnIdlePattern(t *testing.T) {
	if os.Getenv("POGOD_MEASURE") == "" {
		t.Skip("set POGOD_MEASURE=1")
	}
	const rounds, polls = 10, 1000
	nodes := []*harness.Node{nodeOfTenants(t, 1), nodeOfTenants(t, 5000)}

	var used [2]time.Duration
	for range rounds {
		for i, n := range nodes {
			before := processorTime(n)
			for range polls {
				post(n, "/offers", `{"worker": "idle", "queues": ["tenant-*"]}`)
			}
			used[i] += processorTime(n) - before
		}
	}
	t.Logf("a poll costs %s with one queue, and %s with 5,000: %.2f times as much",
		used[0]/(rounds*polls), used[1]/(rounds*polls), float64(used[1])/float64(used[0]))
}

func nodeOfTenants(t *testing.T, queues int) *harness.Node {
	var toml strings.Builder
	for i := range queues {
		fmt.Fprintf(&toml, "[queue.tenant-%d]\n", i)
	}
	n := nodeWith(t, toml.String())

	const pushers = 16
	var pushing sync.WaitGroup
	for first := range pushers {
		pushing.Go(func() {
			for i := first; i < queues; i += pushers {
				post(n, fmt.Sprintf("/queues/tenant-%d/jobs", i), `{"payload": "later", "delay": 3600}`)
			}
		})
	}
	pushing.Wait()
	return n
}

func post(n *harness.Node, path, body string) {
	if status, answer := n.Ask(http.MethodPost, "/api/v1"+path, body); status >= http.StatusMultipleChoices {
		n.T.Error(path, status, answer)
	}
}

func processorTime(n *harness.Node) time.Duration {
	var user, system time.Duration
	_, stat, _ := strings.Cut(string(must(os.ReadFile(fmt.Sprintf("/proc/%d/stat", n.Cmd.Process.Pid)))), ") ")
	must(fmt.Sscan(strings.Join(strings.Fields(stat)[11:13], " "), &user, &system))
	return (user + system) * 10 * time.Millisecond
}
