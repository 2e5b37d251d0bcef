//go:build upgrade

package node_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// A node at level 1 accepts the same pushes as one at level 2, and the release that has only level 1 reads its data.
func TestNameAndOriginWaitForTheirLevel(t *testing.T) {
	t.Parallel()
	today := harness.Build(t, "")
	n := harness.NewNode(t, today, "")
	n.PHP = harness.Schedule("nightly", harness.ByHand+"queue = 'later'\npayload = 'p'")

	pushAll := func() (id string) {
		id = n.Done("push", harness.QueueLater, "p", "--name", "One")
		for _, option := range []string{`"name":"Both"`, `"each":[{"name":"A"},{}]`} {
			body := `{"payloads":["p","p"],` + option + "}"
			if status, answer := n.Ask("POST", "/api/v1/queues/later/jobs/batch", body); status != http.StatusOK {
				t.Fatalf("%d %s", status, answer)
			}
		}
		if status, answer := n.Ask("POST", "/api/v1/schedules/nightly/run", ""); status != http.StatusOK {
			t.Fatalf("%d %s", status, answer)
		}
		return id
	}
	wantJobs := func(when string, want []string) {
		t.Helper()
		if got := described(n, harness.QueueLater, "ready", "p"); !slices.Equal(got, want) {
			t.Errorf("%s: %q, want %q", when, got, want)
		}
	}

	plain := slices.Repeat([]string{" < "}, 6)
	n.Settings = "feature_level = 1"
	n.Up()
	pushAll()
	wantJobs("at level 1", plain)
	n.Stop()

	n.Bin, n.Settings = harness.Released(t, harness.SecondRelease)+"/pogod", ""
	n.Up()
	wantJobs("on the release", plain)
	n.Stop()

	n.Bin = today
	n.Up()
	id := pushAll()
	const api = " < api the socket"
	wantJobs("at level 2", append(plain, "One"+api, "Both"+api, "Both"+api, "A"+api, api, "nightly < schedule nightly"))
	if out := n.Done("show", harness.QueueLater, id); !strings.Contains(out, " One\n") ||
		!strings.Contains(out, " api the socket\n") {
		t.Error(out)
	}
	n.Stop()
}
