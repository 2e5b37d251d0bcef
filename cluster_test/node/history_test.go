package node_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/server/history"
)

// A node has read its history before it answers, so a restart is also how this test gets a fresh answer.
func TestHistorySurvives(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	file, state := filepath.Join(n.Dir, "history"), filepath.Join(n.Dir, "state.db")
	n.Up()

	const delay = 300 * time.Millisecond
	worker, begin := n.Caller(link.RoleWorker, harness.WorkerExt), time.Now()
	n.Done("push", harness.QueueNow, "late", "--delay", delay.String())
	worker.Ack(worker.Next())
	mostWait := time.Since(begin) - delay + 2*time.Millisecond
	worker.C.Close() // ends the attempt
	n.Run("config", "reload")
	n.Stop()
	older := harness.ReadFile(t, state)

	n.Up()
	if total := pushedAre(t, n, 1); total.Done != 1 || total.WaitP95 == nil || *total.WaitP95 > mostWait.Seconds() {
		t.Errorf("the job has waited at most %v: %s", mostWait, n.Run("names", "--json"))
	}
	var plot history.Plot
	err := json.Unmarshal([]byte(n.Run("history", "--json")), &plot)
	for _, kind := range []string{history.Start, history.Reload} {
		if err != nil || !slices.ContainsFunc(plot.Marks, func(m history.Mark) bool { return m.Kind == kind }) {
			t.Errorf("no %s in %v: %v", kind, plot.Marks, err)
		}
	}

	// After a kill, the data file may lack entries that the history has. They are applied again.
	n.Done("push", harness.QueueNow, "replayed")
	n.Stop()
	harness.WriteFile(t, state, older)
	n.Up()
	n.Done("push", harness.QueueNow, "after the replay")
	n.Stop()
	n.Up()
	n.Kill()

	// A recovered node's indexes begin again.
	if err := os.RemoveAll(filepath.Join(n.Dir, "log")); err != nil {
		t.Fatal(err)
	}
	n.Run("cluster", "recover", "--yes")
	n.Up()
	pushedAre(t, n, 3)
	n.Done("push", harness.QueueNow, "after the recovery")
	n.Stop()
	n.Up()
	pushedAre(t, n, 4)
	n.Stop()

	// A file that can be neither read nor written stops nothing.
	harness.WriteFile(t, file, []byte("something else, which is long enough"))
	if err := os.MkdirAll(filepath.Join(file+".tmp", "in the way"), 0o700); err != nil {
		t.Fatal(err)
	}
	n.Up()
	n.Logged(t, "history of jobs was not read", "damaged")
	n.Done("push", harness.QueueNow, "still accepted")
	if err := n.Cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if n.Ended() == nil {
		t.Error("the exit code hides that the history was not saved")
	}
	n.Logged(t, "history of jobs was not saved")
}

func pushedAre(t *testing.T, n *harness.Node, want uint64) history.Row {
	t.Helper()
	var table history.Table
	out := n.Run("names", "--json")
	if err := json.Unmarshal([]byte(out), &table); err != nil || table.Total.Pushed != want {
		t.Fatalf("not %d are pushed: %s %v", want, out, err)
	}
	return table.Total
}
