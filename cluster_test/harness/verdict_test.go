package harness

import (
	"os"
	"os/exec"
	"regexp"
	"testing"
)

func TestAFailedTestEndsWithItsErrors(t *testing.T) {
	t.Parallel()
	const failEnv = "POGOD_CLUSTER_TEST_FAIL"
	if os.Getenv(failEnv) != "" {
		failInEachWay(t)
	}

	want := regexp.MustCompile(`(?s)a line of the log.*a plain error.*has failed:\s+too thin\s+` +
		`lost \(1 of 2\): job 1\s+the last check\s+a clean-up\s+FAIL\n`)
	failing := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	failing.Env = append(os.Environ(), failEnv+"=1")
	if out, err := failing.Output(); err == nil || !want.Match(out) {
		t.Errorf("it ended with %v:\n%s", err, out)
	}
}

func failInEachWay(t *testing.T) {
	for range 2 {
		WriteFile(t, NewNode(t, "", "").LogPath(), []byte("a line of the log\n"))
	}
	t.Cleanup(func() { Errorf(t, "a clean-up") })

	t.Error("a plain error")
	Errorf(t, "too thin")
	r := &Report{Violations: []Violation{{LostJob, "job 1"}, {LostJob, "job 2"}}}
	r.requireNoViolation(t)
	Fatalf(t, "the last check")
}
