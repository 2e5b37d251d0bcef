package leader

import (
	"bytes"
	"errors"
	"testing"

	"pogod/cron"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/proposer"
)

func TestDefinitionsAreProposedOnlyWhenTheyDiffer(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.state.set(func() { b.state.hash = "old" }) // it is alone, and its file was changed
	b.raft.lead <- true
	b.barrier().resolve(nil, nil)
	e := b.entry()
	if len(e.commands) != 1 || e.commands[0].Op != command.Define ||
		e.commands[0].Hash != own.hash || !bytes.Equal(e.commands[0].Definitions, own.encoded) {
		t.Fatalf("%+v", e.commands)
	}
	if b.Leading() {
		t.Error("it leads before the queues are defined")
	}
	b.state.set(func() { b.state.hash = own.hash })
	b.apply(e)
	if err := b.WaitReady(t.Context()); err != nil {
		t.Fatal(err)
	}
	b.raft.lead <- false
	b.settle()
	b.raft.lead <- true
	b.barrier().resolve(nil, nil)
	b.quiet("they are the same")
}

// defines waits for an entry that defines the queues so.
func (b *bench) defines(hash string) *entry {
	b.t.Helper()
	e := b.entry()
	if len(e.commands) != 1 || e.commands[0].Op != command.Define || e.commands[0].Hash != hash {
		b.t.Fatalf("%+v, want a definition with the hash %s", e.commands, hash)
	}
	b.state.set(func() { b.state.hash = hash })
	return e
}

// Whoever comes to lead brings its file's definitions only when nobody has any.
func TestWhoComesToLeadDefinesNothingAnew(t *testing.T) {
	t.Parallel()
	b := newBenchTTL(t, ttl)
	b.state.set(func() { b.state.hash = "" })
	b.raft.lead <- true
	b.barrier().resolve(nil, nil)
	b.apply(b.defines(own.hash))
	b.until("it leads", b.Leading)
	b.depose()
	b.SetOwn(others.encoded, others.hash)
	if !b.Differs() {
		t.Error("it does not know that its file differs")
	}
	b.lead()
	b.quiet("there are definitions")
}

// Of two changes that were made of the same definitions, the second is refused.
func TestAChangeOfWhatIsNotInForceIsRefused(t *testing.T) {
	t.Parallel()
	b := leading(t)
	base := b.state.DefinitionsHash()
	done := make(chan error, 2)
	redefine := func(d defined) { done <- b.Redefine(t.Context(), d.encoded, d.hash, base) }
	go redefine(others) // ended by the entry's outcome
	e := b.defines(others.hash)
	third := definitions(3)
	go redefine(third) // ended by the end of the first
	b.quiet("another is under way")
	b.apply(e)
	if first, second := <-done, <-done; first != nil || !errors.Is(second, errBase) {
		t.Error(first, second)
	}
	b.quiet("it was made of what is not in force")
	b.depose()
	if err := b.Redefine(t.Context(), third.encoded, third.hash, others.hash); !errors.Is(err, proposer.ErrNotSent) {
		t.Error(err)
	}
}

func TestANodeThatKnowsNoDefinitionsDoesNotDiffer(t *testing.T) {
	t.Parallel()
	b := newBench(t)
	b.state.set(func() { b.state.hash = "" })
	if b.Differs() {
		t.Error("it differs from nothing")
	}
}

// Definitions come over links, and stay in memory for months.
func TestDefinitionsThatNodesWouldStopAtAreRefused(t *testing.T) {
	t.Parallel()
	b := leading(t)
	flipped := bytes.Clone(others.encoded)
	flipped[len(flipped)-1] ^= 1
	nameless := queue.Definitions{Schedules: map[string]string{"": (&cron.Definition{Cron: "@daily"}).Encode()}}
	unnamed, hash := nameless.Encode()
	for name, c := range map[string]defined{
		"a schedule without a name": {unnamed, hash},
		"a flipped bit":             {flipped, others.hash},
		"of a later version":        {[]byte{20 << 1, 1}, others.hash},
	} {
		if err := b.Redefine(t.Context(), c.encoded, c.hash, b.state.DefinitionsHash()); err == nil ||
			errors.Is(err, proposer.ErrNotSent) {
			t.Errorf("%s: %v", name, err)
		}
		b.quiet(name)
	}
	if err := b.Raise(command.MaxLevel() + 1); !errors.Is(err, command.ErrNewerLevel) {
		t.Error("a level that this version does not know:", err)
	}
	b.quiet("the level")
}
