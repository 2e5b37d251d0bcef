//go:build php && upgrade

package node_test

import (
	"bufio"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EExtensionOfAnotherVersion has one PHP process live through the upgrade of its node. Workers with the same
// extension, and today's package, run on both nodes.
func TestE2EExtensionOfAnotherVersion(t *testing.T) {
	t.Parallel()
	today, last := filepath.Dir(pogod(t)), harness.ReleasedWithPHP(t, harness.SeventhRelease)
	for name, of := range map[string]string{harness.SeventhRelease: last, "today": today} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, inApp(t, ""), "[queue.own]\nbackoff = []\n[queue.package]\nmax_attempts = 1\n"+withApp+
				worker(t, "package", "package.php", 0)+pool(t, "default", 1, "")+pool(t, "outside", 0, ""))
			extension := filepath.Join(of, "pogo.so")
			php := s.plainPHP(t, extension, "cli/longlived.php")
			in, err := php.StdinPipe()
			if err != nil {
				t.Fatal(err)
			}
			out, err := php.StdoutPipe()
			if err != nil {
				t.Fatal(err)
			}
			startPHP(t, php)

			lines := bufio.NewScanner(out)
			for _, dir := range []string{last, today} {
				s.Bin = filepath.Join(dir, "pogod")
				s.serve(t)
				fmt.Fprintln(in)
				if want := "ok 26"; !lines.Scan() || lines.Text() != want {
					t.Fatalf("with %s: %q, want %q", s.Bin, lines.Text(), want)
				}
				testOutsideWorker(t, s, extension)
				testOutsidePool(t, s, extension)
				s.Stop()
			}

			if log := s.log(t); strings.Contains(log, "link: ") {
				t.Errorf("a node did not understand something:\n%s", log)
			}
		})
	}
}

// testOutsideWorker runs the Composer package's worker on the command line, until a job throws.
func testOutsideWorker(t *testing.T, s *site, extension string) {
	acked := s.queue(t, "package").Acked
	s.push(t, "package", "is done")
	thrower := s.push(t, "package", "throw")

	code, out, errs := ran(t, s.plainPHP(t, extension, "workers/package.php", "POGO_WORKER=package"))
	if code != 255 {
		t.Fatalf("the worker ended with %d: %s%s", code, out, errs)
	}
	harness.Eventually(t, "the job that throws has failed", func() bool {
		failed := s.failedList(t, "package")
		return len(failed) > 0 && failed[0].ID == thrower
	})
	if f := s.failedList(t, "package")[0]; !strings.HasPrefix(f.Reason, "RuntimeException: out of order") {
		t.Errorf("it failed with %q", f.Reason)
	}
	if got := s.queue(t, "package").Acked; got != acked+1 {
		t.Errorf("%d jobs are acked, want %d", got, acked+1)
	}
}

// testOutsidePool runs tasks on the command line, until one throws.
func testOutsidePool(t *testing.T, s *site, extension string) {
	startPHP(t, s.plainPHP(t, extension, "workers/dispatch.php", "POGO_POOL=outside"))
	harness.Eventually(t, "the pool's process waits", func() bool { return s.pool(t, "outside").Waiting == 1 })

	s.evals(t, `return pogo_await(pogo_dispatch('Echo', [7], 'outside'), 60);`, "[7]")
	got := s.thrown(t, `pogo_await(pogo_dispatch('Throw', ['by wish'], 'outside'), 60)`)
	if !strings.Contains(got, "DomainException: by wish") {
		t.Errorf("the task that throws: %s", got)
	}
}
