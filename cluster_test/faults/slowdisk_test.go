package faults_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

// TestASlowDiskIsToldAndStartsNoElection has the syncs of a follower's disk, and then of
// all disks, take 200 ms, and with POGOD_SLOW_DISKS=all 1 s. Nobody else is elected, no push
// waits for as long as push_timeout, jobs are worked off, and the node says that its disk is
// slow, with figures.
func TestASlowDiskIsToldAndStartsNoElection(t *testing.T) {
	t.Parallel()
	c, disks := onFaultyDisks(t)
	l := c.UsualLoad(pushRate)
	term := c.Term()
	delays := []time.Duration{200 * time.Millisecond}
	if os.Getenv("POGOD_SLOW_DISKS") == "all" {
		delays = append(delays, time.Second)
	}
	for _, delay := range delays {
		for _, who := range []string{"follower", "cluster"} {
			i := c.Leader()
			k := c.Nodes[i].Caller(link.RoleTool, "test")
			slow := disks
			if who == "follower" {
				i = (i + 1) % 3
				slow = disks[i : i+1]
			}
			for _, d := range slow {
				d.Strike(harness.DiskFault{Delay: delay})
			}
			note := ""
			harness.Until(t, func() bool {
				doc, err := c.Nodes[i].Document(t.Context(), "")
				if at := slices.IndexFunc(notes(doc),
					func(s string) bool { return strings.Contains(s, " is slow: a sync takes") }); err == nil &&
					at >= 0 {
					note = doc.Notes[at]
				}
				return note != ""
			}, func() string { return fmt.Sprintf("%s of the %s: it is not told", delay, who) })
			var took []time.Duration
			for range 5 {
				a := k.Push(harness.NoQueue, "x") // refused by the state machine, once it is committed
				if a.Code != 6 {
					t.Errorf("a push was answered %+v", a)
				}
				took = append(took, a.Took)
			}
			slices.Sort(took)
			t.Logf("syncs of the %s take %s: pushes %v; %s", who, delay, took, note)
			for _, d := range slow {
				d.Heal()
			}
		}
	}
	if now := c.Term(); now != term {
		t.Errorf("term %d, and %d before", now, term)
	}
	r, err := c.Judge(l, nil)
	r.Consistent(t, err)
}

// notes of a document that may not be there.
func notes(d *harness.StatusDoc) []string {
	if d == nil {
		return nil
	}
	return d.Notes
}
