//go:build php

package cluster_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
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
		return strings.Contains(string(must(s.get(t.Context(), "/status"))), "the last reload has failed")
	}

	if err := os.WriteFile(filepath.Join(dir, "app", "worker.php"), []byte("<?php new Missing;"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := s.reload(t); err == nil || !noted() {
		t.Error("a broken release is not noted:", err)
	}

	deploy(t, dir, "app")
	if err := s.reload(t); err != nil || noted() {
		t.Error("a mended release is still noted:", err)
	}
}
