package proposer

import (
	"context"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/internal/command"
)

// StartProbe proposes the command and the field that only newer builds know, once a second until both are
// accepted or ctx ends, and logs the results.
func (p *Proposer) StartProbe(ctx context.Context, wg *sync.WaitGroup) {
	if !command.At(command.MaxLevel()).Follows(command.SkippedNumbers) {
		return
	}
	wg.Go(func() {
		for done := false; !done && clock.Sleep(p.cfg.Clock, time.Second, ctx.Done()); {
			_, err := p.Propose(ctx, &command.Command{Op: command.Probe})
			p.cfg.Log.Info("probed with a command of a newer level", "done", err == nil, "error", err)
			done = err == nil

			r, err := p.Propose(ctx, &command.Command{Op: command.Push, Queue: "probed", Reason: "from a newer field"})
			p.cfg.Log.Info("probed with a field of a newer level", "done", r.Code == command.Accepted, "error", err)
			done = done && err == nil
		}
	})
}
