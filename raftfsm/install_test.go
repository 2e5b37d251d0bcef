package raftfsm

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// dataFile commits some entries, and returns the leader's data file.
func (n *lan) dataFile() (h stateHeader, state *bytes.Buffer) {
	n.t.Helper()
	from := n.commit(0)
	for range 8 {
		from = n.commit(0)
	}
	state = &bytes.Buffer{}
	if err := from.group.SendState("", state); err != nil {
		n.t.Fatal(err)
	}
	if err := json.Unmarshal(state.Next(int(binary.LittleEndian.Uint32(state.Next(4)))), &h); err != nil {
		n.t.Fatal(err)
	}
	return h, state
}

// A leader whose log was cut sends its data file to a member whose log goes on behind it: an
// append that was on its way came first. Others may count on what follows.
func TestAFileThatTheLogGoesBeyondChangesNothing(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 0, 0)
	h, state := n.dataFile()
	var from *host
	for range 12 {
		from = n.commit(0)
	}
	to, _ := n.others(from)
	n.until("the member has synced all", func() bool { return to.group.FSM.Applied() >= from.group.FSM.Applied() })
	for _, h := range n.nodes {
		h.separate(true)
	}
	n.mu.Lock()
	delete(n.down, to.id)
	n.mu.Unlock()

	// The next leader is played by the test.
	l := n.wire("leader").transport()
	defer func() { _ = l.Close() }()
	head := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("leader"), Addr: []byte("leader")}
	const term = 100
	before, err := to.group.LogStats()
	if err != nil {
		t.Fatal(err)
	}
	var resp raft.InstallSnapshotResponse
	if err := l.InstallSnapshot(raft.ServerID(to.id), to.id, &raft.InstallSnapshotRequest{
		RPCHeader: head, SnapshotVersion: h.Meta.Version, Term: term, LastLogIndex: h.Meta.Index,
		LastLogTerm: h.Meta.Term, Size: h.Meta.Size,
		Configuration: raft.EncodeConfiguration(h.Meta.Configuration), ConfigurationIndex: h.Meta.ConfigurationIndex,
	}, &resp, state); err != nil || !resp.Success || resp.Term != term {
		t.Errorf("the file is answered with %+v, %v: its sender would send it again", resp, err)
	}
	if after, err := to.group.LogStats(); after.First != before.First || after.Last != before.Last || err != nil {
		t.Errorf("the log had entries %d to %d, and has %d to %d; %v",
			before.First, before.Last, after.First, after.Last, err)
	}

	var last raft.Log
	if err := to.group.log.GetLog(before.Last, &last); err != nil {
		t.Fatal(err)
	}
	var appended raft.AppendEntriesResponse
	if err := l.AppendEntries(raft.ServerID(to.id), to.id, &raft.AppendEntriesRequest{
		RPCHeader: head, Term: term, PrevLogEntry: last.Index, PrevLogTerm: last.Term,
		LeaderCommitIndex: last.Index + 1,
		Entries:           []*raft.Log{{Index: last.Index + 1, Term: term, Data: entryOf(0)}},
	}, &appended); err != nil || !appended.Success {
		t.Errorf("the next entry is answered with %+v, %v", appended, err)
	}
	n.until("all is applied", func() bool { return to.group.FSM.Applied() == last.Index+1 })
}

// A leader is cut off with more entries in its log than the others make until theirs has lost
// its beginning. It goes on from their data file, and nobody needs a new entry for it.
func TestAFileTakesThePlaceOfALongerLog(t *testing.T) {
	t.Parallel()
	n := newLAN(t, 64<<10, 0)
	old := n.leader()
	common := old.group.Raft.LastIndex()
	old.separate(true)
	for range 60 { // in its log alone
		go func() { _ = old.group.Raft.Apply(entryOf(0), time.Second).Error() }() // ended by raft: it leads no longer
	}
	var now *host
	n.until("the log loses its beginning", func() bool {
		now = n.commit(8000, old)
		st, err := now.group.LogStats()
		return err == nil && st.First > common+1
	})
	was, is := old.group.Raft.LastIndex(), now.group.Raft.LastIndex()
	if was <= is {
		t.Fatalf("the logs end at %d and %d: it shows nothing", was, is)
	}

	third, b := n.others(old)
	if third == now {
		third = b
	}
	third.separate(true) // so that nothing is committed without the one that comes back
	old.separate(false)
	select {
	case <-old.group.Failed():
	case <-time.After(patience):
		t.Fatal("the log of another history stays")
	}
	if err := old.group.Err(); !errors.Is(err, ErrRestart) {
		t.Error(err)
	}
	old.anew()
	l := n.commit(0)
	n.until("it has applied all", func() bool { return old.group.FSM.Applied() == l.group.FSM.Applied() })
	if _, _, got := old.group.Streams(); got > 1 { // one, when the first did not hold all that was committed
		t.Errorf("the data file came %d times more", got)
	}
}

// A leader that has lost what was applied here sends no file that takes its place.
func TestAFileThatLacksWhatWasAppliedIsRefused(t *testing.T) {
	t.Parallel()
	from, to := newAlone(t, t.TempDir()), newAlone(t, t.TempDir())
	from.snapped(2, 1)
	meta, p := from.stream()
	to.snaps.log = logIn(t, t.TempDir())
	defer func() { _ = to.snaps.log.Close() }() // nothing is noted in it any more
	for i := uint64(1); i <= 4; i++ {
		if err := to.snaps.log.StoreLog(&raft.Log{Index: i, Term: 5, Type: raft.LogNoop}); err != nil {
			t.Fatal(err)
		}
	}

	lost := errors.New("it was applied")
	to.snaps.log.GiveUp = func(first uint64) error {
		if first != meta.Index {
			t.Error("asked for entry", first)
		}
		return lost
	}
	k, err := to.snaps.Create(1, meta.Index, meta.Term, meta.Configuration, meta.ConfigurationIndex, nil)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := k.Write(p); !errors.Is(err, lost) || !errors.Is(to.snaps.log.Err(), lost) {
		t.Error(err, to.snaps.log.Err())
	}
	if err := k.Cancel(); err != nil || to.snaps.marker() != nil {
		t.Error(err, to.snaps.marker())
	}
}
