package proposer

import (
	"context"

	"pogod/internal/command"
	"pogod/internal/wake"
	"pogod/raftfsm"
)

// Overtaker is a Submitter with a second connection to the leader. On a slow network a large batch may travel for
// longer than its session lives, and the next batch waits behind it.
type Overtaker interface {
	// Overtake sends a batch to the leader, ahead of the batches given to Submit, and waits for its
	// outcome.
	Overtake(ctx context.Context, batch []byte) (*raftfsm.Outcome, error)
}

// large reports whether the batch is one command that was too large to share a batch.
func (f *flight) large() bool { return len(f.calls) == 1 && f.calls[0].isLarge() }

// overtake gets the session confirmed while a large batch is on its way. It does not wait.
func (p *Proposer) overtake(ctx context.Context) {
	second, ok := p.cfg.Submitter.(Overtaker)
	sent := p.cfg.Clock.Boot()
	p.mu.Lock()
	session, large := p.session, p.flying != nil && p.flying.large()
	p.mu.Unlock()
	if !ok || !large || session == 0 {
		return
	}

	p.wg.Go(func() { // ended by the answer, by ctx, or when an answer would come too late to confirm
		ctx, cancel := context.WithTimeout(ctx, p.cfg.SessionTTL)
		defer cancel()

		// Number 0 is below all batches: it changes nothing, and is Forgotten while the session lives.
		o, err := second.Overtake(ctx, command.AppendBatch(nil, command.Batch{Session: session}))
		if err != nil || o.Status != raftfsm.Forgotten {
			return
		}

		// A later session was opened after sent, so this confirmation cannot count for it.
		if p.confirmations.confirmed(sent, o.Index) {
			wake.Signal(p.confirmed)
		}
	})
}
