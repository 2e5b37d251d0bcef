package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/queue"
	"pogod/storage"
)

// Outboxes pushes the rows of applications' outboxes once, and serves their sweepers. Each call that takes a name fails
// with an OptionError for a bad name or key, and with the errors of Proposer. After any error, the same call may be
// made again.
type Outboxes struct {
	// IsCutOff reports whether the node has long been without its cluster. Set it before the first call.
	IsCutOff func() bool

	replica *Replica
	pusher  *Pusher
}

// ErrCutOff spares a pusher the wait for a quorum. Its rows are safe, and each waiting request would hold a process.
var ErrCutOff = fmt.Errorf("%w: this node has no contact with a majority of its cluster", command.ErrNotAccepted)

// Sight is an outbox as this node has it.
type Sight struct {
	queue.Outbox
	Round uint64 // for the push of rows that are read afterwards
	Now   int64  // cluster time, unix milliseconds
}

// Look needs no commit. A node that lags gives an earlier round, which is safe. It also fails with ErrCutOff.
func (o *Outboxes) Look(ctx context.Context, name string) (s Sight, err error) {
	if o.IsCutOff() {
		return s, ErrCutOff
	}

	err = o.read(ctx, name, func(store queue.Outboxes) (err error) {
		s.Round, err = store.Round()
		if err == nil {
			s.Outbox, _, err = store.Find(name)
		}
		return err
	})
	s.Now = o.replica.Now()
	return s, err
}

// Check pushes nothing. An outcome has an error if the push can never be made, as far as this node can know.
func (o *Outboxes) Check(ctx context.Context, pushes []OnePush) []Outcome {
	isCaughtUp := sync.OnceValue(func() bool { return !o.IsCutOff() && o.replica.CatchUp(ctx) == nil })
	isDeclared := func(name string) bool {
		_, declared := o.replica.Queues().Declared(name)
		return declared
	}

	outcomes := make([]Outcome, len(pushes))
	for i := range pushes {
		push := &pushes[i]
		_, err := o.pusher.checkPush(push.Queue, push.Payload)
		switch {
		case push.Options.Each != nil:
			err = errEachForOne
		case push.Options.OnDuplicate != command.KeepFirst:
			err = errRowReplaces
		case err != nil:
		case isDeclared(push.Queue):
			err = o.checkFit(push)
		case isCaughtUp() && !isDeclared(push.Queue): // a node that lags cannot know
			err = o.replica.Queues().Undeclared(push.Queue)
		}
		outcomes[i].Err = err
	}
	return outcomes
}

const errRowReplaces = OptionError(
	"on_duplicate is not for an outbox: a row that is pushed late would replace a newer payload")

// checkFit fails for a row that would wait for room for ever, and hold up the rows behind it.
func (o *Outboxes) checkFit(row *OnePush) error {
	if o.replica.Queues().CanHold(row.Queue, len(row.Payload)) {
		return nil
	}
	return queue.ErrNeverFits
}

// Push is Pusher.PushEach for rows that were read after a Look. A row that was pushed before gets the same answer.
// An outcome may also be ErrLookAgain, ErrNeverFits or ErrOutboxLimit.
func (o *Outboxes) Push(ctx context.Context, name string, round uint64, rows []OnePush) ([]Outcome, error) {
	for i := range rows {
		if err := checkKey("the key of a row", rows[i].Row); err != nil {
			return nil, err
		}
	}
	if err := checkName(name); err != nil {
		return nil, err
	}

	// A full queue may refuse a row, and take the next. So each row of a group names the one before it.
	last := map[group]string{}
	outcomes, err := o.pusher.pushEach(ctx, rows, func(row *OnePush, cmd *command.Command) {
		cmd.Outbox = name
		cmd.Key = row.Row
		cmd.Number = round
		if g := groupOf(row); g.name != "" {
			cmd.After = last[g]
			last[g] = row.Row
		}
	})

	for i := range outcomes {
		if errors.Is(outcomes[i].Err, queue.ErrFull) {
			outcomes[i].Err = cmp.Or(o.checkFit(&rows[i]), outcomes[i].Err)
		}
	}
	shareRefusals(rows, outcomes)
	return outcomes, err
}

type group struct{ queue, name string }

func groupOf(row *OnePush) group { return group{row.Queue, row.Options.Group} }

// shareRefusals gives the rows that wait behind a full or unknown queue that reason. To read them again would not help.
func shareRefusals(rows []OnePush, outcomes []Outcome) {
	refusals := map[group]error{}
	for i := range outcomes {
		g, err := groupOf(&rows[i]), outcomes[i].Err
		switch code := Code(err); {
		case code == command.Full || code == command.UnknownQueue:
			refusals[g] = err
		case errors.Is(err, queue.ErrLookAgain) && refusals[g] != nil:
			outcomes[i].Err = refusals[g]
		}
	}
}

