package raftfsm

import (
	"log/slog"
	"testing"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
)

// A leader that has not heard an answer sends the same append again, or one that begins earlier.
func TestAppendsAroundTheEndOfAReceivedFile(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	h, state := n.dataFile()

	dir, err := datadir.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = dir.Close() }()
	id := raft.ServerAddress(dir.NodeID())
	wire := n.wire(id)
	defer wire.hangUp()
	to, err := Open(t.Context(), Config{
		Dir: dir, Clock: clock.System(), Log: slog.New(slog.DiscardHandler), Transport: wire.transport(), Joins: true,
	})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = to.Close() }()

	// The leader is played by the test.
	l := n.wire("leader").transport()
	defer func() { _ = l.Close() }()
	head := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("leader"), Addr: []byte("leader")}
	const term = 100
	end, old := h.Meta.Index, h.Meta.Term
	var installed raft.InstallSnapshotResponse
	if err := l.InstallSnapshot(raft.ServerID(id), id, &raft.InstallSnapshotRequest{
		RPCHeader: head, SnapshotVersion: h.Meta.Version, Term: term, LastLogIndex: end, LastLogTerm: old,
		Size: h.Meta.Size, Configuration: raft.EncodeConfiguration(h.Meta.Configuration),
		ConfigurationIndex: h.Meta.ConfigurationIndex,
	}, &installed, state); err != nil || !installed.Success {
		t.Fatal(installed, err)
	}

	for _, c := range []struct {
		what     string
		previous position
		terms    []uint64 // of the entries
		accepted bool
	}{
		{"the first append", position{end, old}, []uint64{term}, true},
		{"the same again", position{end, old}, []uint64{term}, true},
		{"one that ends within the file", position{end - 2, old}, []uint64{old}, true},
		{"one across its end", position{end - 1, old}, []uint64{old, term, term}, true},
		{"another history at its end", position{end, term}, []uint64{term, term, term}, false},
		{"another history within it", position{end - 2, old}, []uint64{term}, false},
	} {
		a := &raft.AppendEntriesRequest{
			RPCHeader: head, Term: term, PrevLogEntry: c.previous.index, PrevLogTerm: c.previous.term,
		}
		for i, term := range c.terms {
			a.Entries = append(a.Entries, &raft.Log{Index: a.PrevLogEntry + 1 + uint64(i), Term: term, Data: entryOf(0)})
		}
		var resp raft.AppendEntriesResponse
		if err := l.AppendEntries(raft.ServerID(id), id, a, &resp); err != nil || resp.Success != c.accepted {
			t.Errorf("%s is answered with %v, %v", c.what, resp.Success, err)
		}
	}
	if st, err := to.LogStats(); st.First != end+1 || st.Last != end+2 || err != nil {
		t.Errorf("after a file up to %d the log has entries %d to %d; %v", end, st.First, st.Last, err)
	}

	// The next leader may have other entries after the file. This append has compared none of them.
	within := &raft.AppendEntriesRequest{
		RPCHeader: head, Term: term + 1, PrevLogEntry: end - 1, PrevLogTerm: old, LeaderCommitIndex: end + 2,
		Entries: []*raft.Log{{Index: end, Term: old, Data: entryOf(0)}},
	}
	var resp raft.AppendEntriesResponse
	err = l.AppendEntries(raft.ServerID(id), id, within, &resp)
	if committed := to.Raft.CommitIndex(); err != nil || !resp.Success || committed > end {
		t.Errorf("an append up to entry %d has committed entry %d: %v, %v", end, committed, resp.Success, err)
	}
}
