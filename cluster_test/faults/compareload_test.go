package faults_test

import (
	"context"
	"encoding/json"
	"math"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"pogod/cluster_test/harness"
)

const comparePath = "/api/v1/cluster/compare"

// compareLoad asks the nodes in turn to compare their states. They may refuse or fail, but find no difference that
// the test has not made.
type compareLoad struct {
	c       *harness.Cluster
	stop    context.CancelFunc
	running sync.WaitGroup

	asked, answered, whole int // whole: all members agreed

	allowed  atomic.Int64 // how many comparisons may have found a difference
	repaired int          // states that were made to differ
}

func startCompareLoad(c *harness.Cluster) *compareLoad {
	ctx, stop := context.WithCancel(c.T.Context())
	l := &compareLoad{c: c, stop: stop}
	nodes := slices.Clone(c.Nodes)
	l.running.Go(func() { // ended by finish, or with the test
		for harness.Pause(ctx, 2*time.Second) {
			l.ask(ctx, nodes[l.asked%len(nodes)])
		}
	})
	c.T.Cleanup(l.running.Wait)
	return l
}

func (l *compareLoad) ask(ctx context.Context, n *harness.Node) {
	l.asked++
	ctx, cancel := context.WithTimeout(ctx, 4*time.Second)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+n.Admin+comparePath, nil)
	if err != nil {
		harness.Errorf(l.c.T, "%v", err)
		return
	}
	req.Header.Set("Content-Type", "application/json")
	res, err := n.HTTP.Do(req)
	if err != nil {
		return
	}
	defer res.Body.Close()

	var found harness.Comparison
	if res.StatusCode != http.StatusOK || json.NewDecoder(res.Body).Decode(&found) != nil {
		return
	}
	l.answered++
	if verdicts(&found)["agrees"] == len(found.Members) {
		l.whole++
	}
	if int64(found.Differences) > l.allowed.Load() {
		harness.Errorf(l.c.T, "the nodes have found that their states differ: %+v", found)
		l.stop()
	}
}

// expectDifferences allows any, until expectNoMore.
func (l *compareLoad) expectDifferences() { l.allowed.Store(math.MaxInt64) }

// expectNoMore takes how many comparisons have found a difference so far, and how many states were just repaired.
func (l *compareLoad) expectNoMore(differences, repaired int) {
	l.allowed.Store(int64(differences))
	l.repaired += repaired
	for _, n := range l.c.Nodes {
		n.Differences = differences
	}
}

// finish needs a cluster that is whole. Its last comparison must show that all agree, with no false alarm so far.
func (l *compareLoad) finish() {
	l.c.T.Helper()
	l.stop()
	l.running.Wait()
	if found := requireAllAgree(l.c.Nodes[0]); int64(found.Differences) > l.allowed.Load() {
		harness.Errorf(l.c.T, "%d comparisons have found a difference, not %d", found.Differences, l.allowed.Load())
	}
	l.c.T.Logf("comparisons: %d asked for, %d answered, %d with all members; %d states were made to differ",
		l.asked, l.answered, l.whole, l.repaired)
}

// requireAllAgree has the states compared, again if a member takes no part.
func requireAllAgree(n *harness.Node) (found harness.Comparison) {
	n.T.Helper()
	var body string
	harness.Until(n.T, func() bool {
		found = harness.Comparison{}
		var status int
		status, body = n.Ask(http.MethodPost, comparePath, "")
		return status == http.StatusOK && json.Unmarshal([]byte(body), &found) == nil && verdicts(&found)["unchecked"] == 0
	}, func() string { return "not all members are compared: " + body })

	if verdicts(&found)["agrees"] != len(found.Members) {
		n.T.Fatalf("the states differ: %s", body)
	}
	return found
}

// verdicts counts the members by their verdicts.
func verdicts(c *harness.Comparison) map[string]int {
	counts := map[string]int{}
	for _, m := range c.Members {
		counts[m.Verdict]++
	}
	return counts
}
