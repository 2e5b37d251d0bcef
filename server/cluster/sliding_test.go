package cluster

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// An entry as large as they may be reaches a member over a line of 2 MiB/s, which takes
// longer than an RPC may. Other members get theirs meanwhile, and one that takes nothing any
// more is given up as before.
func TestALargeEntryOverASlowLine(t *testing.T) {
	t.Parallel()
	a, b := raftPair(t)
	trans := b.Transport()
	go func() { // ended by Close
		for {
			select {
			case rpc := <-trans.Consumer():
				rpc.Respond(&raft.AppendEntriesResponse{Success: true}, nil)
			case <-b.ctx.Done():
				return
			}
		}
	}()
	b.way.slow(2 << 20)
	append15 := func() error {
		args := &raft.AppendEntriesRequest{Entries: []*raft.Log{{Index: 1, Term: 1, Data: make([]byte, 15<<20)}}}
		return a.Transport().AppendEntries(raft.ServerID(b.id), raft.ServerAddress(b.id), args,
			new(raft.AppendEntriesResponse))
	}
	begun := time.Now()
	if err := append15(); err != nil {
		t.Fatal("after", time.Since(begun), err)
	}
	if took := time.Since(begun); took < raftTimeout {
		t.Errorf("it took %s: the line is not slow", took)
	}

	b.way.stall(true)
	begun = time.Now()
	if err := append15(); err == nil || time.Since(begun) > 3*raftTimeout {
		t.Errorf("a line that stands still, after %s: %v", time.Since(begun), err)
	}
}
