//go:build upgrade

package node_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

func TestCommandsAcrossTheLastRelease(t *testing.T) {
	t.Parallel()
	today, last := harness.Build(t, ""), filepath.Join(harness.Released(t, harness.SeventhRelease), "pogod")
	start := func(bin string) *harness.Node {
		n := harness.NewNode(t, bin, "")
		n.Up()
		return n
	}
	says := func(bin string, n *harness.Node, line string, code int, want string) {
		t.Helper()
		line = strings.ReplaceAll(line, "QUEUE", harness.QueueLater)
		cmd := exec.CommandContext(t.Context(), bin, append(strings.Fields(line), "--admin", n.Own())...)
		if out, _ := cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != code || !strings.Contains(string(out), want) {
			t.Errorf("%s %s: %v, %s", bin, line, cmd.ProcessState, out)
		}
	}

	// That node would also time out the waits for signals.
	n := start(last)
	says(today, n, "queue push QUEUE p --delay 1h", 0, "")
	says(today, n, "queue run QUEUE --all", 1, "(the node runs pogod ")
	says(today, n, "queue clear QUEUE --state delayed --yes", 0, "1 delayed job")

	n = start(today)
	says(last, n, "queue push QUEUE p --delay 1h", 0, "")
	says(last, n, "queue run QUEUE --all", 0, "1 delayed job")
	for _, line := range []string{
		"status", "queue ls", "queue show QUEUE", "queue peek QUEUE --text p", "queue pause QUEUE",
		"queue resume QUEUE", "queue retry QUEUE --all", "queue purge QUEUE --search user:7",
	} {
		says(last, n, line, 0, "")
	}
}
