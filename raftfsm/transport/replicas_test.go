package transport

import (
	"bytes"
	"fmt"
	"io"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"pogod/internal/clock"
	"pogod/internal/wake"
)

// The timing of a raftfsm.Group.
const (
	electionTimeout = 500 * time.Millisecond
	commitTimeout   = 50 * time.Millisecond
)

// raft's keys.
var (
	currentTerm  = []byte("CurrentTerm")
	lastVoteTerm = []byte("LastVoteTerm")
)

// plain is a member of a group with raft and our transport, over TCP, and nothing else.
type plain struct {
	t     testing.TB
	id    raft.ServerID
	net   *raft.NetworkTransport
	beats *receiver
	a     *sender
	store *plainStore
	raft  *raft.Raft

	lazy bool // nobody waits for what it applies

	mu      sync.Mutex // guards applied
	applied []string
	moved   chan struct{} // gets a signal at each entry
}

// plainStore is raft's log and stable store in memory, on a disk that can be held up.
type plainStore struct {
	*raft.InmemStore
	term atomic.Uint64
	held atomic.Pointer[hold]
	sync time.Duration // of each write
}

// hold makes an append wait.
type hold struct {
	begun chan struct{} // gets a signal when one waits
	over  chan struct{} // closed by release
}

func (s *plainStore) hold() *hold {
	h := &hold{make(chan struct{}, 1), make(chan struct{})}
	s.held.Store(h)
	return h
}

func (s *plainStore) release() {
	if h := s.held.Swap(nil); h != nil {
		close(h.over)
	}
}

func (s *plainStore) StoreLogs(logs []*raft.Log) error {
	if h := s.held.Load(); h != nil {
		wake.Signal(h.begun)
		<-h.over
	}
	time.Sleep(s.sync)
	return s.InmemStore.StoreLogs(logs)
}

func (s *plainStore) Set(key, value []byte) error {
	time.Sleep(s.sync)
	return s.InmemStore.Set(key, value)
}

func (s *plainStore) SetUint64(key []byte, value uint64) error {
	if !bytes.Equal(key, lastVoteTerm) { // written with the candidate
		time.Sleep(s.sync)
	}
	if bytes.Equal(key, currentTerm) {
		s.term.Store(value)
	}
	return s.InmemStore.SetUint64(key, value)
}

func newPlain(t testing.TB, id raft.ServerID) *plain {
	t.Helper()
	m := &plain{t: t, id: id, store: &plainStore{InmemStore: raft.NewInmemStore()}, moved: make(chan struct{}, 1)}
	var err error
	if m.net, err = raft.NewTCPTransport("127.0.0.1:0", nil, 3, patience, io.Discard); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { // after raft's end
		m.net.CloseStreams()
		if err := m.beats.Close(); err != nil {
			t.Error(err)
		}
	})
	disk := &fakeDisk{synced: math.MaxUint64}
	m.beats = newReceiver(m.net, Config{
		AwaitSync: disk.AwaitSync,
		Term:      m.store.term.Load, Members: func() []raft.Server { return nil },
		AfterSnapshot: func(a *raft.AppendEntriesRequest) *raft.AppendEntriesRequest { return a },
	})
	m.a = newSender(m.beats, Config{
		Clock: clock.System(), Leads: func(term uint64) bool { return term == m.store.term.Load() }, Load: loadAll,
		Synced: disk.Synced, AwaitSync: disk.AwaitSync,
	})
	return m
}

// first returns the first entry of a group's log, which names its members.
func first(members ...*plain) *raft.Log {
	var group raft.Configuration
	for _, m := range members {
		group.Servers = append(group.Servers, raft.Server{ID: m.id, Address: m.net.LocalAddr()})
	}
	return &raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(group)}
}

// has gives it a log, and the term that it was in last.
func (m *plain) has(term uint64, logs ...*raft.Log) {
	m.t.Helper()
	for _, l := range logs {
		if err := m.store.StoreLog(l); err != nil {
			m.t.Fatal(err)
		}
	}
	if err := m.store.SetUint64(currentTerm, term); err != nil {
		m.t.Fatal(err)
	}
}

// begin starts raft, which calls an election when it has heard nothing for so long.
func (m *plain) begin(over raft.Transport, patient time.Duration) {
	m.t.Helper()
	c := raft.DefaultConfig()
	c.LocalID, c.Logger = m.id, hclog.NewNullLogger()
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout, c.CommitTimeout = patient, patient,
		min(patient, time.Second), commitTimeout
	var err error
	if m.raft, err = raft.NewRaft(c, m, m.store, m.store, raft.NewInmemSnapshotStore(), over); err != nil {
		m.t.Fatal(err)
	}
	m.t.Cleanup(func() {
		m.store.release() // if the test has failed
		if err := m.raft.Shutdown().Error(); err != nil {
			m.t.Error(err)
		}
	})
}

