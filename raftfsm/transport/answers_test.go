package transport

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"pogod/internal/bubble"
)

// fakeDisk is the leader's.
type fakeDisk struct {
	stopped chan struct{}

	mu      sync.Mutex // guards the rest
	synced  uint64
	waiting map[chan struct{}]uint64
}

func (d *fakeDisk) Synced(index uint64) <-chan struct{} {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := make(chan struct{})
	if d.waiting == nil {
		d.waiting = map[chan struct{}]uint64{}
	}
	d.waiting[c] = index
	d.release()
	return c
}

var errUnsynced = errors.New("the disk has failed")

func (d *fakeDisk) AwaitSync(index uint64) error {
	select {
	case <-d.Synced(index):
		return nil
	case <-d.stopped:
		return errUnsynced
	}
}

func (d *fakeDisk) sync(index uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.synced = index
	d.release()
}

func (d *fakeDisk) release() {
	for c, index := range d.waiting {
		if index <= d.synced {
			close(c)
			delete(d.waiting, c)
		}
	}
}

var (
	stored  = raft.AppendEntriesResponse{Term: 3, Success: true}
	refused = raft.AppendEntriesResponse{Term: 3}
	deposed = raft.AppendEntriesResponse{Term: 4}
)

// answer has the follower answer an append of these entries. The pipeline must take that at once.
func (b *pipelineBench) answer(resp raft.AppendEntriesResponse, indexes ...uint64) *answer {
	a := &answer{resp: resp}
	for _, index := range indexes {
		a.entries = append(a.entries, &raft.Log{Index: index, Term: 3})
	}
	b.answers <- a
	return a
}

// expect fails unless raft gets just these answers. It needs a bubble.
func (b *pipelineBench) expect(when string, want ...*answer) {
	b.t.Helper()
	for i := 0; ; i++ {
		synctest.Wait()
		select {
		case got := <-b.Consumer():
			if i >= len(want) || got != want[i] {
				b.t.Fatalf("%s, raft gets the answer to entry %d", when, LastOf(got.Request()))
			}
		default:
			if i < len(want) {
				b.t.Fatalf("%s, raft gets %d of %d answers", when, i, len(want))
			}
			return
		}
	}
}

func TestAPipelineHoldsEachAnswerUntilTheLeaderHasSynced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newPipelineBench(t)
		b.disk.sync(7)
		old := b.answer(stored, 7)
		b.expect("for an entry that is synced", old)

		first, second, third := b.answer(stored, 8), b.answer(stored, 9, 10), b.answer(stored, 11)
		b.expect("before the sync")
		b.expect("for the lease", b.answer(stored))

		b.disk.sync(9)
		b.expect("with a part of the second append synced", first)
		b.disk.sync(11)
		b.expect("after the sync", second, third)
	})
}

func TestARefusalPassesTheAnswersThatAreHeld(t *testing.T) {
	for _, resp := range []raft.AppendEntriesResponse{refused, deposed} {
		synctest.Test(t, func(t *testing.T) {
			b := newPipelineBench(t)
			b.answer(stored, 8)
			b.expect("before the sync", b.answer(resp, 9))

			b.disk.sync(10)
			b.answer(stored, 10)
			b.answer(stored, 11)
			b.expect("after the refusal")
		})
	}
}

// answering is a follower that gives one answer to all appends.
type answering struct {
	Member
	with raft.AppendEntriesResponse
}

func (m answering) AppendEntries(
	_ raft.ServerID, _ raft.ServerAddress, _ *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	*resp = m.with
	return nil
}

func TestASingleAppendWaitsForTheLeadersSync(t *testing.T) {
	entry := []*raft.Log{{Index: 8, Term: 3}}
	for name, c := range map[string]struct {
		entries []*raft.Log
		resp    raft.AppendEntriesResponse
		release func(*fakeDisk) // nil: it is not held
		want    error
	}{
		"synced":     {entry, stored, func(d *fakeDisk) { d.sync(8) }, nil},
		"failed":     {entry, stored, func(d *fakeDisk) { close(d.stopped) }, errUnsynced},
		"heartbeat":  {nil, stored, nil, nil},
		"refused":    {entry, refused, nil, nil},
		"later term": {entry, deposed, nil, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				disk := &fakeDisk{stopped: make(chan struct{})}
				a := newSender(answering{with: c.resp}, Config{
					Leads: func(uint64) bool { return true }, Load: loadAll, AwaitSync: disk.AwaitSync,
				})
				args := &raft.AppendEntriesRequest{Term: 3, PrevLogEntry: 7, Entries: c.entries}
				returned := make(chan error, 1)
				go func() { returned <- a.AppendEntries("n", "n", args, new(raft.AppendEntriesResponse)) }()

				if c.release != nil {
					synctest.Wait()
					if len(returned) > 0 {
						t.Fatal("raft has the answer before the sync")
					}
					c.release(disk)
				}
				if err := <-returned; !errors.Is(err, c.want) {
					t.Error(err)
				}
			})
		})
	}
}

// In a transfer, raft repeats an empty append without a pause until it has the answer to the last entry.
func TestATransferDoesNotSpinWhileAnAnswerIsHeld(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newPipelineBench(t)
		b.a.clock = bubble.Clock{}
		b.send(7, 7, 1)

		repeats := 0
		for end := time.Now().Add(time.Second); time.Now().Before(end); repeats++ {
			if b.send(8, 7, 0); repeats > 2000 {
				t.Fatal("raft's loop spins")
			}
		}
		b.send(8, 7, 1)

		begin := time.Now()
		b.send(9, 7, 0)
		if b.send(9, 7, 1); time.Since(begin) > 0 {
			t.Error("entries wait after the transfer")
		}
	})
}
