package raftfsm

import (
	"log/slog"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/datadir"
)

// staleVoter is a voter that knows no leader. Its log ends with entry 2 of term 2, in which the
// members are itself, "gone", and "new" without a vote.
type staleVoter struct {
	t     *testing.T
	id    raft.ServerID
	group *Group
	peer  *raft.InmemTransport // reaches it, and cannot be reached
}

func newStaleVoter(t *testing.T) staleVoter {
	t.Helper()
	dir, err := datadir.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { dir.Close() })

	v := staleVoter{t: t, id: raft.ServerID(dir.NodeID())}
	address, own := raft.NewInmemTransport(raft.ServerAddress(v.id))
	_, v.peer = raft.NewInmemTransportWithTimeout("peer", patience)
	v.peer.Connect(address, own)
	if v.group, err = Open(t.Context(), Config{
		Dir: dir, Clock: clock.System(), Log: slog.New(slog.DiscardHandler), Transport: own, Joins: true,
	}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { v.group.Close() })

	members := raft.EncodeConfiguration(raft.Configuration{Servers: []raft.Server{
		{ID: "new", Address: "new", Suffrage: raft.Nonvoter}, {ID: "gone", Address: "gone"}, {ID: v.id, Address: address},
	}})
	var answer raft.AppendEntriesResponse
	if err := v.peer.AppendEntries(v.id, address, &raft.AppendEntriesRequest{
		RPCHeader: headerOf("gone"), Term: 2, Entries: []*raft.Log{
			{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: members}, {Index: 2, Term: 2, Type: raft.LogNoop},
		},
	}, &answer); err != nil || !answer.Success {
		t.Fatal(answer, err)
	}
	for end := time.Now().Add(patience); v.group.Raft.State() != raft.Candidate; time.Sleep(2 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("it does not miss its leader")
		}
	}
	return v
}

func headerOf(id string) raft.RPCHeader {
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(id), Addr: []byte(id)}
}

// ask returns the answers to a candidate whose log ends with that entry.
func (v staleVoter) ask(candidate string, term, lastIndex, lastTerm uint64) (preVote, vote bool) {
	v.t.Helper()
	var pre raft.RequestPreVoteResponse
	if err := v.peer.RequestPreVote(v.id, raft.ServerAddress(v.id), &raft.RequestPreVoteRequest{
		RPCHeader: headerOf(candidate), Term: term, LastLogIndex: lastIndex, LastLogTerm: lastTerm,
	}, &pre); err != nil {
		v.t.Fatal(err)
	}

	var answer raft.RequestVoteResponse
	if err := v.peer.RequestVote(v.id, raft.ServerAddress(v.id), &raft.RequestVoteRequest{
		RPCHeader: headerOf(candidate), Term: term, LastLogIndex: lastIndex, LastLogTerm: lastTerm,
	}, &answer); err != nil {
		v.t.Fatal(err)
	}
	return pre.Granted, answer.Granted
}

// A voter that missed a join or a promotion votes for that node, by the rules of any vote.
func TestAVoterThatMissedAChangeOfTheMembersVotes(t *testing.T) {
	t.Parallel()
	v := newStaleVoter(t)
	for _, c := range []struct {
		what, candidate           string
		term, lastIndex, lastTerm uint64
		preVote, vote             bool
		termAfter                 uint64
	}{
		{"no member, with a shorter log", "removed", 9, 1, 2, false, false, 2},
		{"no member, with a longer log of an earlier term", "removed", 9, 7, 1, false, false, 2},
		{"it missed the join", "unknown", 3, 5, 2, true, true, 3},
		{"the same request again", "unknown", 3, 5, 2, true, true, 3},
		{"a second candidate in that term", "new", 3, 5, 2, true, false, 3},
		{"it missed the promotion", "new", 4, 5, 2, true, true, 4},
		{"an earlier term", "unknown", 3, 5, 2, false, false, 4},
	} {
		preVote, vote := v.ask(c.candidate, c.term, c.lastIndex, c.lastTerm)
		if term := v.group.Raft.CurrentTerm(); preVote != c.preVote || vote != c.vote || term != c.termAfter {
			t.Errorf("%s: pre-vote %t, vote %t, term %d", c.what, preVote, vote, term)
		}
	}
}