// Apply implements raft.FSM.
func (m *plain) Apply(l *raft.Log) any {
	m.mu.Lock()
	m.applied = append(m.applied, string(l.Data))
	m.mu.Unlock()
	wake.Signal(m.moved)
	m.a.applied(l.Index, func(string) bool { return !m.lazy })
	return nil
}

// Snapshot and Restore implement raft.FSM; there are none.
func (m *plain) Snapshot() (raft.FSMSnapshot, error) { return nil, raft.ErrNothingNewToSnapshot }
func (m *plain) Restore(r io.ReadCloser) error       { return r.Close() }

// until waits for an entry, and returns all that it has applied.
func (m *plain) until(entry string) []string {
	m.t.Helper()
	for late := time.After(patience); ; {
		m.mu.Lock()
		applied := slices.Clone(m.applied)
		m.mu.Unlock()
		if slices.Contains(applied, entry) {
			return applied
		}
		select {
		case <-m.moved:
		case <-late:
			m.t.Fatalf("%s has applied %q, not %q", m.id, applied, entry)
		}
	}
}

// behind is a transport whose reads of the log take long for one follower: its entries
// come to the pipeline when release is closed.
type behind struct {
	Member
	follower raft.ServerID
	begun    chan struct{} // gets a signal when an empty append was sent
	release  chan struct{}
}

func (t *behind) AppendEntriesPipeline(id raft.ServerID, to raft.ServerAddress) (raft.AppendPipeline, error) {
	p, err := t.Member.AppendEntriesPipeline(id, to)
	if err != nil || id != t.follower {
		return p, err
	}
	return &behindPipeline{p, t}, nil
}

type behindPipeline struct {
	raft.AppendPipeline
	t *behind
}

func (p *behindPipeline) AppendEntries(
	args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) (raft.AppendFuture, error) {
	if len(args.Entries) > 0 {
		<-p.t.release
	}
	f, err := p.AppendPipeline.AppendEntries(args, resp)
	wake.Signal(p.t.begun)
	return f, err
}

// A follower has entries of a leader that was deposed, and its new leader commits others
// in their places before it has sent them to it.
func TestAFollowerAppliesNothingThatNoMajorityHas(t *testing.T) {
	t.Parallel()
	a, b, c := newPlain(t, "a"), newPlain(t, "b"), newPlain(t, "c")
	one := first(a, b, c)
	a.has(2, one)
	b.has(2, one)
	c.has(2, one, &raft.Log{Index: 2, Term: 2, Data: []byte("left 2")},
		&raft.Log{Index: 3, Term: 2, Data: []byte("left 3")})

	// The first sync of the new leader takes until it has a pipeline to c.
	a.store.hold()
	over := &behind{a.a, "c", make(chan struct{}, 1), make(chan struct{})}
	b.begin(b.a, time.Hour)
	c.begin(c.a, time.Hour)
	a.begin(over, 100*time.Millisecond)
	<-over.begun
	a.store.release()

	for a.raft.State() != raft.Leader {
		time.Sleep(time.Millisecond)
	}
	if err := a.raft.Apply([]byte("new 3"), patience).Error(); err != nil {
		t.Fatal(err)
	}
	a.a.mu.Lock()
	for p := range a.a.pipelines {
		p.announce() // at the latest now
	}
	a.a.mu.Unlock()
	close(over.release)
	if err := a.raft.Apply([]byte("new 4"), patience).Error(); err != nil {
		t.Fatal(err)
	}
	want := []string{"new 3", "new 4"}
	for _, m := range []*plain{a, b, c} {
		if got := m.until("new 4"); !slices.Equal(got, want) {
			t.Errorf("%s has applied %q, not %q", m.id, got, want)
		}
	}
}

