//go:build !race

package raftfsm_test

import "pogod/internal/command"

// callOnce has a client make a numbered call, and then repeat it or an earlier one, through any nodes.
func (g *generator) callOnce() {
	changes := oneOf(g, g.push, g.pushMany, g.signal, g.changeLock, g.changeLock, g.changeValue)()
	once := command.Command{
		Op: command.Once, Payload: []byte{byte(g.below(3))}, Number: uint64(len(g.log)), From: g.below(2),
		Count: uint64(len(changes)), Flags: oneOf(g, 0, command.Tied),
	}

	for range 2 {
		g.enter(command.NoLag, g.random.IntN(generatedNodes), append(only(once), changes...))
		once.Time = oneOf(g, g.now, g.now, 1)
		once.Number += oneOf[uint64](g, 1, 1, 0, 2) - 1
	}
}
