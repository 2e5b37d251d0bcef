//go:build php

package node_test

import (
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

func TestE2EScheduledPHP(t *testing.T) {
	t.Parallel()
	s := newSite(t, harness.ScheduledApp(t), harness.Schedule("script", harness.ByHand+"script = 'script.php'")+
		harness.Schedule("command", harness.ByHand+"command = 'php script.php 4'")+
		harness.Schedule("worker", harness.ByHand+"worker = 'worker.php'")+
		harness.Schedule("stuck", harness.ByHand+"worker = 'worker.php'\ntimeout = '200ms'"))
	s.serve(t)

	for _, c := range []struct{ name, want string }{
		{"script", "ok 0 after 1:  | script SLOT 1"},
		{"command", "failed 4 after 1: exit code 4 | command SLOT 1"},
		{"worker", "ok 0 after 1:  | worker SLOT 0 1"},
		{"worker", "ok 0 after 1:  | worker SLOT 0 2 worker child 1"},
		{"worker", "failed null after 1: RuntimeException: the third"},
		{"worker", "ok 0 after 1:  | worker SLOT 0 1"},
		{"stuck", "failed null after 1: timed out after 200ms"},
	} {
		if r := runNow(t, s.Node, c.name); !strings.HasPrefix(r.String(), strings.Replace(c.want, "SLOT", r.Slot, 1)) {
			t.Errorf("%s: %q, want %q", c.name, r, c.want)
		}
	}
}
