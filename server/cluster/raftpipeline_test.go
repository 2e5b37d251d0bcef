package cluster

import (
	"testing"

	"github.com/hashicorp/raft"
)

// countingPipeline has a member that answers only when it is waited for.
type countingPipeline struct {
	raft.AppendPipeline
	unanswered, most int
}

type countedAppend struct {
	raft.AppendFuture
	on   *countingPipeline
	args *raft.AppendEntriesRequest
}

func (p *countingPipeline) AppendEntries(
	args *raft.AppendEntriesRequest, _ *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	p.unanswered += len(args.Entries)
	p.most = max(p.most, p.unanswered)
	return countedAppend{on: p, args: args}, nil
}

func (a countedAppend) Request() *raft.AppendEntriesRequest { return a.args }

func (a countedAppend) Error() error {
	a.on.unanswered -= len(a.args.Entries)
	return nil
}

func TestAPipelineBoundsTheEntriesThatAwaitAnswers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		bytes       int
		sharesSyncs bool
		most        int
	}{
		{100, true, raftInFlight},
		{100, false, 2},
		{bytesInFlight/2 + 1, true, 2},
		{bytesInFlight + 1, true, 1},
	} {
		member := &countingPipeline{}
		p := &raftPipeline{AppendPipeline: member, sharesSyncs: func() bool { return c.sharesSyncs }}
		entries := []*raft.Log{{Data: make([]byte, c.bytes)}}
		for i := range 40 { // every second one only announces a commit
			if _, err := p.AppendEntries(&raft.AppendEntriesRequest{Entries: entries[:i%2]}, nil); err != nil {
				t.Fatal(err)
			}
		}
		if member.most != c.most {
			t.Errorf("%+v: %d were in flight", c, member.most)
		}
	}
}

func TestAMemberOfThisVersionSharesSyncs(t *testing.T) {
	t.Parallel()
	a, b := raftPair(t)
	p, err := a.transport.AppendEntriesPipeline(raft.ServerID(b.id), raft.ServerAddress(b.id))
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	if !p.(*raftPipeline).sharesSyncs() {
		t.Error("its level is", a.Roster.connTo(b.id).level)
	}
}