// Sweep stores a sweeper's report, and gives it the outbox for queue.SweeperLease. leased is false if another sweeper
// has it. It also fails with ErrOutboxLimit.
func (o *Outboxes) Sweep(ctx context.Context, name, sweeper string, found queue.OutboxReport) (leased bool, err error) {
	if err := checkKey("the sweeper", sweeper); err != nil {
		return false, err
	}

	found.Refusal = cut.FirstValid(found.Refusal, queue.MaxRefusal)
	r, err := o.propose(ctx, &command.Command{
		Op: command.SweepOutbox, Outbox: name, Worker: sweeper, Payload: found.Encode(),
	})
	if err == nil && r.Code == command.Full {
		err = outboxLimit(r)
	}
	return r.Code == command.Accepted, err
}

// OldReceipts returns the oldest receipts that have at least that age, at most MaxRecords. It needs no commit.
func (o *Outboxes) OldReceipts(ctx context.Context, name string, age time.Duration) (old []queue.Receipt, err error) {
	now := o.replica.Now()
	err = o.read(ctx, name, func(store queue.Outboxes) error {
		old, err = store.OldReceipts(name, now, age)
		return err
	})
	return old, err
}

// Forget lets receipts go, up to the last place of OldReceipts. Call it only once their rows are gone.
func (o *Outboxes) Forget(ctx context.Context, name string, upTo uint64) (count uint64, err error) {
	r, err := o.propose(ctx, &command.Command{Op: command.ForgetReceipts, Outbox: name, To: upTo, Moves: forgetMoves})
	return r.Count, err
}

// forgetMoves makes a command that deletes receipts count as MaxRecords records.
const forgetMoves = command.MaxRecords << 12

// Remove forgets an outbox with its receipts, and counts those. A row that was pushed and is still in its table would
// be pushed again. It also fails with ErrNoOutbox.
func (o *Outboxes) Remove(ctx context.Context, name string) (count uint64, err error) {
	for {
		r, err := o.propose(ctx, &command.Command{Op: command.RemoveOutbox, Outbox: name, Moves: forgetMoves})
		if err == nil && r.Code != command.Accepted {
			err = queue.ErrNoOutbox
		}
		count += r.Count
		if err != nil || !r.More {
			return count, err
		}
	}
}

// All returns the outboxes in this node's copy, by name.
func (o *Outboxes) All(ctx context.Context) (all []queue.Outbox, err error) {
	if err := o.replica.AwaitOwnWrites(ctx); err != nil {
		return nil, err
	}

	for from := ""; ; from = all[len(all)-1].Name + "\x00" {
		var page []queue.Outbox
		err = o.replica.Inspect(func(_ *queue.Reader, tx *storage.Tx) error {
			page, err = queue.Outboxes{Tx: tx}.Page(from, outboxesPerLock)
			return err
		})
		all = append(all, page...)
		if err != nil || len(page) < outboxesPerLock {
			return all, err
		}
	}
}

// outboxesPerLock is how many outboxes All reads before it lets the node apply entries again.
const outboxesPerLock = 200

func (o *Outboxes) read(ctx context.Context, name string, f func(queue.Outboxes) error) error {
	if err := checkName(name); err != nil {
		return err
	}
	if err := o.replica.AwaitOwnWrites(ctx); err != nil {
		return err
	}
	return o.replica.Inspect(func(_ *queue.Reader, tx *storage.Tx) error { return f(queue.Outboxes{Tx: tx}) })
}

func (o *Outboxes) propose(ctx context.Context, cmd *command.Command) (command.Result, error) {
	if err := checkName(cmd.Outbox); err != nil {
		return command.Result{}, err
	}
	return o.replica.proposer.Propose(ctx, cmd)
}

func checkName(outbox string) error { return checkKey("the name of an outbox", outbox) }

func checkKey(what, key string) error {
	if key == "" || len(key) > command.MaxKey {
		return OptionError(fmt.Sprintf("%s must have 1 to %d bytes", what, command.MaxKey))
	}
	return nil
}

func outboxLimit(r command.Result) error {
	remedy := "start the outbox's sweeper"
	if r.OutboxLimit() == queue.MaxOutboxes {
		remedy = "remove outboxes that nobody uses"
	}
	return fmt.Errorf("%w, because the limit is %d: %s", queue.ErrOutboxLimit, r.OutboxLimit(), remedy)
}
