package raftfsm

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/bubble"
	"pogod/internal/command"
	"pogod/internal/datadir"
)

// The levels with and without marks.
const (
	withoutMarks = 2
	withMarks    = 3
)

// pool is one voter, whose disk can be rolled back, and its worker nodes. It runs in a bubble, because each
// restart waits for an election.
type pool struct {
	*lan
	voter *host
}

func newPool(t *testing.T, level uint64) *pool {
	p := &pool{lan: &lan{
		t: t, logBytes: 64 << 10, clock: bubble.Clock{}, listen: listenInBubble,
		at: map[raft.ServerAddress]dialer{}, down: map[raft.ServerAddress]bool{},
	}}
	p.voter = p.newHost()
	p.nodes = []*host{p.voter}
	p.voter.open(false)

	raise, err := (&command.Command{Op: command.SetLevel, Number: level}).Append(nil)
	p.must(err)
	p.must(p.leader().group.Raft.Apply(command.AppendEntry(nil, command.Entry{Commands: raise}), 0).Error())
	return p
}

func (p *pool) must(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p *pool) newHost() *host {
	dir, err := datadir.Open(p.t.TempDir())
	p.must(err)
	h := &host{lan: p.lan, id: raft.ServerAddress(dir.NodeID()), dir: dir}
	p.t.Cleanup(func() { p.stop(h) })
	return h
}

func (p *pool) stop(h *host) {
	if h.group != nil {
		h.close()
		h.group = nil
	}
}

// Fetch implements Peers.
func (p *pool) Fetch(_ context.Context, take func(node string, r io.Reader) error) error {
	r, w := io.Pipe()
	go func() { _ = w.CloseWithError(p.voter.group.SendState("", w)) }() // ended by the end of either
	return errors.Join(take("", r), r.Close())
}

// join adds a worker node. With peers, it begins with the data file and lacks the earlier entries.
func (p *pool) join(peers Peers) *host {
	w := p.newHost()
	w.worker, w.peers = true, peers
	p.commit(0)
	w.open(true)
	p.must(p.leader().group.Raft.AddNonvoter(raft.ServerID(w.id), w.id, 0, 0).Error())
	p.share(w, 1)
	return w
}

// share commits entries, and waits until w has applied them.
func (p *pool) share(w *host, entries int) {
	p.t.Helper()
	for range entries {
		p.commit(0)
	}
	p.until("the worker node has all", func() bool { return w.group.FSM.Applied() == p.voter.group.FSM.Applied() })
}

// trim commits entries until the voter's log has lost all that it has now.
func (p *pool) trim() {
	last := p.leader().group.Raft.LastIndex()
	p.until("the log is trimmed", func() bool {
		st, err := p.commit(8000).group.LogStats()
		return err == nil && st.First > last+1
	})
}

func (p *pool) restart() {
	p.stop(p.voter)
	p.voter.open(false)
	p.commit(0)
}

// snapshot restarts the voter, and returns a function that rolls its disk back to this moment. Both times, it leads in
// the same term afterwards.
func (p *pool) snapshot() (rollBack func()) {
	saved, path := p.t.TempDir(), p.voter.dir.Path
	p.stop(p.voter)
	p.must(os.CopyFS(saved, os.DirFS(path)))
	p.restart()
	return func() {
		p.stop(p.voter)
		p.must(os.RemoveAll(path))
		p.must(os.CopyFS(path, os.DirFS(saved)))
		p.restart()
	}
}

// leave stops a worker node, and reads its copy.
func (p *pool) leave(w *host) *Copy {
	p.stop(w)
	c, err := ReadCopy(w.dir)
	p.must(err)
	return c
}

// lazily returns a function that gives a stopped node the data file of this moment back, as a kill does.
func (p *pool) lazily(w *host) (kill func()) {
	p.stop(w)
	path := w.dir.File(stateFile)
	file, err := os.ReadFile(path)
	p.must(err)
	w.open(true)
	return func() {
		p.stop(w)
		p.must(os.WriteFile(path, file, 0o600))
	}
}

func (p *pool) judge(c *Copy) Verdict {
	ctx, cancel := context.WithTimeout(p.t.Context(), patience)
	defer cancel()
	w := p.join(p)
	verdict, err := w.group.Proof.Judge(ctx, c)
	p.must(err)
	p.share(w, 1) // the question has not harmed it
	return verdict
}

func (p *pool) commitMany() {
	for range 30 {
		p.commit(0)
	}
}

