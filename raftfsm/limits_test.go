package raftfsm_test

import (
	"testing"
	"time"

	"pogod/internal/await"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/raftfsm/leader"
)

// limited starts a node whose queue has these limits and so many jobs of one group, and offers processes for them.
// held waits until the node holds so many jobs, and returns them with the entry that was applied last.
func limited(t *testing.T, o queue.Override, jobs int) (
	n *node, before uint64, held func(int) ([]queue.Delivery, uint64),
) {
	t.Helper()
	n = start(t, t.TempDir())
	t.Cleanup(func() { n.stop(t) })
	if err := n.leader.Raise(command.MaxLevel()); err != nil {
		t.Fatal(err)
	}
	if err := n.queue.Override(t.Context(), "q", o, time.Hour); err != nil {
		t.Fatal(err)
	}
	options := client.PushOptions{Options: command.Options{Group: "g"}}
	if _, err := n.queue.PushMany(t.Context(), "q", make([][]byte, jobs), options); err != nil {
		t.Fatal(err)
	}

	await.Until(t, "the new level's index of handles has had its Tick", func() bool {
		due, now := n.group.FSM.NextTick()
		return due > now
	})

	session := n.proposer.Session()
	applied, before := n.group.FSM.Watch(), n.group.FSM.Applied()
	n.leader.SetCredits(leader.Credits{
		Session: session, Applied: before, Workers: []leader.Worker{{Name: "w", Queues: []string{"q"}, Free: 99}},
	})

	return n, before, func(want int) ([]queue.Delivery, uint64) {
		t.Helper()
		for {
			if all, index := n.group.FSM.Reserved(nil, session); len(all) >= want {
				return all, index
			}
			select {
			case <-applied:
			case <-time.After(time.Minute):
				t.Fatalf("the node does not get %d jobs", want)
			}
		}
	}
}

func TestWaitingForARateWritesNoEmptyEntry(t *testing.T) {
	t.Parallel()
	rate := &queue.Rate{Count: 20, Per: time.Second}
	for name, o := range map[string]queue.Override{"rate": {Rate: rate}, "group_rate": {GroupRate: rate}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, before, held := limited(t, o, 8)
			all, after := held(8)
			if after-before > 8 {
				t.Errorf("8 jobs took %d entries", after-before)
			}
			if took := all[7].ReservedAt - all[0].ReservedAt; took < 7*50-30 {
				t.Errorf("at 20 a second, 8 jobs were reserved within %d ms", took)
			}
		})
	}
}

func TestTheEntryOfAnAckFillsThePlaceThatItFrees(t *testing.T) {
	t.Parallel()
	one := new(uint64(1))
	for name, o := range map[string]queue.Override{"concurrency": {Concurrency: one}, "order": {GroupConcurrency: one}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n, before, held := limited(t, o, 5)
			for range 4 {
				all, _ := held(1)
				if len(all) != 1 {
					t.Fatalf("%d jobs are reserved at once", len(all))
				}
				if err := n.queue.Ack(t.Context(), "q", all[0].ID()); err != nil {
					t.Fatal(err)
				}
			}
			if _, after := held(1); after-before >= 9 { // five, unless the leader has looked in the middle of one
				t.Errorf("one reservation and four acks took %d entries", after-before)
			}
		})
	}
}
