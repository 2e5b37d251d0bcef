//go:build php

package node_test

import (
	"path/filepath"
	"testing"
)

func TestE2EFunctionsForChildren(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.albums]\n[queue.images]\n")

	extension := filepath.Join(filepath.Dir(pogod(t)), "pogo.so")
	if code, out, errs := ran(t, s.plainPHP(t, extension, "cli/children.php")); code != 0 || out != "ok" {
		t.Errorf("%d %s%s", code, out, errs)
	}
}
