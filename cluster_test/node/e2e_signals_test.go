//go:build php

package node_test

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// awaitShown waits until "pogod queue show" says something about a job of the queue "package".
func (s *site) awaitShown(t *testing.T, job, text string) (shown string) {
	t.Helper()
	harness.Until(t, func() bool {
		shown = s.Done("show", "package", job)
		return strings.Contains(shown, text)
	}, func() string { return fmt.Sprintf("%q is not in\n%s", text, shown) })
	return shown
}

// pushWaiting pushes a job, and returns when it waits for its signal.
func (s *site) pushWaiting(t *testing.T, flags ...string) string {
	t.Helper()
	job := s.Done(append([]string{"push", "package", "plain"}, flags...)...)
	s.awaitShown(t, job, "delayed, no time-out")
	return job
}

// signalAnswers runs cli/signals.php with the extension, and then without. It fails unless both print the same, but
// for ids. jobs returns the environment of one run.
func (s *site) signalAnswers(t *testing.T, jobs func(way string) []string) string {
	t.Helper()
	answers := func(way string, cmd *exec.Cmd) string {
		cmd.Env = append(append(cmd.Environ(), "POGOD_SOCKET="+s.Socket()), jobs(way)...)
		code, out, errs := ran(t, cmd)
		if code != 0 {
			t.Fatalf("%s: %d %s%s", way, code, out, errs)
		}
		return regexp.MustCompile(`\d{13}-\d+`).ReplaceAllString(out, "ID")
	}

	const script = "cli/signals.php"
	native := answers("native", s.plainPHP(t, filepath.Join(filepath.Dir(pogod(t)), "pogo.so"), script))
	remote := answers("http", exec.CommandContext(t.Context(), phpConfig(t, "--php-binary"), "-n", inApp(t, script)))
	if native != remote {
		t.Errorf("with the extension:\n%s\nwithout:\n%s", native, remote)
	}
	return remote
}

func requireLines(t *testing.T, text string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile("(?m)" + pattern).MatchString(text) {
			t.Errorf("%s is not in\n%s", pattern, text)
		}
	}
}

func TestE2ESignals(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.receipts]\n[queue.package]\nmax_completed = 20\n"+worker(t, "package", "steps.php", 1))

	// failed returns a job that has done its steps and then crashed.
	failed := func(t *testing.T) string {
		job := s.Done("push", "package", "crash", "--max-crashes", "1")
		s.awaitShown(t, job, `goes on after step "charge"`)
		return job
	}

	t.Run("the command line", func(t *testing.T) {
		job := s.pushWaiting(t, "--unique-key", "order:1")
		requireLines(t, s.Done("signal", "package", "--unique-key", "order:1", "delivered", "by post"), "is ready$")
		s.await(t, "package", job, `delivered "by post"`, 1)
		requireLines(t, s.awaitShown(t, job, "completed"), `step "charge" +\{"id":"charge"\}`,
			`pushed \S+ to queue receipts`, `sleep "nap" +for 10ms`, `signal "delivered" +"by post"\n +sent by api \S`)

		job = failed(t)
		s.await(t, "package", s.Done("retry", "package", job, "--from-start"), "charge", 1)
		s.awaitShown(t, job, `goes on after step "charge"`)
	})

	t.Run("the client", func(t *testing.T) {
		var waiting, restarted string
		answers := s.signalAnswers(t, func(way string) []string {
			waiting = s.pushWaiting(t, "--unique-key", way)
			restarted = failed(t)
			late := s.pushWaiting(t)
			s.QueueCommand("", "run", "package", late)
			return []string{"WAITING=" + waiting, "KEY=" + way, "LATE=" + late, "FAILED=" + restarted}
		})
		requireLines(t, answers, `^not JSON: ValueError`, `^no such job: \{"code":5,"gone":true`,
			`^too large: \{"code":3`, `^woken: .*"woken":true`, `^again: .*"duplicate":true`, `^late: \{"code":7`,
			`^restarted: \{"code":1`, `^restarted again: \{"code":5,"gone":true`)

		s.await(t, "package", waiting, `delivered {"by":"post"}`, 1)
		s.awaitShown(t, waiting, "sent by command signals.php")
		newest := regexp.MustCompile(`(?m)^job +(\S+)`).FindStringSubmatch(s.Done("show", "package", restarted))[1]
		s.await(t, "package", newest, "charge", 1)
	})
}
