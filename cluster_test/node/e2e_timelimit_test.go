//go:build php

package node_test

import (
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// PHP's own time limit is a time-out, too.
func TestE2EChildrenEndAtTheTimeLimitOfPHP(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue]\nmax_attempts = 1\n"+worker(t, "q", "plan.php", 1))
	job := s.push(t, "q", always(
		step{"call", "exec", "setsid sleep 600 >/dev/null 2>&1 & echo $!"},
		step{"call", "set_time_limit", 1},
		step{"spin"},
	))
	child, err := strconv.Atoi(strings.Trim(s.await(t, "q", job, "call", 1).code(), `"`))
	if err != nil {
		t.Fatal(err)
	}
	process, _ := os.FindProcess(child) // it never fails here
	t.Cleanup(func() { _ = process.Kill() })

	s.Logged(t, "a job has failed", job, "Maximum execution time")
	harness.Eventually(t, "its child ends", func() bool { return !runs(child) })
}

// A time limit that has ended one page must not be left for the next.
func TestE2ETimeLimitEndsWithItsPage(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	if err := os.Mkdir(filepath.Join(app, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	const page = `<?php
if (isset($_GET['late'])) { // PHP closes a session after all else
    session_set_save_handler(new class extends SessionHandler {
        public function close(): bool { return set_time_limit(1); }
    }, false);
    session_save_path(getenv('E2E_RECORD'));
    session_start();
    exit;
}
set_time_limit((int) $_GET['limit']);
for ($until = getrusage()['ru_utime.tv_sec'] + 3; getrusage()['ru_utime.tv_sec'] < $until;) md5(str_repeat('x', 99999));
echo 'whole';
`
	harness.WriteFile(t, filepath.Join(app, "public", "index.php"), []byte(page))
	s := newSite(t, app, "")
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n")
	s.serve(t)

	if code, _ := s.page(t, "/?limit=1"); code != http.StatusInternalServerError {
		t.Error(code)
	}
	s.Logged(t, "Maximum execution time of 1 second exceeded")
	s.page(t, "/?late")
	if code, text := s.page(t, "/?limit=0"); code != http.StatusOK || text != "whole" {
		t.Error(code, text)
	}
}

// The time limit of opcache.preload must not start PHP's own timer, which nothing would stop.
func TestE2ETimeLimitEndsWithThePreloading(t *testing.T) {
	t.Parallel()
	s := newSite(t, ".", "")
	app := s.Home
	if err := os.Mkdir(filepath.Join(app, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	const page = `<?php
set_time_limit(0);
for ($until = getrusage()['ru_utime.tv_sec'] + 3; getrusage()['ru_utime.tv_sec'] < $until;) md5(str_repeat('x', 99999));
echo whole();
`
	harness.WriteFile(t, filepath.Join(app, "public", "index.php"), []byte(page))
	preload := filepath.Join(app, "preload.php")
	harness.WriteFile(t, preload, []byte(`<?php function whole() { return 'whole'; }`))

	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\n")
	s.rewrite(t, "[php]\n", "[php]\nini = { max_execution_time = 1, 'opcache.preload' = '"+preload+"' }\n")
	if os.Geteuid() == 0 { // for root, PHP preloads in another process
		s.giveToNobody(t)
	}
	s.serve(t)

	if code, text := s.page(t, "/"); code != http.StatusOK || text != "whole" {
		t.Error(code, text)
	}
}

// giveToNobody lets the site run as that user, with its own copy of the programs.
func (s *site) giveToNobody(t *testing.T) {
	t.Helper()
	const nobody = 65534
	for _, name := range []string{"pogod", "pogod-host"} {
		program := harness.ReadFile(t, filepath.Join(filepath.Dir(s.Bin), name))
		if err := harness.WriteProgram(filepath.Join(s.Home, name), program); err != nil {
			t.Fatal(err)
		}
	}
	s.Bin, s.user = filepath.Join(s.Home, "pogod"), &syscall.Credential{Uid: nobody, Gid: nobody}

	give := func(path string, _ os.DirEntry, _ error) error { return os.Lchown(path, nobody, nobody) }
	if err := filepath.WalkDir(s.Home, give); err != nil {
		t.Fatal(err)
	}
}
