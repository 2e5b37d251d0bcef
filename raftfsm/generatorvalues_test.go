//go:build !race

package raftfsm_test

import (
	"pogod/internal/command"
	"pogod/raftfsm/lastbackup"
)

// The moves that concern locks, values, secrets and backups.

// keyed is a command with the fields that most of those for locks and values have.
func (g *generator) keyed(op command.Op) command.Command {
	return command.Command{
		Op: op, Key: oneOf(g, "k1", "k2", "l"), Payload: oneOf(g, []byte("1"), []byte("me")), Delay: g.delay(),
		Flags: command.Flags(g.below(32)),
	}
}

// pushWithLock competes with changeLock, also from an outbox.
func (g *generator) pushWithLock() []command.Command {
	pushes := oneOf(g, g.push, g.push, g.pushRows)()
	for i := range pushes {
		c := g.keyed(command.Lock)
		ttl := min(c.Delay, uint64(command.MaxTime.Milliseconds()))
		pushes[i].Lock = command.JobLock{Name: c.Key, Owner: string(c.Payload), TTL: ttl}.Encode()
	}
	return pushes
}

func (g *generator) changeLock() []command.Command {
	c := g.keyed(oneOf(g, command.Lock, command.Lock, command.Unlock, command.Unlock, command.ExtendLock))
	switch c.Op {
	case command.Lock:
		c.Number, c.Origin = g.below(3), g.origin()
	case command.Unlock:
		c.Delay = 0
		c.Number, c.Count = g.below(3), oneOf(g, 0, g.fence)
	}
	return only(c)
}

func (g *generator) changeValue() []command.Command {
	c := g.keyed(oneOf(g, command.SetValue, command.SetValue, command.Increment, command.DeleteValue,
		command.ExtendValue, command.ClearValues, command.Read))
	switch c.Op {
	case command.Increment:
		c.Payload = nil
		c.Count, c.To = g.below(5)-2, g.below(4) // in two's complement
	case command.DeleteValue:
		c.Delay = 0
	case command.ClearValues:
		c = command.Command{Op: c.Op, Key: oneOf(g, "", "k")}
	case command.Read:
		c = command.Command{Op: c.Op}
		if g.fsm.Features().Commands[c.Op] != 0 {
			c.Count = g.below(3)
		}
	}
	return only(c)
}

func (g *generator) setSecret() []command.Command {
	return only(command.Command{
		Op: command.SetSecret, Key: oneOf(g, "k", "k", "l", ""), Payload: oneOf(g, nil, []byte("v")),
		Number: g.revision + oneOf[uint64](g, 0, 0, 0, 1),
	})
}

func (g *generator) noteBackup() []command.Command {
	backup := lastbackup.Record{Node: "a", File: "/b", Bytes: 7, Copied: g.oneIn(2), Regular: g.oneIn(3)}
	payload := oneOf(g, backup.Encode(), backup.Encode(), []byte("no record"))
	return only(command.Command{Op: command.NoteBackup, Payload: payload, Delay: g.delay()})
}

func (g *generator) compare() []command.Command {
	result := command.Command{Op: command.Compared, Payload: oneOf(g, []byte("same"), []byte("differs"))}
	return only(oneOf(g, command.Command{Op: command.Compare}, result))
}
