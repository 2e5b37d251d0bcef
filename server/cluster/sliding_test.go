package cluster

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// largestEntry is the size in bytes that an entry may have.
const largestEntry = 15 << 20

// largeAppend has as many bytes as the largest entry, in entries of one size.
func largeAppend(each int) *raft.AppendEntriesRequest {
	args := new(raft.AppendEntriesRequest)
	for i := range uint64(largestEntry / each) {
		args.Entries = append(args.Entries, &raft.Log{Index: i + 1, Term: 1, Data: make([]byte, each)})
	}
	return args
}

func TestManyEntriesOverASlowLine(t *testing.T) {
	t.Parallel()
	appendOverASlowLine(t, largeAppend(256<<10))
}

// The entries reach a member over a line of 2 MiB/s, which takes longer than raftTimeout.
// A member that takes no more bytes is given up.
func appendOverASlowLine(t *testing.T, args *raft.AppendEntriesRequest) {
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
