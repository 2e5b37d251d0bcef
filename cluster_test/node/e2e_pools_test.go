//go:build php

package node_test

import (
	"fmt"
	"slices"
	"testing"

	"pogod/cluster_test/harness"
)

func TestE2EWorkersShareABudget(t *testing.T) {
	t.Parallel()
	member := func(name string) string { return worker(t, name, "plan.php", 1) + "budget = 'all'\n" }
	s := startSite(t, "[budget.all]\nmax_processes = 10\n"+member("imports")+member("mail"))
	running := func(name string, n int) {
		t.Helper()
		harness.Eventually(t, fmt.Sprint(name, " runs ", n, " jobs, and is held"), func() bool {
			doc := s.document(t)
			all := len(doc.host(t, "worker/imports").Running) + len(doc.host(t, "worker/mail").Running)
			if all > 10 {
				t.Fatalf("%d processes run", all)
			}
			h, w := doc.host(t, "worker/"+name), doc.worker(t, name)
			return h.Ready == n && len(h.Running) == n && w.Running == n && h.HeldBy == "budget" && w.HeldBy == "budget"
		})
	}

	s.pushAlike(t, "imports", 9, `["gate", "first"], ["ack"]`)
	s.pushAlike(t, "imports", 9, `["gate", "last"], ["ack"]`)
	running("imports", 9)
	s.push(t, "mail", always(step{"ack"}))
	s.allAckedOnce(t, "mail", 1)

	s.pushAlike(t, "mail", 9, `["gate", "last"], ["ack"]`)
	harness.Eventually(t, "enough imports are retired", func() bool {
		return s.document(t).host(t, "worker/imports").Ready < 5
	})
	running("mail", 1)
	s.open(t, "first")
	running("mail", 5)
	running("imports", 5)

	s.open(t, "last")
	s.allAckedOnce(t, "imports", 18)
	s.allAckedOnce(t, "mail", 10)
}

func TestE2EAProcessThatHangsOutsideAJobIsReplaced(t *testing.T) {
	t.Parallel()
	spared := []string{"limited", "busy", "resting", "reserving"}
	s := newSite(t, inApp(t, ""), "[queue.limited]\nrate = '1/h'\n"+worker(t, "hung", "hang-once.php", 1)+
		worker(t, "limited", "plan.php", 1)+worker(t, "busy", "plan.php", 1)+
		worker(t, "resting", "no-hang.php", 1)+worker(t, "reserving", "no-hang.php", 1))
	s.rewrite(t, "[php]\n", "[php]\nhang_timeout = '1s'\n")
	s.serve(t)
	hung := s.awaitSize(t, "worker/hung", 1)[0]

	before := map[string][]int{}
	for _, name := range spared {
		before[name] = s.awaitSize(t, "worker/"+name, 1)
	}
	s.pushAlike(t, "busy", 1, `["ack"], ["gate", "never"]`)
	for _, name := range spared {
		s.pushAlike(t, name, 3, `["ack"]`)
	}

	job := s.push(t, "hung", always(step{"ack"}))
	if begun := s.await(t, "hung", job, "start", 1); begun.PID == hung || begun.Attempts != 1 {
		t.Errorf("%+v, and %d hangs", begun, hung)
	}
	harness.Eventually(t, "it is killed", func() bool { return len(s.document(t).host(t, "worker/hung").Running) == 1 })
	if h := s.document(t).host(t, "worker/hung"); h.Restarts != 1 || h.LastExit != "SIGKILL by the node: a hang of 1s" {
		t.Errorf("%+v", h)
	}

	for _, name := range spared {
		if now := s.awaitSize(t, "worker/"+name, 1); !slices.Equal(now, before[name]) {
			t.Errorf("%s has %v, and had %v", name, now, before[name])
		}
	}
	s.open(t, "never")
}
