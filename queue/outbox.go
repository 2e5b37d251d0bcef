package queue

import (
	"pogod/internal/command"
	"pogod/queue/internal/receipts"
)

// What the rest of a node reads of outboxes. Package receipts describes them.
type (
	// Outboxes reads the outboxes and their receipts in a transaction.
	Outboxes = receipts.Outboxes
	// Outbox is what the cluster knows of one.
	Outbox = receipts.Outbox
	// OutboxReport is what a sweeper has found in its table.
	OutboxReport = receipts.Report
	// Receipt says that the row with a key was pushed.
	Receipt = receipts.Receipt
)

// The limits of outboxes.
const (
	MaxOutboxes      = receipts.MaxOutboxes
	MaxReceipts      = receipts.MaxReceipts
	MaxRefusal       = receipts.MaxRefusal
	SweeperLease     = receipts.SweeperLease
	RoundsRemembered = receipts.RoundsRemembered
)

// applyToOutbox applies a command that names an outbox.
func (s *State) applyToOutbox(env *Env, c *command.Command) (command.Result, error) {
	isPushed := false
	r, err := receipts.Apply(env.ofPart(), env.Counter, c, func() (command.Result, error) {
		isPushed = true
		return s.apply(env, c)
	})
	if err != nil || !isPushed {
		return r, err
	}
	return r, s.afterCommand(env)
}
