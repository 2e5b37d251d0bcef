package node_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestJobsByFilter pushes with options, finds jobs and changes them by filter, on a real node.
func TestJobsByFilter(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, ""), "")
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	n.Up()
	run := func(line string) string { return n.Done(strings.Fields(line)...) }
	says := func(line, pattern string) {
		t.Helper()
		if out := run(line); !regexp.MustCompile("(?s)" + pattern).MatchString(out) {
			t.Errorf("%s: no %q in\n%s", line, pattern, out)
		}
	}

	run("push now ada --tag a --tag b")
	run("push now bob --tag b --delay 1h")
	run("push now eve --priority 0")
	id := run("push now first --tag a --priority 9 --max-attempts 0 --backoff 1s,1m --timeout 30s --unique-key k")
	if _, out, errs := n.QueueCommand("", "push", "now", "x", "--unique-key", "k"); out != id+"\n" || errs == "" {
		t.Errorf("a duplicate: %q %q", out, errs)
	}
	says("peek now --tag a", `PRIORITY +TAGS.* 9 +a +first\n.* 4 +a,b +ada$`)
	says("peek now --before 1h", "no ready job")

	n.Caller(link.RoleWorker, harness.WorkerExt).FailNext("first", "it broke")
	says("show now "+id,
		`failed, .*priority 9, max_attempts 0, backoff \[1 60\] s, timeout 30 s, unique_key "k".*ext +failed +it broke`)
	says("show now --json "+id, `"history":\[\{"attempt":1,`)
	says("retry now --all --tag b", "^0 failed jobs retried")
	says("retry now --all --text last", "^0 failed jobs retried")
	says("purge now --tag a --dry-run", "^1 failed job would be deleted")
	says("purge now --tag b", "^0 failed jobs deleted")
	says("retry now --all --tag a --text irs --error broke", "^1 failed job retried")

	n.Kill()
	n.Up()
	if code, _, _ := n.QueueCommand("", "clear", "now", "--tag", ""); code != 2 {
		t.Errorf("an empty tag: %d", code)
	}
	says("clear now --tag b --state delayed --dry-run", "^1 delayed job would be deleted")
	says("clear now --tag b", "^2 jobs deleted")
	says("clear now --text first", "^1 job deleted")
	says("peek now", `PAYLOAD\n[^\n]*eve$`)
	n.Stop()
}

// TestDownTimeSpendsNoAttempt has a node be down until the lease of a job's only attempt has ended.
func TestDownTimeSpendsNoAttempt(t *testing.T) {
	t.Parallel()
	n := harness.NewNode(t, harness.Build(t, "seeded"), "")
	n.Env = []string{harness.SkewEnv + "=" + n.SkewFile()}
	if err := n.Configure(); err != nil {
		t.Fatal(err)
	}
	n.Up()
	id := n.Done("push", harness.QueueNow, "a", "--max-attempts", "1")
	n.Caller(link.RoleWorker, harness.WorkerExt).Next()

	n.Kill()
	n.Skew(time.Hour)
	n.Up()
	if out := n.Done("show", harness.QueueNow, id); !strings.Contains(out, "ready") ||
		!strings.Contains(out, "interrupted") {
		t.Error(out)
	}
	n.Stop()
}
