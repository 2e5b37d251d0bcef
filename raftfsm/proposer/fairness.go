package proposer

import (
	"context"
	"slices"
)

// A node has one batch in flight. So that a small push never waits for a line of large ones, small calls go first after
// each bulky one. They also do while a large call waits for those of other nodes.

// bulkyAbove is the size above which a call lets small ones pass.
const bulkyAbove = 32 << 10

// Turns is a Submitter whose leader takes the large batches of all nodes in turn.
type Turns interface {
	// AwaitTurn returns when a batch of that size should be sent, or when ctx ends. The caller must call end when it has
	// an outcome, and before it asks again. end does not wait.
	AwaitTurn(ctx context.Context, size int) (end func())
}

// turn is the node's place in the leader's line.
type turn struct {
	cancel context.CancelFunc
	end    func() // nil while it is awaited; guarded by mu
}

func (k *call) isBulky() bool { return len(k.enc) > bulkyAbove }

// passing returns the small calls that may go before all bulky ones, and the others. Both keep their order.
//
// Calls whose callers still wait are concurrent, so neither can rely on the other. But the node itself acts for a
// process that has died or timed out during its call. So only a plain push passes another call, or is passed. A
// posted ack passes too: its job has made its last call.
func passing(calls []*call) (first, rest []*call) {
	onlyPushes := true // are in rest
	for i, k := range calls {
		if !k.isBulky() && (k.isPlainPush || k.posted || onlyPushes) {
			first = append(first, k)
			continue
		}
		if k.posted || k.answered.Load() { // its caller has gone on
			return first, append(rest, calls[i:]...)
		}
		rest = append(rest, k)
		onlyPushes = onlyPushes && k.isPlainPush
	}
	return first, rest
}

// sendable puts the waiting calls in the order of the next batch, and returns those that it may have. mu is held.
func (p *Proposer) sendable() []*call {
	isHeld := p.awaitsTurn()
	if !isHeld && !p.wasBulky {
		return p.waiting
	}

	first, rest := passing(p.waiting)
	p.waiting = slices.Concat(first, rest)
	if isHeld {
		return p.waiting[:slices.IndexFunc(p.waiting, (*call).isLarge)]
	}
	return p.waiting
}

func (k *call) isLarge() bool { return k.large != nil }

// awaitsTurn reports whether the first large call must still wait. It asks for its turn, and gives up one that no call
// needs any more. mu is held.
func (p *Proposer) awaitsTurn() bool {
	turns, takesTurns := p.cfg.Submitter.(Turns)
	if !takesTurns {
		return false
	}
	i := slices.IndexFunc(p.waiting, (*call).isLarge)
	if i < 0 {
		p.endTurn()
		return false
	}

	if p.turn == nil {
		ctx, cancel := context.WithCancel(context.Background())
		t, size := &turn{cancel: cancel}, len(p.waiting[i].enc)
		p.turn = t
		p.wg.Go(func() { // ended by the leader, or by endTurn
			end := turns.AwaitTurn(ctx, size)
			p.mu.Lock()
			t.end = end
			p.mu.Unlock()
			p.cond.Broadcast()
		})
	}
	return p.turn.end == nil
}

// endTurn lets the next node go. A turn that is still awaited comes at once, and the next call ends it. mu is held.
func (p *Proposer) endTurn() {
	if p.turn == nil {
		return
	}
	p.turn.cancel()
	if p.turn.end != nil {
		p.turn.end()
		p.turn = nil
	}
}
