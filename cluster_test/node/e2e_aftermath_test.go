//go:build php

package node_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/certificate/certtest"
	"pogod/server/api"
)

// What an attempt has started ends when it times out or crashes. What a good job left in the same host goes on.
func TestE2EChildrenEndWithTheirAttempt(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue]\nmax_attempts = 1\nmax_crashes = 1\n"+worker(t, "starts", "plan.php", 1))
	start := func(timeout int, then ...step) (job string, child int) {
		detach := step{"call", "exec", "env -i setsid sleep 600 >/dev/null 2>&1 & echo $!"}
		plan := string(harness.Must(json.Marshal(always(append([]step{detach}, then...)...))))
		job = s.call(t, "pogo_queue_push_with", "starts", plan, map[string]int{"timeout": timeout}).answer(t).ID
		child, err := strconv.Atoi(strings.Trim(s.await(t, "starts", job, "call", 1).code(), `"`))
		if err != nil {
			t.Fatal(err)
		}
		process, _ := os.FindProcess(child) // it never fails here
		t.Cleanup(func() { _ = process.Kill() })
		return job, child
	}
	_, left := start(90, step{"ack"})

	_, child := start(90, step{"killself"})
	harness.Eventually(t, "the child of a crashed attempt ends", func() bool { return !runs(child) })

	_, leftToo := start(90, step{"ack"})
	job, child := start(3, step{"call", "exec", "sleep 600"}, step{"ack"})
	s.Logged(t, "a job has failed", job, "timed out")
	harness.Eventually(t, "the child of a timed-out attempt ends", func() bool { return !runs(child) })

	if !runs(left) || !runs(leftToo) {
		t.Error("what a good job left running was ended")
	}
	if got := s.failedOutput(t, "starts", job); !strings.Contains(got, "Stopped by pogod") {
		t.Errorf("it did not come back from exec: %q", got)
	}
}

func TestE2EOneLineAnAttempt(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue]\nmax_attempts = 2\nbackoff = ['0s']\n"+worker(t, "q", "plan.php", 1))
	for _, c := range []struct {
		does   step
		reason string
		lines  int
	}{
		{step{"throw", "broke"}, "RuntimeException: broke", 2},
		{step{"fail", "hopeless"}, "hopeless", 1},
		{step{"release"}, "max attempts exceeded", 1},
	} {
		before := strings.Count(s.log(t), " worker=q")
		job := s.push(t, "q", always(c.does))
		s.Logged(t, `level=WARN msg="a job has failed"`, "job="+job, c.reason)
		if got := strings.Count(s.log(t), " worker=q") - before; got != c.lines {
			t.Errorf("%v: %d lines, want %d", c.does, got, c.lines)
		}
	}

	s.push(t, "q", always(step{"call", "hex2bin", "odd"}, step{"ack"}, step{"throw", "too late"}))
	s.Logged(t, `level=WARN msg="PHP Warning:  hex2bin`, "worker=q")
	s.Logged(t, `level=ERROR msg="PHP Fatal error:`, "too late", "Stack trace")
	_ = s.tryEval(new(any), `hex2bin('odd'); str_repeat('x', 1 << 30);`) // the page fails
	s.Logged(t, `level=WARN msg="PHP Warning:  hex2bin`, "host=pages")
	s.Logged(t, `level=ERROR msg="PHP Fatal error:`, "host=pages")
}

// A script that fails in its start costs the log one line each time: of a worker, of a pool, and of pages.
func TestE2EOneLineABrokenStart(t *testing.T) {
	t.Parallel()
	script := inApp(t, "workers/boot-fails.php")
	s := newSite(t, inApp(t, ""), worker(t, "q", "boot-fails.php", 1)+
		fmt.Sprintf("[[pool]]\nname = 'p'\nscript = %q\nprocesses = 1\n", script))
	s.rewrite(t, "[web]\n", fmt.Sprintf("[web]\nworker = %q\nprocesses = 1\n", script))
	s.begin(t)

	const ended, why = "a PHP host exited before it was ready", "LogicException: the configuration is missing"
	for _, host := range []string{"worker/q", "pool/p", "pages"} {
		s.Logged(t, "level=ERROR", ended, "host="+host+" ", why, "boot-fails.php:3")
	}
	for line := range strings.Lines(s.log(t)) {
		ofAStart := strings.Contains(line, " host=") || strings.Contains(line, " worker=") ||
			strings.Contains(line, " pool=")
		if ofAStart && !strings.Contains(line, ended) {
			t.Error("another line:", line)
		}
	}
}

func TestE2EStatusKeepsTheOrderOfTheFile(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.mail]\n[queue.bulk]\n")
	const names = `return array_column(json_decode(pogo_queue_status())->queues, 'queue');`
	s.evals(t, names, `["default","mail","bulk"]`)

	s.rewrite(t, "[queue.bulk]", "[queue.default]\n[queue.bulk]")
	if out, err := s.cli(t, "config", "reload"); err != nil {
		t.Fatal(out, err)
	}
	s.evals(t, names, `["mail","default","bulk"]`)
}

// A worker without a working process, and a hub whose certificate ends soon.
func TestE2ENotesOfANodeThatServes(t *testing.T) {
	t.Parallel()
	cert, key := filepath.Join(t.TempDir(), "cert"), filepath.Join(t.TempDir(), "key")
	certtest.IssueUntil(t, time.Now().Add(10*time.Minute), 1, cert, key) // in the last sixth of its life
	s := startSite(t, worker(t, "broken", "boot-fails.php", 1)+
		fmt.Sprintf("[websocket]\nlisten = '127.0.0.1:0'\ntls = { cert = %q, key = %q }\n", cert, key))

	s.Logged(t, "level=ERROR", "worker broken does nothing")
	s.AwaitVerdict("worker_script", api.Broken)
	s.AwaitVerdict("certificate_ends", api.Warning)
	for _, c := range [][2]string{
		{"/readyz", "worker broken does nothing"},
		{"/status", "worker broken does nothing"},
		{"/metrics", `worker_stalled{worker="broken"} 1`},
		{"/readyz", "the certificate of [websocket] tls expires"},
	} {
		harness.Eventually(t, c[0]+" says "+c[1], func() bool {
			body, _ := s.Get(t.Context(), c[0]) // it is asked again
			return strings.Contains(string(body), c[1])
		})
	}
}
