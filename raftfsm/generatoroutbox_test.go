//go:build !race

package raftfsm_test

import (
	"fmt"
	"math"
	"strings"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// The moves that concern outboxes. Some have values that no client sends but the codec accepts.

// nameOr is mostly one of the usual names, and sometimes an odd one.
func (g *generator) nameOr(usual ...string) string {
	if g.oneIn(15) {
		return oneOf(g, "", "\x00\xff", strings.Repeat("n", command.MaxKey), strings.Repeat("n", 40_000))
	}
	return oneOf(g, usual...)
}

func (g *generator) outbox() string { return g.nameOr("o", "o", "oo") }

func (g *generator) presentRound() (round uint64) {
	err := g.fsm.Inspect(func(_ *queue.Reader, tx *storage.Tx) (err error) {
		round, err = queue.Outboxes{Tx: tx}.Round()
		return err
	})
	if err != nil {
		panic(fmt.Sprint("the generator cannot read the round: ", err))
	}
	return round
}

// round is that of the replica, or now and then another one.
func (g *generator) round() uint64 {
	round := g.presentRound()
	if g.oneIn(8) {
		return g.below(round + 2)
	}
	return round
}

// pushRows pushes a few rows, of which some have been pushed before. A row may name the one before it.
func (g *generator) pushRows() (commands []command.Command) {
	outbox, round, last := g.outbox(), g.round(), ""
	for range 1 + g.below(4) {
		c := g.push()[0]
		c.Outbox, c.Number = outbox, round
		c.Key, c.After = g.nameOr(fmt.Sprint("row ", g.below(30))), oneOf(g, "", last)
		commands, last = append(commands, c), c.Key
	}
	return commands
}

// tendOutbox is what a sweeper or an operator does.
func (g *generator) tendOutbox() []command.Command {
	c := command.Command{Outbox: g.outbox()}
	c.Op = oneOf(g, command.SweepOutbox, command.SweepOutbox, command.ForgetReceipts, command.ForgetReceipts,
		command.RemoveOutbox)

	switch c.Op {
	case command.SweepOutbox:
		report := queue.OutboxReport{Waiting: g.below(3), Oldest: g.secondsBelow(9), Refusal: oneOf(g, "", "full")}
		c.Worker = g.nameOr("v", "w")
		c.Payload = oneOf(g, report.Encode(), report.Encode(), g.payload(), make([]byte, 3*queue.MaxRefusal))
	case command.ForgetReceipts:
		c.To = oneOf(g, 0, g.recentJob().id.Seq, math.MaxUint64)
	}
	return only(c)
}

// outliveReceipts pushes rows, lets their receipts go, and pushes them again, in the old round and in the new one.
func (g *generator) outliveReceipts() {
	if !g.knows(command.SweepOutbox) {
		return
	}

	rows := g.pushRows()
	g.enter(command.NoLag, 0, rows)
	forget := command.Command{Op: command.ForgetReceipts, Outbox: rows[0].Outbox, To: math.MaxUint64}
	g.enter(g.lag(), 0, append(only(forget), rows...))

	round := g.round()
	for i := range rows {
		rows[i].Number = round
	}
	g.enter(command.NoLag, 0, rows)
}
