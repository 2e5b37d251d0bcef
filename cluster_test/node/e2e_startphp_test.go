//go:build php

package node_test

import (
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// preloaded compiles C into a library, and returns the variable that has programs load it.
func preloaded(t *testing.T, source string) string {
	t.Helper()
	library := filepath.Join(t.TempDir(), "preloaded.so")
	cmd := exec.Command("cc", "-shared", "-fPIC", "-o", library, "-x", "c", "-")
	cmd.Stdin = strings.NewReader(source)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return "LD_PRELOAD=" + library
}

const (
	anotherPHP = "unsigned php_version_id(void) { return 90901; }"
	oneThread  = `#include <pthread.h>
		#include <unistd.h>
		static void *rest(void *p) { for (;;) pause(); }
		__attribute__((constructor)) static void start(void) { pthread_t t; pthread_create(&t, 0, rest, 0); }`
)

// TestE2EAnotherPHP starts a node after the system has got another PHP: it says what to do, and
// no client waits for a page that cannot come.
func TestE2EAnotherPHP(t *testing.T) {
	t.Parallel()
	s := newSite(t, inApp(t, ""), "")
	s.Env = append(s.Env, preloaded(t, anotherPHP))
	s.begin(t)

	harness.Eventually(t, "PHP was tried twice", func() bool {
		return strings.Count(s.log(t), "PHP did not start") >= 2
	})
	if code, body := s.page(t, "/"); code != http.StatusServiceUnavailable {
		t.Errorf("%d %s", code, body)
	}
	if log := s.log(t); !strings.Contains(log, "and finds PHP 9.9: run make build") {
		t.Error(log)
	}
}

func TestE2EDoctorSaysHowHostsStart(t *testing.T) {
	t.Parallel()
	for want, c := range map[string]struct{ keys, source string }{
		"forked from a parent":                            {},
		"by itself: [php] fork is false":                  {keys: "fork = false\n"},
		"by itself: a PHP extension has started a thread": {source: oneThread},
		"and finds PHP 9.9: run make build":               {source: anotherPHP},
	} {
		s := newSite(t, inApp(t, ""), "")
		s.rewrite(t, "[php]\n", "[php]\n"+c.keys)
		cmd := exec.Command(s.Bin, "doctor", "--json", "--config", s.config())
		cmd.Env = append(cmd.Environ(), preloaded(t, c.source))

		if out, err := cmd.Output(); !strings.Contains(string(out), want) {
			t.Errorf("%v: no %q in\n%s", err, want, out)
		}
	}
}

// TestE2EPagesSleepExactly looks at what a page passes on to a program: the slack of Go's timers is not PHP's.
func TestE2EPagesSleepExactly(t *testing.T) {
	t.Parallel()
	usual, err := exec.Command("cat", "/proc/self/timerslack_ns").Output()
	if err != nil {
		t.Fatal(err)
	}
	startSite(t, "").evals(t, `return (int) exec('cat /proc/self/timerslack_ns');`, strings.TrimSpace(string(usual)))
}

// TestE2EWebEnv has [web] env go over the node's environment, for pages in both modes.
func TestE2EWebEnv(t *testing.T) {
	t.Parallel()
	for _, worker := range []bool{false, true} {
		s := newModeSite(t, worker, `env = { SHOP_NAME = "of pages" }`, "")
		s.Env = append(s.Env, "SHOP_NAME=of the node")
		s.serve(t)

		if _, body := s.page(t, "/env"); body != "of pages, of pages" {
			t.Errorf("worker=%v: %q", worker, body)
		}
	}
}
