//go:build php

package node_test

import (
	"errors"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EDiskFails has the disk of a node with PHP refuse every sync: pages go on and their
// pushes are refused, and when the disk is well again the node is, as the same process with
// new PHP hosts, at the same address, with all that it had accepted.
func TestE2EDiskFails(t *testing.T) {
	t.Parallel()
	d := harness.NewFaultyDisk(t)
	s := newSite(t, inApp(t, ""), worker(t, "first", "plan.php", 2))
	text := harness.ReadFile(t, s.config())
	conf := strings.Replace(string(text), s.Dir, d.Data(), 1)
	for range 2 { // of the pages and of the admin endpoint: the new process has to find them free
		conf = strings.Replace(conf, `"127.0.0.1:0"`, `"`+harness.FreeAddress(t)+`"`, 1)
	}
	s.Dir = d.Data()
	harness.WriteFile(t, s.config(), []byte(conf))
	s.serve(t)
	waits := s.push(t, "first", always(step{"ack"}), 5)
	runs := s.push(t, "first", always(step{"gate", "never"}, step{"ack"}))
	s.await(t, "first", runs, "start", 1)
	before := s.document(t)

	d.Strike(harness.DiskFault{Files: "data/log/", Sync: syscall.EIO})
	harness.Eventually(t, "a push is refused with the reason", func() bool {
		r, err := s.tryCalls([]any{"pogo_queue_push", "first", "x"})
		if err != nil {
			t.Fatalf("a page failed: %v", err)
		}
		a := r[0].answer(t)
		return *a.Code == 5 && strings.Contains(a.Message, "the disk failed")
	})
	for _, pid := range before.allPIDs() {
		if syscall.Kill(pid, 0) != nil {
			t.Errorf("process %d ended when the disk failed", pid)
		}
	}
	d.Heal()
	s.Serving()
	harness.Eventually(t, "the node is another process", func() bool {
		doc, err := s.Node.Document(t.Context(), "")
		return err == nil && doc.Node.PID == s.Cmd.Process.Pid && doc.Storage.Failure == "" && s.document(t).settled()
	})
	for _, pid := range before.allPIDs() {
		if err := syscall.Kill(pid, 0); !errors.Is(err, syscall.ESRCH) {
			t.Errorf("process %d of the old node is still there: %v", pid, err)
		}
	}
	s.open(t, "never")
	s.await(t, "first", runs, "ack", 1)
	s.await(t, "first", waits, "ack", 1)
	s.await(t, "first", s.push(t, "first", always(step{"ack"})), "ack", 1)
}
