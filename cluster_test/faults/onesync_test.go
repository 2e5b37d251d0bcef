package faults_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/controls"
)

// TestControlUnsyncedEntries runs the tests that stall a node's sync, each with a bug that counts an entry too
// early. Without the bugs they must pass.
func TestControlUnsyncedEntries(t *testing.T) {
	t.Parallel()
	tests := filepath.Join(t.TempDir(), "raftfsm.test")
	if err := controls.BuildTests(t.Context(), tests, "pogod/raftfsm"); err != nil {
		t.Fatal(err)
	}
	run := func(test, bug string) (string, error) {
		cmd := exec.CommandContext(t.Context(), tests, "-test.run=^"+test+"$", "-test.timeout=5m")
		cmd.Env = append(os.Environ(), bugEnv+"="+bug)
		out, err := cmd.CombinedOutput()
		return string(out), err
	}

	for bug, test := range map[string]string{
		bugAnswerNotHeld:           "TestACommitWaitsForTheLeadersSync",
		"configuration-not-synced": "TestRemovingTheOtherVoterWaitsForTheLeadersSync",
		"failed-write-counts":      "TestNothingIsCommittedAfterTheLeadersWriteHasFailed",
		"follower-answers-early":   "TestACommitWaitsForAFollowersSync",
		"applied-before-sync":      "TestAFollowerAppliesOnlyWhatItHasSynced",
	} {
		t.Run(bug, func(t *testing.T) {
			if out, err := run(test, ""); err != nil {
				t.Fatalf("without the bug: %v\n%s", err, out)
			}
			if out, err := run(test, bug); err == nil || !strings.Contains(out, "the node has synced only") {
				t.Errorf("the bug was not found: %v\n%s", err, out)
			}
		})
	}
}
