//go:build upgrade

package node_test

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

func TestCommandsNameAnOlderNode(t *testing.T) {
	t.Parallel()
	sinceSteps := []string{
		"queue signal later 1-2 paid", "queue retry later 1-2 --from-start", "outbox ls",
		"queue peek later --before reload",
	}
	for commit, tooNew := range map[string][]string{
		"cb473ce5": sinceSteps,
		"187a82e": slices.Concat(sinceSteps, []string{
			"lock ls", "history", "dashboard", "queue search x", "queue groups later", "queue pause later --for 1m",
			"queue limit later --reset", "queue push later p --group g", "queue peek later --group g",
			"queue retry later --all --group g",
		}),
	} {
		t.Run(commit, func(t *testing.T) {
			today := harness.Build(t, "")
			n := harness.NewNode(t, filepath.Join(harness.Released(t, commit), "pogod"), "")
			n.Up()
			n.Done("push", harness.QueueLater, "p")

			failsWith := func(line, want string) {
				t.Helper()
				cmd := exec.Command(today, append(strings.Fields(line), "--admin", n.Own())...)
				out, _ := cmd.CombinedOutput()
				if cmd.ProcessState.ExitCode() != 1 || !strings.Contains(string(out), want) {
					t.Errorf("%s: %v, %s", line, cmd.ProcessState, out)
				}
			}
			for _, line := range tooNew {
				failsWith(line, "(pogod "+commit[:7]+") is older than this command (pogod ")
			}

			// The user's own mistakes keep the node's own words.
			failsWith("queue show nowhere", "answers 404")
			failsWith("queue retry later 1-2", "answers 404")
			failsWith("queue push later p --priority 99", "answers 400")
			failsWith("queue peek later --state sleepy", "answers 400")
		})
	}
}
