package leader

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/raftfsm/proposer"
	"pogod/raftfsm/wal"
)

// A batch that a node would stop at is given to no log. Only what can become good is to be sent
// again.
func TestBatchesThatNodesWouldStopAtAreRefused(t *testing.T) {
	t.Parallel()
	b := leading(t)
	good := batchOf(command.Command{Op: command.Push, Queue: "q"})
	flipped := []byte(string(good))
	flipped[len(flipped)-1] ^= 1
	for name, c := range map[string]struct {
		batch []byte
		again bool
	}{
		"a flipped bit": {flipped, true},
		"an unknown command": {
			command.AppendBatch(nil, command.Batch{Session: 1, Number: 1, Commands: []byte{200, 0}}), false,
		},
		"a command of the leader": {batchOf(command.Command{Op: command.SetLevel, Number: 9}), false},
		"nothing":                 {[]byte{}, false},
	} {
		_, err := b.Submit(c.batch, pushes("q", 1))()
		if errors.Is(err, proposer.ErrNotSent) != c.again || errors.Is(err, proposer.ErrBatchRefused) == c.again {
			t.Errorf("%s: %v", name, err)
		}
		b.quiet(name)
	}
	// Its node has seen the level raised, and this one not yet.
	b.state.set(func() { b.state.features = &command.Features{} })
	if _, err := b.Submit(good, nil)(); !errors.Is(err, proposer.ErrNotSent) {
		t.Error("a level that is not reached:", err)
	}
	b.state.set(func() { b.state.features = command.At(command.Floor) })
	b.Submit(good, nil)
	if e := b.entry(); e.batch != string(good) {
		t.Errorf("%+v", e)
	}
}

// However many workers wait, an entry has space for the largest batch.
func TestReservesAreBounded(t *testing.T) {
	t.Parallel()
	b := leading(t)
	const n = 5000
	b.state.set(func() { b.state.ready["q"] = n })
	long := strings.Repeat("x", 250)
	var workers []Worker
	for i := range n {
		workers = append(workers, Worker{Name: fmt.Sprint(long, i), Queues: []string{"q"}, Free: 1})
	}
	b.SetCredits(Credits{Session: 7, Applied: b.index, Workers: workers})
	reserved := 0
	for reserved < n {
		e := b.entry()
		size := 0
		for _, c := range e.commands {
			enc, err := c.Append(nil)
			if err != nil {
				t.Fatal(err)
			}
			size += len(enc)
		}
		if size > wal.MaxEntry-command.MaxCommand-10_000 {
			t.Fatalf("%d bytes", size)
		}
		reserved += len(e.commands)
		b.state.set(func() { b.state.ready["q"] -= uint64(len(e.commands)) })
		b.apply(e)
	}
}