// While a node waits for its disk, its leader hears of it, and nothing changes its term.
func TestHeartbeatsWhileRaftWaitsForTheDisk(t *testing.T) {
	t.Parallel()
	m, leader := newPlain(t, "m"), newPlain(t, "leader")
	m.has(5, first(m, leader))
	m.begin(m.a, time.Hour)
	send := func(args raft.AppendEntriesRequest) <-chan raft.AppendEntriesResponse {
		answered := make(chan raft.AppendEntriesResponse, 1)
		args.RPCHeader = raft.RPCHeader{
			ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(leader.id), Addr: []byte(leader.net.LocalAddr()),
		}
		go func() { // ended by the answer
			var resp raft.AppendEntriesResponse
			if err := leader.net.AppendEntries(m.id, m.net.LocalAddr(), &args, &resp); err != nil {
				t.Error(err)
			}
			answered <- resp
		}()
		return answered
	}

	held := m.store.hold()
	stored := send(raft.AppendEntriesRequest{
		Term: 5, PrevLogEntry: 1, PrevLogTerm: 1, Entries: []*raft.Log{{Index: 2, Term: 5}},
	})
	<-held.begun
	if resp := <-send(raft.AppendEntriesRequest{Term: 5}); !resp.Success || resp.Term != 5 {
		t.Errorf("a heartbeat of its term: %+v", resp)
	}
	later := send(raft.AppendEntriesRequest{Term: 6})
	select {
	case resp := <-later:
		t.Fatalf("a heartbeat of a later term was handled beside raft's main goroutine: "+
			"%+v, and the node is in term %d", resp, m.raft.CurrentTerm())
	case <-time.After(100 * time.Millisecond):
	}
	m.store.release()
	if resp := <-stored; !resp.Success || resp.Term != 5 {
		t.Errorf("the entry: %+v", resp)
	}
	if resp := <-later; !resp.Success || resp.Term != 6 || m.raft.CurrentTerm() != 6 {
		t.Errorf("a heartbeat of a later term: %+v, and the node is in term %d", resp, m.raft.CurrentTerm())
	}
	if _, id := m.raft.LeaderWithID(); id != leader.id {
		t.Errorf("it follows %q", id)
	}
}

// How long after the leader an idle follower applies an entry.
func BenchmarkFollowerLearns(b *testing.B) {
	for _, urgent := range []bool{true, false} {
		b.Run(fmt.Sprintf("urgent=%t", urgent), func(b *testing.B) {
			a, f, g := newPlain(b, "a"), newPlain(b, "f"), newPlain(b, "g")
			one := first(a, f, g)
			for _, m := range []*plain{f, g, a} {
				m.lazy = !urgent
				m.has(1, one)
				patient := time.Hour
				if m == a {
					patient = 100 * time.Millisecond
				}
				m.begin(m.a, patient)
			}
			for a.raft.State() != raft.Leader {
				time.Sleep(time.Millisecond)
			}
			var took []time.Duration
			for i := range b.N + 10 {
				entry := fmt.Sprint(i)
				if err := a.raft.Apply([]byte(entry), patience).Error(); err != nil {
					b.Fatal(err)
				}
				begun := time.Now()
				f.until(entry)
				g.until(entry)
				if i >= 10 {
					took = append(took, time.Since(begun))
				}
				time.Sleep(5 * time.Millisecond) // all are idle again
			}
			slices.Sort(took)
			b.ReportMetric(float64(took[len(took)/2].Microseconds()), "p50-us")
			b.ReportMetric(float64(took[len(took)*99/100].Microseconds()), "p99-us")
		})
	}
}

// How long after its leader's end a group has committed an entry under another one, on disks
// that take so long for a sync.
func BenchmarkElection(b *testing.B) {
	for _, sync := range []time.Duration{0, 200 * time.Millisecond} {
		b.Run(fmt.Sprintf("sync=%s", sync), func(b *testing.B) {
			var took []time.Duration
			for range b.N {
				took = append(took, elect(b, sync))
			}
			slices.Sort(took)
			b.ReportMetric(float64(took[len(took)/2].Milliseconds()), "p50-ms")
			b.ReportMetric(float64(took[len(took)-1].Milliseconds()), "max-ms")
		})
	}
}

// elect makes a group, ends its leader, and returns how long the others were without one.
func elect(b *testing.B, sync time.Duration) time.Duration {
	b.Helper()
	members := []*plain{newPlain(b, "a"), newPlain(b, "b"), newPlain(b, "c")}
	one := first(members...)
	for _, m := range members {
		m.has(1, one)
		m.store.sync = sync
		m.begin(m.a, electionTimeout)
	}
	lead := func(not *plain) *plain {
		for {
			for _, m := range members {
				if m != not && m.raft.State() == raft.Leader && m.raft.Apply([]byte("x"), patience).Error() == nil {
					return m
				}
			}
			time.Sleep(time.Millisecond)
		}
	}

	old := lead(nil)
	for range 20 { // all are busy when it happens
		old.raft.Apply([]byte("x"), patience)
	}
	if err := old.raft.Shutdown().Error(); err != nil {
		b.Fatal(err)
	}
	begun := time.Now()
	lead(old)
	return time.Since(begun)
}
