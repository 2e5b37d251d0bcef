//go:build php

package node_test

import (
	"path/filepath"
	"testing"
)

func TestE2EOutboxFunctions(t *testing.T) {
	t.Parallel()
	s := startSite(t, "[queue.orders]\n[queue.mail]\n[queue.rows]\n[queue.small]\nmax_messages = 1\n")

	extension := filepath.Join(filepath.Dir(pogod(t)), "pogo.so")
	if code, out, errs := ran(t, s.plainPHP(t, extension, "cli/outbox.php")); code != 0 || out != "ok" {
		t.Errorf("%d %s%s", code, out, errs)
	}
}
