package harness

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// ByHand is the time of a schedule that only tests run.
const ByHand = "at = '2001-01-01 00:00'\n"

// RunDoc is a run in a schedule's history.
type RunDoc struct {
	Slot, Job, Outcome, Node, Reason, Output string
	Attempts                                 int
	ExitCode                                 json.RawMessage `json:"exit_code"`
	CutOff                                   string          `json:"cut_off"`
}

func (r RunDoc) String() string {
	return fmt.Sprintf("%s %s after %d: %s | %s", r.Outcome, r.ExitCode, r.Attempts, r.Reason, r.Output)
}

// History lists the runs of a schedule.
func (n *Node) History(t *testing.T, name string) []RunDoc {
	t.Helper()
	status, body := n.Ask("GET", "/api/v1/schedules/"+name+"/history", "")
	var doc struct{ Runs []RunDoc }
	if err := json.Unmarshal([]byte(body), &doc); err != nil || status != 200 {
		t.Fatalf("%d %v: %s", status, err, body)
	}
	return doc.Runs
}

// EndOf waits for the end of a run.
func (n *Node) EndOf(t *testing.T, name, job string) (r RunDoc) {
	t.Helper()
	Until(t, func() bool {
		return slices.ContainsFunc(n.History(t, name), func(one RunDoc) bool {
			r = one
			return r.Job == strings.TrimSpace(job) && r.Outcome != "waiting" && r.Outcome != "running"
		})
	}, func() string { return fmt.Sprint(name, " does not end: ", n.History(t, name)) })
	return r
}

// Locked reports whether a process has the lock of a file.
func Locked(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	return syscall.Flock(int(f.Fd()), syscall.LOCK_SH|syscall.LOCK_NB) != nil
}

// ScheduledApp is the directory of the application whose scripts run on schedules.
func ScheduledApp(t *testing.T) string {
	t.Helper()
	app, err := filepath.Abs("../testdata/scheduled")
	if err != nil {
		t.Fatal(err)
	}
	return app
}
