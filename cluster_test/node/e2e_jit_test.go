//go:build php

package node_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

// A reload and a time-out interrupt a job that goes on. It must compute what it computes without them.
func TestE2ESignalsChangeNoResultOfTheJIT(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, jit, script string }{
		{"function", "function", "computes.php"},
		{"registers within a block", "1105", "computes.php"},
		{"hot functions", "1235", "computes.php"},
		{"set by the script", "off", "turns-jit-on.php"},
		{"tracing", "tracing", "computes.php"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newSite(t, inApp(t, ""), "[queue.short]\nvisibility_timeout = '1s'\nmax_attempts = 1\n"+
				worker(t, "long", c.script, 1)+worker(t, "short", c.script, 1))
			s.rewrite(t, "[php]\n", fmt.Sprintf("[php]\nini = { 'opcache.jit' = %q, 'opcache.jit_buffer_size' = '8M', "+
				"'opcache.file_update_protection' = 0 }\n", c.jit))
			s.serve(t)

			isRight := func(job, signal string) {
				t.Helper()
				var result []byte
				harness.Eventually(t, "the job ends", func() bool {
					result, _ = os.ReadFile(filepath.Join(s.record, "result-"+job))
					return len(result) > 0
				})
				if string(result) != "right" {
					t.Errorf("after %s the result is %s", signal, result)
				}
			}

			isRight(s.push(t, "short", "orbit"), "a time-out")
			for _, function := range []string{"sum", "orbit", "select"} {
				job := s.push(t, "long", function)
				harness.Eventually(t, "the job computes", func() bool { return s.marked("began-" + job) })
				if err := s.reload(t); err != nil {
					t.Fatal(err)
				}
				isRight(job, "a reload")
			}
		})
	}
}

func TestE2EStopWakesAJobBeforeItWouldKillIt(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, ""), worker(t, "long", "computes.php", 1), `shutdown_timeout = "6s"`)
	s.serve(t)
	job := s.push(t, "long", "stuck")
	harness.Eventually(t, "the job waits", func() bool { return s.marked("began-" + job) })

	s.Stop()
	if !s.marked("result-" + job) {
		t.Error("the job has not heard of the stop")
	}
}
