package transport

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/clock"
)

// patience is how long tests wait for what must come.
const patience = 20 * time.Second

// fakeTransport has one pipeline, which shows what is sent.
type fakeTransport struct {
	Member
	sent    chan raft.AppendEntriesRequest
	answers chan raft.AppendFuture
}

func (f *fakeTransport) AppendEntries(
	_ raft.ServerID, _ raft.ServerAddress, args *raft.AppendEntriesRequest, _ *raft.AppendEntriesResponse,
) error {
	f.sent <- *args
	return nil
}

func (f *fakeTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return &fakePipeline{f: f}, nil
}

type fakePipeline struct {
	raft.AppendPipeline
	f *fakeTransport
}

func (p *fakePipeline) AppendEntries(
	args *raft.AppendEntriesRequest, _ *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	p.f.sent <- *args
	return nil, nil //nolint:nilnil // nobody looks
}

func (p *fakePipeline) Consumer() <-chan raft.AppendFuture { return p.f.answers }

func (p *fakePipeline) Close() error { return nil }

// answer is one to an append of term 3.
type answer struct {
	raft.AppendFuture
	entries []*raft.Log
	resp    raft.AppendEntriesResponse
}

func (a *answer) Request() *raft.AppendEntriesRequest {
	return &raft.AppendEntriesRequest{Term: 3, Entries: a.entries}
}

func (a *answer) Response() *raft.AppendEntriesResponse { return &a.resp }

// Who waits for a commit. The pipeline's node is "n".
func all(string) bool              { return true }
func onlyAnother(node string) bool { return node != "n" }

func loadAll(entries []*raft.Log) ([]*raft.Log, error) { return entries, nil }

// pipelineBench is a pipeline, raft's side of it in the test's hands.
type pipelineBench struct {
	raft.AppendPipeline
	t       *testing.T
	a       *sender
	clock   *clock.Fake
	disk    *fakeDisk
	term    atomic.Uint64 // that the node leads
	sent    chan raft.AppendEntriesRequest
	answers chan raft.AppendFuture
}

func newPipelineBench(t *testing.T) *pipelineBench {
	t.Helper()
	b := &pipelineBench{
		t: t, clock: clock.NewFake(time.UnixMilli(1)), sent: make(chan raft.AppendEntriesRequest, 10),
		answers: make(chan raft.AppendFuture), disk: &fakeDisk{stopped: make(chan struct{})},
	}
	b.term.Store(3)
	b.a = newSender(&fakeTransport{sent: b.sent, answers: b.answers}, Config{
		Clock: b.clock, Leads: func(term uint64) bool { return term == b.term.Load() }, Load: loadAll,
		Synced: b.disk.Synced, AwaitSync: b.disk.AwaitSync,
	})
	var err error
	if b.AppendPipeline, err = b.a.AppendEntriesPipeline("n", "n"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := b.Close(); err != nil {
			t.Error(err)
		}
	})
	return b
}

// send is append, and reports whether anything was sent.
func (b *pipelineBench) send(prev, commit uint64, n int) (sent bool) {
	b.t.Helper()
	b.append(prev, commit, n)
	select {
	case <-b.sent:
		return true
	default:
		return false
	}
}

// append is raft's append of n entries after prev.
func (b *pipelineBench) append(prev, commit uint64, n int) {
	b.t.Helper()
	args := &raft.AppendEntriesRequest{Term: 3, PrevLogEntry: prev, PrevLogTerm: 3, LeaderCommitIndex: commit}
	for i := range n {
		args.Entries = append(args.Entries, &raft.Log{Index: prev + uint64(i) + 1, Term: 3})
	}
	if _, err := b.AppendEntries(args, nil); err != nil {
		b.t.Fatal(err)
	}
}

// quiet fails when anything is sent; what could have sent it has run.
func (b *pipelineBench) quiet(why string) {
	b.t.Helper()
	p := b.AppendPipeline.(*pipeline)
	p.announce()
	select {
	case x := <-b.sent:
		b.t.Errorf("%s: %+v was sent", why, x)
	default:
	}
}

func (b *pipelineBench) announced() raft.AppendEntriesRequest {
	b.t.Helper()
	select {
	case x := <-b.sent:
		return x
	case <-time.After(patience):
		b.t.Fatal("nothing was announced")
		return raft.AppendEntriesRequest{}
	}
}

