package queue_test

import (
	"slices"

	"pogod/internal/command"
)

// modelOutboxes are all outboxes with their receipts. Their limits are too high for it.
type modelOutboxes struct {
	round    uint64
	boxes    []*modelOutbox
	receipts []modelReceipt // of all outboxes, the oldest first

	history   []modelRound // all rounds after the first
	knownFrom uint64       // a push with an earlier round is refused
}

// modelRound is how a round began.
type modelRound struct {
	at   int64
	keys []string
}

type modelOutbox struct {
	name, sweeper, report        string
	createdAt, pushedAt, sweptAt int64
}

type modelReceipt struct {
	outbox, key string
	at          int64
	first, last uint64 // its place is one of the numbers that its command has used
	answer      command.Result
}

const (
	modelLongestKey    = 256
	modelLongestReport = 2000
	modelSweeperLease  = 5000
	modelRemembered    = 60_000
)

func (all *modelOutboxes) apply(m *model, c *command.Command, o observed) command.Result {
	if max(len(c.Outbox), len(c.Key), len(c.After), len(c.Worker)) > modelLongestKey {
		return command.Result{Code: command.Failure}
	}

	switch c.Op {
	case command.SweepOutbox:
		return all.sweep(c, m.now)
	case command.ForgetReceipts:
		return all.forget(m, c.Outbox, c.To)
	case command.RemoveOutbox:
		return all.remove(m, c.Outbox, o)
	}
	return all.push(m, c, o)
}

func (all *modelOutboxes) push(m *model, c *command.Command, o observed) command.Result {
	if c.Key == "" {
		return command.Result{Code: command.Failure}
	}
	if first := all.receipt(c.Key); first != nil {
		return first.answer
	}
	if c.Number < all.knownFrom || c.Number > all.round || all.forgottenAfter(c.Key, c.Number) {
		return command.Result{Code: command.Unmet}
	}
	if c.After != "" && all.receipt(c.After) == nil && !all.forgottenAfter(c.After, c.Number) {
		return command.Result{Code: command.Unmet}
	}

	answer := m.push(c, o)
	if answer.Code == command.Accepted {
		all.open(c.Outbox, m.now).pushedAt = m.now
		kept := answer
		kept.Count = 0 // a row is one job, even if a push of several has taken its idempotency key
		all.receipts = append(all.receipts, modelReceipt{c.Outbox, c.Key, m.now, o.first, o.last, kept})
	}
	return answer
}

func (all *modelOutboxes) forgottenAfter(key string, round uint64) bool {
	return slices.ContainsFunc(all.history[round:], func(r modelRound) bool { return slices.Contains(r.keys, key) })
}

func (all *modelOutboxes) sweep(c *command.Command, now int64) command.Result {
	if c.Worker == "" || len(c.Payload) > modelLongestReport {
		return command.Result{Code: command.Failure}
	}

	box := all.open(c.Outbox, now)
	if box.isLeased(now) && box.sweeper != c.Worker {
		return command.Result{Code: command.Unmet}
	}
	box.sweeper, box.report = c.Worker, string(c.Payload)
	box.sweptAt = now
	return command.Result{Code: command.Accepted}
}

// isLeased is false also once time was set far back. Else a sweeper that has died would keep its outbox for so long.
func (box *modelOutbox) isLeased(now int64) bool {
	return box.sweeper != "" && now > box.sweptAt-modelSweeperLease && now < box.sweptAt+modelSweeperLease
}

// forget is right for the place of a receipt, and for the counter between two commands.
func (all *modelOutboxes) forget(m *model, name string, upTo uint64) command.Result {
	var keys []string
	all.receipts = slices.DeleteFunc(all.receipts, func(r modelReceipt) bool {
		goes := r.outbox == name && r.first <= upTo && len(keys) < 1000
		if goes {
			keys = append(keys, r.key)
		}
		return goes
	})
	if len(keys) > 0 {
		all.beginRound(m, keys)
	}
	return command.Result{Code: command.Accepted, Count: uint64(len(keys))}
}

// beginRound also gives up old rounds, until that has been more than a thousand keys. Below level 4 it gives up all.
func (all *modelOutboxes) beginRound(m *model, keys []string) {
	all.round++
	all.history = append(all.history, modelRound{m.now, keys})
	if m.level < 4 {
		all.knownFrom = all.round
		return
	}

	givenUp := 0
	for _, r := range all.history[all.knownFrom:] {
		if givenUp > 1000 || (r.at > m.now-modelRemembered && r.at < m.now+modelRemembered) {
			break
		}
		givenUp += len(r.keys)
		all.knownFrom++
	}
}

func (all *modelOutboxes) remove(m *model, name string, o observed) command.Result {
	if all.find(name) == nil {
		return command.Result{Code: command.Failure}
	}

	answer := all.forget(m, name, o.last)
	answer.More = len(all.receiptsOf(name)) > 0
	if !answer.More {
		all.boxes = slices.DeleteFunc(all.boxes, func(box *modelOutbox) bool { return box.name == name })
	}
	return answer
}

func (all *modelOutboxes) find(name string) *modelOutbox {
	for _, box := range all.boxes {
		if box.name == name {
			return box
		}
	}
	return nil
}

func (all *modelOutboxes) open(name string, now int64) *modelOutbox {
	if all.find(name) == nil {
		all.boxes = append(all.boxes, &modelOutbox{name: name, createdAt: now})
	}
	return all.find(name)
}

// receipt looks in all outboxes, because two names may stand for one table.
func (all *modelOutboxes) receipt(key string) *modelReceipt {
	for i := range all.receipts {
		if all.receipts[i].key == key {
			return &all.receipts[i]
		}
	}
	return nil
}

func (all *modelOutboxes) receiptsOf(name string) []modelReceipt {
	return slices.DeleteFunc(slices.Clone(all.receipts), func(r modelReceipt) bool { return r.outbox != name })
}

// old returns the first thousand receipts, up to one that was made less than age before or after now.
func (all *modelOutboxes) old(name string, now, age int64) (old []modelReceipt) {
	for _, r := range all.receiptsOf(name) {
		if len(old) == 1000 || (r.at > now-age && r.at < now+age) {
			break
		}
		old = append(old, r)
	}
	return old
}
