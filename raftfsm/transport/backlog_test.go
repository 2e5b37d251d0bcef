package transport

import (
	"testing"

	"github.com/hashicorp/raft"
)

func TestAFullAppendTakesTheBacklogAlong(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ given, inLog, fit, want int }{
		{RaftEntries - 1, 1000, 9000, RaftEntries - 1},
		{RaftEntries, 1000, 9000, 1000},
		{RaftEntries, 9000, 9000, backlogEntries},
		{RaftEntries, 9000, 100, 100},
	} {
		b := newPipelineBench(t)
		b.a.load = func(entries []*raft.Log) ([]*raft.Log, error) { return entries[:min(len(entries), c.fit)], nil }
		b.a.stub = func(index uint64) *raft.Log {
			if index > uint64(c.inLog) {
				return nil
			}
			return &raft.Log{Index: index, Term: 3}
		}

		for way, send := range map[string]func(*raft.AppendEntriesRequest){
			"call": func(args *raft.AppendEntriesRequest) {
				_ = b.a.AppendEntries("n", "n", args, new(raft.AppendEntriesResponse))
			},
			"pipeline": func(args *raft.AppendEntriesRequest) { _, _ = b.AppendEntries(args, nil) },
		} {
			args := &raft.AppendEntriesRequest{Term: 3}
			for i := range c.given {
				args.Entries = append(args.Entries, b.a.stub(uint64(i+1)))
			}
			send(args)
			if sent := <-b.sent; len(sent.Entries) != c.want || LastOf(args) != uint64(c.want) || len(b.sent) > 0 {
				t.Errorf("%s, %+v: %d were sent, and raft goes on after %d", way, c, len(sent.Entries), LastOf(args))
			}
		}
	}
}
