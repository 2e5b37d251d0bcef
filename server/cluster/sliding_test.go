package cluster

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// largeAppend has an entry as large as they may be. raft's decoder grows it by 256 KiB at a time, and so copies 450 MiB.
// Under the race detector on a busy machine, it is still at work raftTimeout after the last byte has crossed the line.
// That run is -short, and sends the same bytes in one RPC of entries that need not grow.
func largeAppend() *raft.AppendEntriesRequest {
	const whole = 15 << 20
	each := whole
	if testing.Short() {
		each = 256 << 10
	}

	args := new(raft.AppendEntriesRequest)
	for i := range uint64(whole / each) {
		args.Entries = append(args.Entries, &raft.Log{Index: i + 1, Term: 1, Data: make([]byte, each)})
	}
	return args
}

// The largest entry reaches a member over a line of 2 MiB/s, which takes longer than raftTimeout.
// A member that takes no more bytes is given up.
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
	args := largeAppend()
	append15 := func() error {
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
