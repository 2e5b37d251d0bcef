package compare

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm"
)

// world is a cluster of Comparers on a fake clock. Its log is a number, and its states are their digests.
type world struct {
	t   *testing.T
	ids []string

	mu       sync.Mutex // guards the rest, and the members
	members  map[string]*member
	leader   string
	level    uint64
	entry    uint64
	result   []byte
	compared int // how many entries had a Compare
}

type member struct {
	*Comparer
	w  *world
	id string

	voter, down, behind bool
	state               raftfsm.Digest
	hashTakes           time.Duration
	fileOrigin          raftfsm.FileOrigin // as its data file came
	hashed              uint64             // the entry of its digest
	hashedAt            time.Time          // when that is ready
	marked              []string           // the sound nodes of its mark; nil: it has none
	kept                []string
	stop                func()
}

const every = time.Hour

var errDown = errors.New("it is down")

// inWorld runs a test with the voters a, b and c, of which a leads, and the worker node w.
func inWorld(t *testing.T, test func(w *world)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := &world{t: t, ids: []string{"a", "b", "c", "w"}, members: map[string]*member{}, leader: "a", level: command.Floor}
		for _, id := range w.ids {
			w.members[id] = &member{w: w, id: id, voter: id != "w", state: state("x"), stop: func() {}}
		}
		for _, id := range w.ids {
			w.start(id, "1")
		}
		test(w)
	})
}

func state(jobs string) raftfsm.Digest { return raftfsm.Digest{"jobs": jobs, "raft": "r"} }

// start starts a member with that version, or restarts it.
func (w *world) start(id, version string) {
	m := w.members[id]
	m.stop()
	c := New(Config{
		Node: id, Version: version, State: m, Leader: m, Peers: peers{w}, Members: w.peers,
		Every: func() time.Duration { return every }, Log: slog.New(slog.DiscardHandler),
		Soundness: m, KeptFiles: m.KeptFiles,
	})
	w.change(func() {
		m.Comparer = c
		m.down, m.hashed, m.marked = false, 0, nil
	})

	ctx, cancel := context.WithCancel(w.t.Context())
	go c.Run(ctx) // ended by stop, or with the test
	m.stop = func() {
		cancel()
		<-c.stopped
	}
}

// copyFile gives a member the data file of another, as raft does.
func (w *world) copyFile(from, to string) {
	w.change(func() {
		w.members[to].state = w.members[from].state
		w.members[to].fileOrigin = raftfsm.FileOrigin{ReceivedAt: w.entry}
	})
}

func (w *world) change(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

func (w *world) peers() (all []Peer) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, id := range w.ids {
		all = append(all, Peer{ID: id, Name: "name-" + id, Voter: w.members[id].voter, Up: !w.members[id].down})
	}
	return all
}

// comparesWithin lets time pass, and requires so many comparisons in it.
func (w *world) comparesWithin(d time.Duration, want int) {
	w.t.Helper()
	w.change(func() { w.compared = 0 })
	<-time.After(d)
	synctest.Wait()
	if w.compared != want {
		w.t.Fatalf("%d comparisons within %s, not %d", w.compared, d, want)
	}
}

// shows has a member ask for a comparison, and requires these verdicts, in the order of the ids.
func (w *world) shows(asker, trusted string, want ...Verdict) *Result {
	w.t.Helper()
	r, err := w.members[asker].Comparer.Compare(w.t.Context(), trusted)
	if err != nil || len(r.Members) != len(want) {
		w.t.Fatal(r, err)
	}
	for i, m := range r.Members {
		if m.Verdict != want[i] {
			w.t.Fatalf("not %v: %+v", want, r.Members)
		}
	}
	return r
}

// repairing returns the members that have marked their data files.
func (w *world) repairing() (ids string) {
	for _, id := range w.ids {
		if w.members[id].IsMarked() {
			ids += id
		}
	}
	return ids
}

func (m *member) FileOrigin() raftfsm.FileOrigin {
	p := locked(m.w, &m.fileOrigin)
	if agreed := Find(m.Comparison(), m.id).AgreedAt; agreed > p.ReceivedAt {
		p.AgreedAt = agreed
	}
	return p
}

func (m *member) IsMarked() bool      { return locked(m.w, &m.marked) != nil }
func (m *member) KeptFiles() []string { return locked(m.w, &m.kept) }

func (m *member) Digest(entry uint64) (raftfsm.Digest, error) {
	m.w.mu.Lock()
	defer m.w.mu.Unlock()
	switch {
	case m.behind:
		return nil, raftfsm.ErrNotApplied
	case m.hashed != entry:
		return nil, raftfsm.ErrNoDigest
	case time.Now().Before(m.hashedAt):
		return nil, raftfsm.ErrHashing
	}
	return maps.Clone(m.state), nil
}

func locked[T any](w *world, value *T) T {
	w.mu.Lock()
	defer w.mu.Unlock()
	return *value
}

func (m *member) Comparison() []byte { return locked(m.w, &m.w.result) }
func (m *member) Level() uint64      { return locked(m.w, &m.w.level) }
func (m *member) Now() int64         { return time.Now().UnixMilli() }
func (m *member) Leading() bool      { return locked(m.w, &m.w.leader) == m.id }

func (m *member) Compare() (uint64, error) {
	w := m.w
	w.mu.Lock()
	defer w.mu.Unlock()
	w.entry++
	w.compared++
	for _, other := range w.members {
		other.hashed, other.hashedAt = w.entry, time.Now().Add(other.hashTakes)
	}
	return w.entry, nil
}

func (m *member) Compared(result []byte) error {
	m.w.change(func() {
		m.w.entry++
		m.w.result = result
		for id, other := range m.w.members {
			if found := Find(result, id); found.DiffersAt > 0 {
				other.marked = found.Sound
			}
		}
	})
	return nil
}

type peers struct{ w *world }

func (p peers) ReadIndex(context.Context) (uint64, error) { return locked(p.w, &p.w.entry), nil }

func (p peers) AskToCompare(_ context.Context, after uint64, trusted string) error {
	leader := p.w.members[locked(p.w, &p.w.leader)]
	if leader == nil {
		return errDown
	}
	locked(p.w, &leader.Comparer).Request(after, trusted)
	return nil
}

func (p peers) Digest(_ context.Context, node string, entry uint64) ([]byte, error) {
	m := p.w.members[node]
	if locked(p.w, &m.down) {
		return nil, errDown
	}
	return locked(p.w, &m.Comparer).Progress(entry), nil
}
