package proposer

import (
	"context"
	"errors"
	"testing"

	"pogod/internal/clock"
	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
)

// gatherer lets commands wait in a proposer that sends nothing.
type gatherer struct{ Proposer }

func (g *gatherer) Propose(_ context.Context, c *command.Command) (command.Result, error) {
	g.waiting = append(g.waiting, &call{records: c.Records()})
	return command.Result{Code: command.Accepted}, nil
}

// A release has a few bytes, and writes its whole job again.
func TestReleasesOfLargeJobsTakeSeveralBatches(t *testing.T) {
	t.Parallel()
	g := &gatherer{Proposer{cfg: Config{Clock: clock.System()}}}
	client, large := client.New(g, nil), &queue.Delivery{Queue: "q", Payload: make([]byte, 1<<20)}
	for range 100 {
		if err := client.GiveBack(t.Context(), large); err != nil {
			t.Fatal(err)
		}
	}

	g.take()
	if taken := 100 - len(g.waiting); taken != queue.EntryBudget>>20 {
		t.Errorf("one batch moves %d MiB", taken)
	}
}

// A command that forgets receipts has a few bytes, and deletes as many records as the largest push writes.
func TestForgettingReceiptsTakesSeveralBatches(t *testing.T) {
	t.Parallel()
	g := &gatherer{Proposer{cfg: Config{Clock: clock.System()}}}
	outboxes := client.New(g, nil).Outboxes
	for range 50 {
		_, errForget := outboxes.Forget(t.Context(), "shop", 7)
		_, errRemove := outboxes.Remove(t.Context(), "shop")
		if err := errors.Join(errForget, errRemove); err != nil {
			t.Fatal(err)
		}
	}

	g.take()
	if taken := 100 - len(g.waiting); (taken-1)*command.MaxRecords >= batchRecords {
		t.Errorf("one batch forgets %d pages of receipts", taken)
	}
}