func TestAPipelineLeavesOutWhatSaysNothingNew(t *testing.T) {
	t.Parallel()
	b := newPipelineBench(t)
	for i, x := range []struct {
		prev, commit uint64
		entries      int
		after        time.Duration
		want         bool
	}{
		{prev: 7, commit: 5, want: true}, // the first
		{prev: 7, commit: 5},
		{prev: 7, commit: 6, want: true}, // the commit index has moved
		{prev: 7, commit: 6, entries: 1, want: true},
		{prev: 8, commit: 6},
		{prev: 8, commit: 6, entries: 1, want: true},
		{prev: 9, commit: 8, want: true},
		{prev: 9, commit: 8, after: quietAtMost - time.Millisecond},
		{prev: 9, commit: 8, after: time.Millisecond, want: true}, // now and then
		{prev: 9, commit: 8},
		{prev: 6, commit: 8, want: true}, // raft goes back
	} {
		b.clock.Advance(x.after)
		if sent := b.send(x.prev, x.commit, x.entries); sent != x.want {
			t.Errorf("append %d: sent %t", i, sent)
		}
	}
}

func TestACommitThatSomebodyWaitsForIsAnnouncedAtOnce(t *testing.T) {
	t.Parallel()
	b := newPipelineBench(t)
	b.a.applied(4, all)
	b.quiet("raft has sent nothing yet, so there is nothing to come after")
	b.send(7, 6, 2) // 8 and 9
	b.a.applied(8, all)
	if x := b.announced(); x.PrevLogEntry != 9 || x.LeaderCommitIndex != 8 {
		t.Errorf("while 9 is on its way: %+v", x)
	}
	b.a.applied(9, all)
	x := b.announced()
	if x.PrevLogEntry != 9 || x.PrevLogTerm != 3 || x.LeaderCommitIndex != 9 || x.Term != 3 || len(x.Entries) != 0 {
		t.Errorf("%+v", x)
	}
	b.a.applied(9, all)
	b.quiet("it was told")
	if b.send(9, 9, 0) {
		t.Error("raft says it again")
	}
}

func TestAnotherCommitIsAnnouncedALittleLater(t *testing.T) {
	t.Parallel()
	b := newPipelineBench(t)
	b.send(7, 7, 1)
	b.a.applied(8, onlyAnother)
	select {
	case x := <-b.sent:
		t.Errorf("%+v at once", x)
	default:
	}
	b.clock.Advance(announceAfter)
	if x := b.announced(); x.LeaderCommitIndex != 8 {
		t.Errorf("%+v", x)
	}
	b.send(8, 8, 1)
	b.a.applied(9, onlyAnother)
	b.send(9, 9, 1) // tells of 9
	b.clock.Advance(announceAfter)
	b.quiet("the next append told it")

	b.send(10, 9, 1)
	b.a.applied(10, onlyAnother)
	b.clock.Advance(announceAfter)
	b.quiet("11 is on its way and will be applied, too")
}

// A follower may have entries of a leader that was deposed behind what it was sent, and
// would take them for committed.
func TestNoAppendTellsOfCommitsBeyondItsLastEntry(t *testing.T) {
	t.Parallel()
	b := newPipelineBench(t)
	args := &raft.AppendEntriesRequest{Term: 3, PrevLogEntry: 7, PrevLogTerm: 2, LeaderCommitIndex: 12}
	if err := b.a.AppendEntries("n", "n", args, new(raft.AppendEntriesResponse)); err != nil {
		t.Fatal(err)
	}
	if x := <-b.sent; x.LeaderCommitIndex != 7 {
		t.Errorf("before a pipeline is opened: %d is told", x.LeaderCommitIndex)
	}

	b.append(7, 5, 0)
	if x := <-b.sent; x.LeaderCommitIndex != 5 {
		t.Errorf("%d is told", x.LeaderCommitIndex)
	}
	b.a.applied(10, all) // while raft still reads 8 to 10 for this follower
	if x := b.announced(); x.PrevLogEntry != 7 || x.LeaderCommitIndex != 7 {
		t.Errorf("%d is told behind entry %d", x.LeaderCommitIndex, x.PrevLogEntry)
	}

	// What was held back comes with the entries, whatever raft knew when it read them.
	b.append(7, 7, 2)
	if x := <-b.sent; x.LeaderCommitIndex != 9 {
		t.Errorf("%d is told with entries to 9", x.LeaderCommitIndex)
	}
	b.append(9, 7, 3)
	if x := <-b.sent; x.LeaderCommitIndex != 10 {
		t.Errorf("%d is told with entries to 12", x.LeaderCommitIndex)
	}
}

