//go:build php

package cluster_test

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// The node also finds pogo.so in its conf.d, as on a machine with the package.
func TestInitGivesAFirstJob(t *testing.T) {
	t.Parallel()
	s, app, conf := newSite(t, "", ""), t.TempDir(), t.TempDir()
	writeFile(t, filepath.Join(conf, "pogo.ini"), []byte("extension="+filepath.Join(filepath.Dir(s.bin), "pogo.so")))
	s.env = append(s.env, "PHP_INI_SCAN_DIR="+conf, "POGOD_WEB_LISTEN=127.0.0.1:0", "POGOD_ADMIN_LISTEN=127.0.0.1:0",
		"POGOD_WEBSOCKET_LISTEN=127.0.0.1:0", "POGOD_WEB_PROCESSES=1")

	prepare := exec.CommandContext(t.Context(), s.bin, "init", app)
	prepare.Env = append(os.Environ(), s.env...)
	if out, err := prepare.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s.args = []string{"serve", "--config", filepath.Join(app, "pogod.toml"), "--app", app, "--data", s.dir}
	s.begin(t)

	if status, page := s.post(t, "", ""); status != http.StatusOK || !strings.Contains(page, "Push a job") {
		t.Fatal(status, page)
	}
	eventually(t, "the page counts the job", func() bool {
		r, err := s.client.Get(s.web)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		page, err := io.ReadAll(r.Body)
		return err == nil && strings.Contains(string(page), "Jobs done: 1.")
	})

	if log, err := os.ReadFile(s.logPath()); err != nil || strings.Contains(string(log), "already loaded") {
		t.Errorf("%v\n%s", err, log)
	}
}
