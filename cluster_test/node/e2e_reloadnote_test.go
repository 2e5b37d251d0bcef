//go:build php

package node_test

import (
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
	"pogod/server/api"
)

// The old hosts hide a broken release until the next start, so the node tells of it.
func TestE2EAFailedReloadIsNoted(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	deploy(t, dir, "app")
	s := newSite(t, filepath.Join(dir, "app"),
		"[[worker]]\nname = 'd'\nqueues = ['d']\nscript = 'worker.php'\nprocesses = 1\n")
	s.serve(t)
	noted := func() bool {
		return strings.Contains(string(harness.Must(s.Get(t.Context(), "/status"))), "the last reload has failed")
	}

	if err := os.WriteFile(filepath.Join(dir, "app", "worker.php"), []byte("<?php new Missing;"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := s.reload(t); err == nil || !noted() {
		t.Error("a broken release is not noted:", err)
	}
	s.AwaitVerdict("reload_failed", api.Warning)

	found, _ := harness.Doctor(t, exec.Command(s.Bin, "doctor", "--config", s.config()))
	if !regexp.MustCompile(`the last reload has failed.*"Missing" not found.*worker\.php\D+1`).MatchString(found) {
		t.Errorf("doctor does not name the error, its file and its line:\n%s", found)
	}
	for _, path := range []string{"/readyz", "/status", "/metrics"} {
		res, err := http.Get("http://" + s.Admin + path)
		if err != nil {
			t.Fatal(err)
		}
		body := harness.Must(io.ReadAll(res.Body))
		res.Body.Close()
		if res.StatusCode != http.StatusOK || strings.Contains(string(body), "Missing") {
			t.Errorf("%s without a token: %s %s", path, res.Status, body)
		}
	}

	deploy(t, dir, "app")
	if err := s.reload(t); err != nil || noted() {
		t.Error("a mended release is still noted:", err)
	}
}
