//go:build php

package node_test

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// The node also finds pogo.so in its conf.d, as on a machine with the package.
func TestInitGivesAFirstJob(t *testing.T) {
	t.Parallel()
	s, app, conf := newSite(t, "", ""), t.TempDir(), t.TempDir()
	harness.WriteFile(t, filepath.Join(conf, "pogo.ini"),
		[]byte("extension="+filepath.Join(filepath.Dir(s.Bin), "pogo.so")))
	s.Env = append(s.Env, "PHP_INI_SCAN_DIR="+conf, "POGOD_WEB_LISTEN=127.0.0.1:0", "POGOD_ADMIN_LISTEN=127.0.0.1:0",
		"POGOD_WEBSOCKET_LISTEN=127.0.0.1:0", "POGOD_WEB_PROCESSES=1")

	prepare := exec.CommandContext(t.Context(), s.Bin, "init", app)
	prepare.Env = append(os.Environ(), s.Env...)
	if out, err := prepare.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s.args = []string{"serve", "--config", filepath.Join(app, "pogod.toml"), "--app", app, "--data", s.Dir}
	s.begin(t)

	if status, page := s.post(t, "", ""); status != http.StatusOK || !strings.Contains(page, "Push a job") {
		t.Fatal(status, page)
	}
	harness.Eventually(t, "the page counts the job", func() bool {
		r, err := s.client.Get(s.web)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		page, err := io.ReadAll(r.Body)
		return err == nil && strings.Contains(string(page), "Jobs done: 1.")
	})

	if log, err := os.ReadFile(s.LogPath()); err != nil || strings.Contains(string(log), "already loaded") {
		t.Errorf("%v\n%s", err, log)
	}
}

func TestInitRunsAnApplicationOfPogo(t *testing.T) {
	t.Parallel()
	s, app := newSite(t, "", ""), t.TempDir()
	if err := os.CopyFS(app, os.DirFS("../testdata/pogo")); err != nil {
		t.Fatal(err)
	}
	s.Env = append(s.Env, "POGOD_WEB_LISTEN=127.0.0.1:0", "POGOD_ADMIN_LISTEN=127.0.0.1:0",
		"POGOD_WEBSOCKET_LISTEN=127.0.0.1:0", "SECRET=app secret", "WORDS=c $(d)")

	prepare := exec.CommandContext(t.Context(), s.Bin, "init", app)
	prepare.Env = append(os.Environ(), s.Env...)
	if out, err := prepare.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s.args = []string{"serve", "--config", filepath.Join(app, "pogod.toml"), "--data", s.Dir}
	s.begin(t)

	ws := dialHub(t, s)
	subscribeHub(t, ws, "news")
	if status, page := s.post(t, "", ""); status != http.StatusOK || !strings.HasPrefix(page, "quick, ") ||
		!strings.HasSuffix(page, "its task runs on") {
		t.Fatal(status, page)
	}
	run := exec.CommandContext(t.Context(), s.Bin, "cron", "run", "scheduler", "--data", s.Dir)
	if out, err := run.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	for missing := []string{"the job", "the slow task", "tick.php|a; b|c|$(d)"}; len(missing) > 0; {
		_, event, err := ws.ReadMessage()
		if err != nil {
			t.Fatal(missing, err)
		}
		missing = slices.DeleteFunc(missing, func(data string) bool { return strings.Contains(string(event), data) })
	}
}