// raft bounds the number of entries alone, and goes on behind the last that it sees in its request.
func TestAnAppendIsBoundedInBytes(t *testing.T) {
	t.Parallel()
	b := newPipelineBench(t)
	b.a.load = func(stubs []*raft.Log) (loaded []*raft.Log, _ error) {
		for _, l := range stubs[:min(4, len(stubs))] {
			loaded = append(loaded, &raft.Log{Index: l.Index, Term: l.Term, Data: []byte("loaded")})
		}
		return loaded, nil
	}
	args := &raft.AppendEntriesRequest{Term: 3, PrevLogEntry: 7, PrevLogTerm: 2, LeaderCommitIndex: 40}
	for i := range uint64(10) {
		args.Entries = append(args.Entries, &raft.Log{Index: 8 + i, Term: 3})
	}
	expect := func(previous, previousTerm, last uint64) {
		t.Helper()
		x := b.announced()
		if x.PrevLogEntry != previous || x.PrevLogTerm != previousTerm || x.Entries[0].Index != previous+1 ||
			LastOf(&x) != last || x.LeaderCommitIndex != last || x.Entries[0].Data == nil {
			t.Errorf("the append after entry %d is %+v", previous, x)
		}
	}

	if _, err := b.AppendEntries(args, nil); err != nil || len(args.Entries) != 10 {
		t.Fatal("in a pipeline:", len(args.Entries), err)
	}
	expect(7, 2, 11)
	expect(11, 3, 15)
	expect(15, 3, 17)

	if err := b.a.AppendEntries("n", "n", args, new(raft.AppendEntriesResponse)); err != nil || len(args.Entries) != 4 {
		t.Fatal("alone:", len(args.Entries), err)
	}
	expect(7, 2, 11)
	if args.Entries[0].Data != nil {
		t.Error("raft keeps the data")
	}

	b.a.load = func([]*raft.Log) ([]*raft.Log, error) { return nil, raft.ErrLogNotFound }
	if _, err := b.AppendEntries(args, nil); err == nil || len(b.sent) > 0 {
		t.Error("entries that are gone were sent:", err)
	}
}

// raft takes no answer behind one that refuses an append, and may be sending meanwhile.
func TestAnswersBehindARefusalAreTaken(t *testing.T) {
	t.Parallel()
	for _, resp := range []raft.AppendEntriesResponse{{Term: 3}, {Term: 4, Success: true}} {
		b := newPipelineBench(t)
		b.send(7, 7, 1)
		go func() { // ended when all are taken
			b.answers <- &answer{resp: raft.AppendEntriesResponse{Term: 3, Success: true}}
			b.answers <- &answer{resp: resp}
		}()
		<-b.Consumer()
		if got := (<-b.Consumer()).Response(); got.Success != resp.Success || got.Term != resp.Term {
			t.Errorf("raft is answered %+v", got)
		}
		for range 3 {
			select {
			case b.answers <- &answer{resp: raft.AppendEntriesResponse{Term: 3}}:
			case <-time.After(patience):
				t.Fatal("an answer is not taken")
			}
		}
		if _, err := b.AppendEntries(&raft.AppendEntriesRequest{Term: 3, PrevLogEntry: 8}, nil); !errors.Is(err,
			raft.ErrPipelineShutdown) {
			t.Errorf("raft goes on with a pipeline that is over: %v", err)
		}
	}
}

// raft goes on with an append for a moment after its node was deposed, while the successor
// may be rewriting the log that it is read from.
func TestNoAppendOfATermThatIsOverIsSent(t *testing.T) {
	t.Parallel()
	b := newPipelineBench(t)
	b.send(7, 7, 1)
	b.term.Store(4)
	b.a.applied(8, all) // by the successor
	b.quiet("an announcement")

	args := &raft.AppendEntriesRequest{
		Term: 3, PrevLogEntry: 8, PrevLogTerm: 3, LeaderCommitIndex: 8, Entries: []*raft.Log{{Index: 9, Term: 4}},
	}
	if _, err := b.AppendEntries(args, nil); !errors.Is(err, errDeposed) {
		t.Errorf("on a pipeline: %v", err)
	}
	if err := b.a.AppendEntries("n", "n", args, new(raft.AppendEntriesResponse)); !errors.Is(err, errDeposed) {
		t.Errorf("without one: %v", err)
	}
	b.quiet("either")
}
