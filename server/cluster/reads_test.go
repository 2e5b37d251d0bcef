package cluster

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"
)

// history is what a node of the tests says to Reads, and what that asks of it.
type history struct {
	standing atomic.Pointer[Standing]
	awaited  atomic.Uint64
	applying atomic.Pointer[func() error]

	isInDoubt atomic.Bool
}

func (h *history) Standing() Standing { return *h.standing.Load() }

func (h *history) WaitApplied(_ context.Context, index uint64) error {
	h.awaited.Store(index)
	if f := h.applying.Load(); f != nil {
		return (*f)()
	}
	return nil
}

// readingVoters all know the members.
func readingVoters(t *testing.T) (a, b, c *node) {
	t.Helper()
	a, b, c = newestVoters(t)
	for _, n := range []*node{a, b, c} {
		n.Reads.InDoubt = n.history.isInDoubt.Load
	}
	for _, n := range []*node{b, c} {
		n.raft.mu.Lock()
		n.raft.servers = []raft.Server{{ID: raft.ServerID(a.id)}, {ID: raft.ServerID(b.id)}, {ID: raft.ServerID(c.id)}}
		n.raft.mu.Unlock()
	}
	return a, b, c
}

func stand(nodes []*node, all ...Standing) {
	for i, n := range nodes {
		n.history.standing.Store(&all[i])
	}
}

// catchesUp asks again and again, because a proof may be too slow on a busy machine.
func (n *node) catchesUp(index uint64) {
	n.t.Helper()
	eventually(n.t, "the proof holds", func() bool { return n.Reads.CatchUp(n.t.Context()) })
	if got := n.history.awaited.Load(); got != index {
		n.t.Errorf("it has waited for entry %d, want %d", got, index)
	}
}

func TestAReadNeedsMostVotersInTheLeadersTerm(t *testing.T) {
	t.Parallel()
	a, b, c := readingVoters(t)
	all := []*node{a, b, c}

	stand(all, Standing{3, 40}, Standing{Term: 3}, Standing{Term: 2})
	a.catchesUp(40)
	b.catchesUp(40)

	for why, at := range map[string]struct {
		reader    *node
		standings []Standing
	}{
		"the leader is deposed":           {a, []Standing{{3, 40}, {4, 50}, {Term: 4}}},
		"the follower knows a later term": {b, []Standing{{3, 40}, {Term: 4}, {4, 50}}},
		"the follower is in an old term":  {b, []Standing{{5, 60}, {Term: 3}, {Term: 5}}},
		"the leader has not taken over":   {b, []Standing{{Term: 3}, {Term: 3}, {Term: 3}}},
		"nor has this node":               {a, []Standing{{Term: 3}, {Term: 3}, {Term: 3}}},
	} {
		if stand(all, at.standings...); at.reader.Reads.CatchUp(t.Context()) {
			t.Errorf("a read is proved although %s", why)
		}
	}
}

func TestAMemberWithoutAVoteProvesNothingToItself(t *testing.T) {
	t.Parallel()
	a, b, c := readingVoters(t)
	all := []*node{a, b, c}
	c.raft.mu.Lock()
	c.raft.servers[2].Suffrage = raft.Nonvoter
	c.raft.mu.Unlock()

	stand(all, Standing{3, 40}, Standing{Term: 3}, Standing{Term: 3})
	c.catchesUp(40)
	stand(all, Standing{3, 40}, Standing{Term: 4}, Standing{Term: 3})
	if c.Reads.CatchUp(t.Context()) {
		t.Error("one of two voters was enough")
	}
}

func TestAProofFailsIfTheNodeLagsOrTheVotersHaveChanged(t *testing.T) {
	t.Parallel()
	a, b, c := readingVoters(t)
	stand([]*node{a, b, c}, Standing{3, 40}, Standing{Term: 3}, Standing{Term: 3})

	for _, applying := range []func() error{
		func() error { return context.Canceled },
		func() error {
			b.raft.mu.Lock()
			defer b.raft.mu.Unlock()
			b.raft.servers = append(b.raft.servers, raft.Server{ID: "new"})
			return nil
		},
	} {
		b.history.applying.Store(&applying)
		b.history.awaited.Store(0)
		eventually(t, "it has applied", func() bool {
			if b.Reads.CatchUp(t.Context()) {
				t.Error("the proof holds")
			}
			return b.history.awaited.Load() == 40
		})
	}
}

func TestNoProofIsMadeWhileAChangeIsInDoubt(t *testing.T) {
	t.Parallel()
	a, b, c := readingVoters(t)
	stand([]*node{a, b, c}, Standing{3, 40}, Standing{Term: 3}, Standing{Term: 3})

	b.history.isInDoubt.Store(true)
	if b.Reads.CatchUp(t.Context()) || b.history.awaited.Load() != 0 {
		t.Error("it has made a proof")
	}
	b.history.isInDoubt.Store(false)
	b.catchesUp(40)
}

func TestAReadSharesNoProofThatHasBegun(t *testing.T) {
	t.Parallel()
	a, b, c := readingVoters(t)
	all := []*node{a, b, c}
	stand(all, Standing{3, 40}, Standing{Term: 3}, Standing{Term: 3})

	begun, goOn := make(chan struct{}), make(chan struct{})
	b.history.applying.Store(new(sync.OnceValue(func() error {
		close(begun)
		<-goOn
		return nil
	})))
	var reads sync.WaitGroup
	reads.Go(func() { eventually(t, "the first proof holds", func() bool { return b.Reads.CatchUp(t.Context()) }) })
	get(t, begun, "the first proof")

	stand(all, Standing{3, 41}, Standing{Term: 3}, Standing{Term: 3})
	reads.Go(func() { b.catchesUp(41) })
	eventually(t, "the later read waits", func() bool {
		b.mu.Lock()
		defer b.mu.Unlock()
		return b.Reads.next != nil
	})
	close(goOn)
	reads.Wait()
}
