// Package receipts makes each row of an outbox one job. An outbox is a table in an application's database, whose rows
// are pushes. Several processes may push the same row, so the first push leaves a receipt, and later ones get its
// answer. queue/DESIGN.md says when a receipt may go.
//
// It owns these shared buckets, and the key "outboxes" in the settings. Sizes in bytes are in brackets.
//
//	bucket          key                                 value
//	outboxes        the name                            Outbox
//	receipts        the key of a row                    the answer to its push
//	receipt-lines   length, outbox, place (8)           time of the push, the key of the row
//	rounds          remembered round (8), key of a row  when that round began
//	forgotten-keys  the key of a row                    the last of those rounds that has it (8)
package receipts

import (
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/entry"
)

// The limits of outboxes.
const (
	MaxOutboxes = 10_000
	MaxReceipts = 5_000_000 // of one outbox
)

// SweeperLease is how long an outbox belongs to the sweeper that has last reported on it.
const SweeperLease = 5 * time.Second

// call is a command that names an outbox, while it is applied.
type call struct {
	*command.Command
	env    entry.Env
	store  Outboxes
	shared outboxSettings
	box    Outbox
	exists bool // box is stored
}

// Apply applies a command that names an outbox. It calls push at most once for the key of a row. A receipt takes its
// place from the state's counter.
func Apply(
	env entry.Env, counter *uint64, c *command.Command, push func() (command.Result, error),
) (r command.Result, err error) {
	if len(c.Outbox) > command.MaxKey || len(c.Key) > command.MaxKey || len(c.After) > command.MaxKey {
		return failure(command.Failure)
	}

	oc := call{Command: c, env: env, store: Outboxes{env.Tx}}
	oc.shared, err = oc.store.settings()
	if err != nil {
		return r, err
	}
	oc.box, oc.exists, err = oc.store.Find(c.Outbox)
	if err != nil {
		return r, err
	}

	switch c.Op {
	case command.SweepOutbox:
		return oc.sweep()
	case command.ForgetReceipts:
		return oc.forget(c.To)
	case command.RemoveOutbox:
		return oc.remove(*counter)
	}
	return oc.pushOnce(counter, push)
}

func failure(code command.Code) (command.Result, error) { return command.Result{Code: code}, nil }

// pushOnce answers Unmet if the pusher must read its rows again, and Full as Result.OutboxLimit reads it. A push that
// is refused leaves no receipt.
func (oc *call) pushOnce(counter *uint64, push func() (command.Result, error)) (command.Result, error) {
	if oc.Key == "" {
		return failure(command.Failure)
	}
	if first, found, err := oc.store.receipt(oc.Key); err != nil || found {
		return first, err
	}
	if inTurn, err := oc.isInTurn(); err != nil || !inTurn {
		return command.Result{Code: command.Unmet}, err
	}
	if oc.box.Receipts >= MaxReceipts {
		return command.Result{Code: command.Full, To: MaxReceipts}, nil
	}
	if !oc.hasRoom() {
		return tooManyOutboxes, nil
	}

	r, err := push()
	if err != nil || r.Code != command.Accepted {
		return r, err
	}
	*counter++
	oc.box.Receipts++
	oc.box.PushedAt = oc.env.Now
	receipt := Receipt{Key: oc.Key, Place: *counter, At: oc.env.Now}
	return r, errors.Join(oc.store.addReceipt(oc.Outbox, receipt, r), oc.save())
}

// isInTurn reports whether the row has surely lost no receipt since it was read, and the row before it was pushed.
func (oc *call) isInTurn() (bool, error) {
	mayBeGone, err := oc.rounds().mayBeGone(oc.Key, oc.Number)
	if err != nil || mayBeGone {
		return false, err
	}
	if oc.After == "" {
		return true, nil
	}

	if _, found, err := oc.store.receipt(oc.After); err != nil || found {
		return found, err
	}
	return oc.rounds().forgottenAfter(oc.After, oc.Number)
}

func (oc *call) rounds() rounds { return rounds{oc.store, &oc.shared} }

// sweep keeps a sweeper's report, and renews its lease. It answers Unmet while another sweeper has the outbox.
func (oc *call) sweep() (command.Result, error) {
	switch {
	case oc.Worker == "" || len(oc.Worker) > command.MaxKey || len(oc.Payload) > maxReport:
		return failure(command.Failure)
	case oc.box.Sweeper != oc.Worker && oc.box.IsLeased(oc.env.Now):
		return failure(command.Unmet)
	case !oc.hasRoom():
		return tooManyOutboxes, nil
	}

	oc.box.Sweeper = oc.Worker
	oc.box.SweptAt = oc.env.Now
	oc.box.report = string(oc.Payload)
	return command.Result{Code: command.Accepted}, oc.save()
}

// forget deletes the oldest receipts up to a place, at most MaxRecords, and counts them. That begins a new round.
func (oc *call) forget(upTo uint64) (command.Result, error) {
	old, err := oc.store.oldest(oc.Outbox, func(r Receipt) bool { return r.Place <= upTo })
	if err != nil || len(old) == 0 {
		return command.Result{Code: command.Accepted}, err
	}

	if err := oc.beginRound(old); err != nil {
		return command.Result{}, err
	}
	oc.box.Receipts -= uint64(len(old))
	err = errors.Join(oc.store.deleteReceipts(oc.Outbox, old), oc.store.putSettings(oc.shared), oc.save())
	return command.Result{Code: command.Accepted, Count: uint64(len(old))}, err
}

// beginRound is for receipts that go. It does not store the settings.
func (oc *call) beginRound(gone []Receipt) error {
	oc.shared.round++
	if !oc.env.Features.Follows(command.OutboxesIndependent) {
		return nil
	}

	if err := oc.rounds().remember(oc.env.Now, gone); err != nil {
		return err
	}
	return oc.rounds().trim(oc.env.Now)
}

// remove forgets receipts, and the outbox once it has none.
func (oc *call) remove(counter uint64) (command.Result, error) {
	if !oc.exists {
		return failure(command.Failure)
	}

	r, err := oc.forget(counter)
	r.More = oc.box.Receipts > 0
	if err != nil || r.More {
		return r, err
	}

	oc.shared.outboxes--
	return r, errors.Join(oc.store.delete(oc.Outbox), oc.store.putSettings(oc.shared))
}

var tooManyOutboxes = command.Result{Code: command.Full, To: MaxOutboxes}

// hasRoom reports whether the outbox exists, or may be created.
func (oc *call) hasRoom() bool { return oc.exists || oc.shared.outboxes < MaxOutboxes }

func (oc *call) save() error {
	if oc.exists {
		return oc.store.put(&oc.box)
	}

	oc.exists = true
	oc.shared.outboxes++
	oc.box.CreatedAt = oc.env.Now
	return errors.Join(oc.store.put(&oc.box), oc.store.putSettings(oc.shared))
}
