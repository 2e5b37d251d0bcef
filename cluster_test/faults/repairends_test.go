package faults_test

import (
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

func TestAnUndecidedStateIsKeptWhenRaftReplacesIt(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 1)
	behind := r.subject
	r.sound.Kill()
	if said, _ := behind.Try("cluster", "compare"); !strings.Contains(said, "no majority has decided") {
		t.Fatal(said)
	}
	r.sound.Up()

	makeLeader(r.Cluster, 2)
	behind.Kill()
	r.outgrowLogs()
	behind.Up()
	if !keeps(behind, dataFileOf(behind)) || !slices.Equal(payloadsOn(behind), rightPayloads) {
		t.Fatalf("the node keeps %q, and has %q", keptFolders(behind), payloadsOn(behind))
	}
}

// Only the sender of a file keeps its log for the receiver.
func TestARepairEndsIfTheLeadersLogOutrunsTheFetchedFile(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 1)
	r.holdAt("fetching")

	other := 1
	if statusOf(r.subject).Storage.Streams[0].Node == r.Nodes[other].ID() {
		other = 2
	}
	sound := &repair{Cluster: &harness.Cluster{T: t, Nodes: r.Nodes[1:]}}
	makeLeader(sound.Cluster, other-1)
	last := lastEntry(r.Nodes[other])
	harness.Eventually(t, "the leader's log begins after the fetched file", func() bool {
		sound.outgrowLogs()
		return statusOf(r.Nodes[other]).Storage.LogFirst > last
	})

	r.release()
	r.requireEnded()
	if files := statusOf(r.subject).Storage.Received; files != 2 {
		t.Errorf("the node has received %d files, and not one from each of the others", files)
	}
}

func TestAStateThatWasNeverComparedIsKeptAfterTheDifference(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 2)
	harness.Eventually(t, "it has the jobs", func() bool { return slices.Equal(payloadsOn(r.sound), rightPayloads) })
	r.sound.Stop()
	harness.Eventually(t, "the operator has decided", func() bool {
		said, _ := r.subject.Try("cluster", "compare", "--trust", "n0")
		return strings.Contains(said, "node n1 differs")
	})
	awaitRepair(r.odd[1])
	harness.Eventually(t, "the difference is over", func() bool {
		_, _ = r.subject.Try("cluster", "compare") // it fails, because a voter is down
		return statusOf(r.subject).Comparison.Problem == ""
	})

	last := lastEntry(r.subject)
	harness.Eventually(t, "both logs have lost what the node lacks", func() bool {
		r.outgrowLogs()
		return min(statusOf(r.odd[0]).Storage.LogFirst, statusOf(r.odd[1]).Storage.LogFirst) > last
	})
	r.sound.Up()
	if !keeps(r.sound, "before") || keeps(r.sound, dataFileOf(r.subject)) {
		t.Errorf("the node keeps %q", keptFolders(r.sound))
	}
}

func TestARepairThatWaitsForSpaceHoldsNoLogAndEndsWithItsMember(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 1)
	id := r.subject.ID()
	r.disk.Strike(harness.DiskFault{Files: "received-", Write: syscall.ENOSPC})
	r.decide()
	r.subject.Logged(t, "no data file from another node yet", syscall.ENOSPC.Error())

	for _, n := range r.Nodes[1:] {
		last := lastEntry(n)
		harness.Eventually(t, "a sound node has shortened its log", func() bool {
			r.outgrowLogs()
			return statusOf(n).Storage.LogFirst > last
		})
	}

	r.sound.Insist("cluster", "leave", id, "--yes")
	if err := r.subject.Ended(); err == nil || !strings.Contains(r.subject.LastLine(), "removed by another node") {
		t.Error(err, r.subject.LastLine())
	}
	if !fileHas(dataFileOf(r.subject), dataFileOf(r.subject)) {
		t.Error("the removed node has lost its state")
	}
}

func TestANodeThatCannotMarkItsFileStopsServing(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 1)
	r.disk.Strike(harness.DiskFault{Files: "state.db.differs", Write: syscall.ENOSPC})
	r.decide()
	r.subject.Logged(t, "mark the data file", syscall.ENOSPC.Error())
	r.disk.Heal()
	r.requireEnded()
}

func TestOddNodesDoNotLeadAndTheTrustedOneCannotLeave(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 2)
	hold(r.odd[0], "draining")
	hold(r.odd[1], "draining")
	r.decide()
	for _, n := range r.odd {
		awaitHeld(n)
	}
	if said := r.sound.Refused("cluster", "leave", "--yes"); !strings.Contains(said, "the only voter") {
		t.Error(said)
	}

	r.sound.Kill()
	term := statusOf(r.subject).Raft.Term
	for _, n := range r.odd {
		harness.Eventually(t, "the node misses its leader", func() bool { return statusOf(n).Raft.State == "Candidate" })
	}
	harness.Pause(t.Context(), 3*time.Second) // for several elections
	if now := statusOf(r.subject).Raft.Term; now != term {
		t.Errorf("the odd nodes have gone from term %d to %d", term, now)
	}

	r.sound.Start()
	r.release()
	r.requireEnded()
}

// The other odd node restarts after the leave was checked, so the remaining voters would have no majority.
func TestARepairGoesOnAfterALeaveThatFails(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 2)
	other := r.odd[1]
	r.holdAt("draining")
	awaitHeld(other)

	said, err := r.askToLeave(func() {
		other.Kill()
		harness.Eventually(t, "the sound node misses the other", func() bool {
			return slices.ContainsFunc(statusOf(r.sound).Raft.Members, func(m harness.Member) bool { return !m.Up })
		})
	})
	if err == nil || !strings.Contains(said, "goes on with its repair") {
		t.Error(err, said)
	}

	r.release()
	other.Start()
	r.requireEnded()
}

func TestTheOperatorCallsARepairOff(t *testing.T) {
	t.Parallel()
	r := newRepair(t, 2)
	r.holdAt("told")
	r.sound.Kill()
	r.release()

	for _, n := range r.odd {
		n.Logged(t, "no data file from another node yet")
		n.Stop()
		if err := os.Remove(dataFileOf(n) + ".differs"); err != nil {
			t.Fatal(err)
		}
		n.Start()
	}
	for _, n := range r.odd {
		n.Serving()
	}

	// The first decision no longer counts.
	if said, _ := r.odd[1].Try("cluster", "compare", "--trust", "n1"); !strings.Contains(said, "node n0 differs") {
		t.Fatal(said)
	}
	awaitRepair(r.odd[0])
	r.odd[0].Serving()
	if got := payloadsOn(r.odd[0]); !slices.Contains(got, dataFileOf(r.odd[1])) {
		t.Errorf("the repaired node has %q", got)
	}
}