func TestProofOfACopy(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		name       string
		level      uint64
		rolledBack bool
		trimmed    bool
		killed     bool
		want       Verdict
	}{
		{name: "marks outlast the log", level: withMarks, trimmed: true, want: Proved},
		{name: "marks of a killed node", level: withMarks, trimmed: true, killed: true, want: Proved},
		{name: "the same term in another history", level: withMarks, rolledBack: true, want: Contradicted},
		{name: "only the log has lost entries", level: withMarks, rolledBack: true, killed: true, want: Contradicted},
		{name: "the leader has the entry", level: withoutMarks, want: Proved},
		{name: "the leader has another entry", level: withoutMarks, rolledBack: true, want: Contradicted},
		{name: "the leader has no entry", level: withoutMarks, trimmed: true, want: Unproved},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				p := newPool(t, tt.level)
				w := p.join(nil)
				kill := p.lazily(w)
				rollBack := p.snapshot()
				p.share(w, 5)
				if tt.killed {
					kill()
				}
				c := p.leave(w)

				if tt.rolledBack {
					rollBack()
				}
				p.commitMany()
				p.restart()
				if tt.trimmed {
					p.trim()
				}
				if got := p.judge(c); got != tt.want {
					t.Errorf("the verdict is %d", got)
				}
			})
		})
	}
}

// A node that is stopped after its head start has a data file, and no entry.
func TestProofOfACopyWithoutALog(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := newPool(t, withoutMarks)
		w := p.newHost()
		w.worker, w.peers = true, p
		p.commit(0)
		w.open(true)
		c := p.leave(w)
		if c.entry != nil || c.IsEmpty() || p.judge(c) != Proved {
			t.Errorf("%+v is not proved", c)
		}
	})
}

func TestWorkerNodeKeepsWhatTheVotersHaveLost(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		name   string
		level  uint64
		killed bool
		then   func(p *pool)
	}{
		{"the same term", withoutMarks, false, func(*pool) {}},
		{"a later term after the same", withoutMarks, false, (*pool).restart},
		{"a data file", withMarks, false, (*pool).trim},
		{"killed, and entries", withoutMarks, true, (*pool).restart},
		{"killed, and a data file", withMarks, true, (*pool).trim},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			bubble.Test(t, func(t *testing.T) {
				p := newPool(t, tt.level)
				w := p.join(nil)
				kill := p.lazily(w)
				rollBack := p.snapshot()
				p.share(w, 5)
				had := w.group.FSM.extent()

				w.separate(true)
				if tt.killed {
					kill()
					w.open(true)
				}
				rollBack()
				p.commitMany()
				tt.then(p)
				w.separate(false)

				p.until("the worker node stops", func() bool { return w.group.Err() != nil })
				if err := w.dir.Refused(); !errors.Is(err, datadir.ErrOvertaken) {
					t.Errorf("its directory is refused with %v", err)
				}
				if c := p.leave(w); c.position != had.position {
					t.Errorf("it had %v, and has %v", had.position, c.position)
				}
			})
		})
	}
}

func TestAnOlderFileStopsNobody(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := newPool(t, withMarks)
		w := p.join(nil)
		p.stop(p.voter)
		older := filepath.Join(t.TempDir(), stateFile)
		file, err := os.ReadFile(p.voter.dir.File(stateFile))
		p.must(errors.Join(err, os.WriteFile(older, file, 0o600)))
		p.restart()
		p.share(w, 3)

		if err := w.group.Proof.mayInstall(older); !errors.Is(err, errFileBehind) || w.dir.Refused() != nil {
			t.Error(err, w.dir.Refused())
		}
		p.share(w, 1)
	})
}

// The entries after the last applied one may have been committed without the node's knowledge.
func TestCallsAtTheEndOfALogCount(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		p := newPool(t, withMarks)
		w := p.join(nil)
		applied := w.group.FSM.extent()
		p.stop(p.voter)

		push, err := (&command.Command{Op: command.Push, Queue: "q"}).Append(nil)
		p.must(err)
		for i, commands := range [][]byte{nil, push, nil} {
			batch := command.AppendBatch(nil, command.Batch{Session: 1, Number: 1, Commands: commands})
			p.must(w.group.log.StoreLog(&raft.Log{
				Index: applied.index + 1 + uint64(i), Term: applied.term,
				Data: command.AppendEntry(nil, command.Entry{Batch: batch}),
			}))
		}
		if c := p.leave(w); c.Index() != applied.index+2 {
			t.Errorf("it has applied entry %d, and its copy ends at %d", applied.index, c.Index())
		}
	})
}

func TestHistoryIsBounded(t *testing.T) {
	t.Parallel()
	entry := func(n uint64) *raft.Log { return &raft.Log{Index: n, Term: n, AppendedAt: time.Unix(0, int64(n))} }
	first := extent{position{1, 1}, history{}.with(entry(1), 0)}
	now := first
	for n := uint64(2); n <= maxTerms+1; n++ {
		if !now.has(&first) {
			t.Fatal("the first term is forgotten in term", n-1)
		}
		now.add(entry(n))
	}
	if len(now.history) != maxTerms || now.has(&first) {
		t.Error(len(now.history), now.has(&first))
	}
}

// A mark must stay as it is: nodes of different versions compute it.
func TestMarkIsPinned(t *testing.T) {
	t.Parallel()
	l := &raft.Log{Index: 9, Term: 3, Data: []byte("x"), AppendedAt: time.Unix(1, 2)}
	const want = "000000000000000300000000000000077ee9049e7bd1ef08"
	if got := fmt.Sprintf("%x", history{{2, 0, 5}}.with(l, 7)[1:].encode()); got != want {
		t.Error(got)
	}
}
