//go:build php

package node_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// busyScript takes a job as the frameworks' workers do, and acks it when a file appears.
const busyScript = `
	require %q;
	$job = (new Pogod\Native\ReservingSource(%q))->take('q');
	$job->attempt->report()->setResult('the answer');
	echo $job->job, "\n";
	while (!file_exists('finish')) { usleep(10_000); }
	echo "done\n";
	echo $job->attempt->end(Pogod\Attempts\Outcome::done())->code, "\n";
	sleep(60);`

// startBusy returns a node whose only job runs in a script from outside.
func startBusy(t *testing.T, workAhead string) (s *site, job string, script *exec.Cmd, lines func() string) {
	t.Helper()
	s = startSite(t, "[queue]\nauto_create = true\nmax_attempts = 1\nvisibility_timeout = '1h'\nmax_completed = 1\n",
		"shutdown_timeout = '200ms'")
	autoload, err := filepath.Abs("../../php/src/autoload.php")
	if err != nil {
		t.Fatal(err)
	}

	job = s.push(t, "q", "x")
	script, lines = s.script(t, fmt.Sprintf(busyScript, autoload, workAhead))
	if got := lines(); got != job {
		t.Fatal(got)
	}
	return s, job, script, lines
}

func (s *site) requireKept(t *testing.T) {
	t.Helper()
	if d := parseReserved(t, s.call(t, "pogo_queue_reserve", []string{"q"}, 1).text(t)); d != nil {
		t.Fatalf("the job runs twice at once: %+v", d)
	}
}

func (s *site) requireAcked(t *testing.T, job string, lines func() string) {
	t.Helper()
	if code := lines(); code != "1" {
		t.Errorf("the ack was answered %s", code)
	}
	if q := s.queue(t, "q"); q.Pending+q.Reserved+q.Failed > 0 {
		t.Errorf("the job is still there: %+v", q)
	}
	if shown := s.Run("queue", "show", "q", job); !strings.Contains(shown, "the answer") {
		t.Errorf("the job has lost its result: %s", shown)
	}
}

func TestE2EAScriptKeepsItsJobWhenItsNodeRestarts(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*site){
		"a kill":                    func(s *site) { s.Kill() },
		"a stop that waits in vain": func(s *site) { s.Stop() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, job, _, lines := startBusy(t, "")
			for range 2 {
				end(s)
				s.serve(t)
				s.requireKept(t)
			}

			harness.WriteFile(t, filepath.Join(s.Home, "finish"), nil)
			lines()
			s.requireAcked(t, job, lines)
		})
	}
}

func TestE2EAnAckWaitsForItsNode(t *testing.T) {
	t.Parallel()
	s, job, _, lines := startBusy(t, "auto")
	s.Kill()
	harness.WriteFile(t, filepath.Join(s.Home, "finish"), nil)
	lines()

	s.serve(t)
	s.requireAcked(t, job, lines)
}

func TestE2EAJobReturnsWhenItsScriptHasFollowedItsNode(t *testing.T) {
	t.Parallel()
	s, _, script, _ := startBusy(t, "")
	s.Kill()
	s.serve(t)
	s.requireKept(t)

	if err := script.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	if d := s.takes(t, "q"); d.Attempts != 2 {
		t.Errorf("%+v", d)
	}
}
