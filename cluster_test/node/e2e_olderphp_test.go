//go:build php && upgrade

package node_test

import (
	"bufio"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// firstExtension compiles the pogo.so of the first release, whose own scripts would build a thread-safe PHP for it.
func firstExtension(t *testing.T) string {
	t.Helper()
	so := filepath.Join(t.TempDir(), "pogo.so")
	args := append(strings.Fields(phpConfig(t, "--includes")), "-shared", "-fPIC", "-o", so,
		"pogo.c", "link.c", "functions.c", "reserve.c", "websocket.c", "worker.c", "dispatch.c")
	if strings.HasPrefix(phpConfig(t, "--version"), "8.2.") {
		args = append(args, "-Dzend_zval_value_name=zend_zval_type_name")
	}

	cmd := exec.CommandContext(t.Context(), "cc", args...)
	cmd.Dir = filepath.Join(harness.ReleasedWithPHP(t, harness.FirstRelease), "..", "phpext", "ext")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return so
}

// TestE2EExtensionOfAnotherVersion has one PHP process live through the upgrade of its node. Workers with the same
// extension, and today's package, run on both nodes.
func TestE2EExtensionOfAnotherVersion(t *testing.T) {
	t.Parallel()
	today, second := filepath.Dir(pogod(t)), harness.ReleasedWithPHP(t, harness.SecondRelease)
	third, fourth := harness.ReleasedWithPHP(t, harness.ThirdRelease), harness.ReleasedWithPHP(t, harness.FourthRelease)
	fifth, sixth := harness.ReleasedWithPHP(t, harness.FifthRelease), harness.ReleasedWithPHP(t, harness.SixthRelease)
	seventh := harness.ReleasedWithPHP(t, harness.SeventhRelease)
	all := []string{second, third, fourth, fifth, sixth, seventh, today}
	for name, c := range map[string]struct {
		extension string
		nodes     []string
		functions int
	}{
		harness.FirstRelease:   {firstExtension(t), []string{today, today}, 18},
		harness.SecondRelease:  {filepath.Join(second, "pogo.so"), []string{second, today}, 26},
		harness.ThirdRelease:   {filepath.Join(third, "pogo.so"), []string{third, today}, 26},
		harness.FourthRelease:  {filepath.Join(fourth, "pogo.so"), []string{fourth, today}, 26},
		harness.FifthRelease:   {filepath.Join(fifth, "pogo.so"), []string{fifth, today}, 26},
		harness.SixthRelease:   {filepath.Join(sixth, "pogo.so"), []string{sixth, today}, 26},
		harness.SeventhRelease: {filepath.Join(seventh, "pogo.so"), []string{seventh, today}, 26},
		"today":                {filepath.Join(today, "pogo.so"), all, 26},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, inApp(t, ""), "[queue.own]\nbackoff = []\n[queue.package]\nmax_attempts = 1\n"+withApp+
				worker(t, "package", "package.php", 0)+pool(t, "default", 1, "")+pool(t, "outside", 0, ""))
			php := s.plainPHP(t, c.extension, "cli/longlived.php")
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
			for _, dir := range c.nodes {
				s.Bin = filepath.Join(dir, "pogod")
				s.serve(t)
				fmt.Fprintln(in)
				if want := fmt.Sprint("ok ", c.functions); !lines.Scan() || lines.Text() != want {
					t.Fatalf("with %s: %q, want %q", s.Bin, lines.Text(), want)
				}
				testOutsideWorker(t, s, c.extension)
				testOutsidePool(t, s, c.extension)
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
