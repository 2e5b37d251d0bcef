//go:build php

package node_test

import (
	"os"
	"path/filepath"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EAfterAnOverdueScript has a script interrupted that went on for too long after its answer. The
// page that its process has next is not taken for it.
func TestE2EAfterAnOverdueScript(t *testing.T) {
	t.Parallel()
	app := t.TempDir()
	if err := os.Mkdir(filepath.Join(app, "public"), 0o700); err != nil {
		t.Fatal(err)
	}
	const page = `<?php
if (isset($_GET['long'])) { sleep(6); exit('whole'); }
echo 'answered';
fastcgi_finish_request();
sleep(60);
`
	harness.WriteFile(t, filepath.Join(app, "public", "index.php"), []byte(page))
	s := newSite(t, app, "")
	s.rewrite(t, "[web]\n", "[web]\nprocesses = 1\nfinish_timeout = \"1s\"\n")
	s.serve(t)
	if code, text := s.page(t, "/"); code != 200 || text != "answered" {
		t.Fatal(code, text)
	}
	if code, text := s.page(t, "/?long"); code != 200 || text != "whole" {
		t.Error(code, text)
	}
}
