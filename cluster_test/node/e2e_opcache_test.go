//go:build php

package node_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EOpcacheIsEmptied has a worker of pages, which runs for ever, ask for an empty opcache: it gets
// one, in new processes, and no request fails.
func TestE2EOpcacheIsEmptied(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	if err := os.Mkdir(filepath.Join(app, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	const script = `<?php
while (frankenphp_handle_request(function () {
	if (isset($_GET['reset'])) { echo opcache_reset() ? 'reset' : 'refused'; return; }
	echo getmypid(), opcache_get_status(false)['restart_pending'] ? ' waits' : ' works';
})) {}
`
	harness.WriteFile(t, filepath.Join(app, "worker.php"), []byte(script))
	s := newSite(t, app, "")
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 3\nworker = \"worker.php\"\n")
	s.serve(t)
	if code, text := s.page(t, "/?reset"); code != 200 || text != "reset" {
		t.Fatal(code, text)
	}
	harness.Eventually(t, "opcache was emptied", func() bool {
		code, text := s.page(t, "/")
		if code != 200 {
			t.Fatal(code, text)
		}
		return strings.HasSuffix(text, " works")
	})
}
