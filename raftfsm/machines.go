package raftfsm

import (
	"fmt"
	"math"
	"slices"

	"pogod/internal/command"
	"pogod/storage"
)

// machines are the state machines, in the order of their levels. Every hook is called in this order, which is
// therefore part of the replicated rules. A further state machine is one more registration here: replication, Ticks,
// snapshots, backups and recovery follow from it.
var machines = []machine{queues, schedules, locksAndValues, secrets, backups, scheduledTasks, keptAnswers}

// machine is the registration of a state machine.
type machine struct {
	// level is the feature level that has the machine. Below it no hook is called, so the machine stores nothing that an
	// earlier pogod would lack.
	level uint64

	commands []command.Op // a later machine that lists one too gets it if this one has accepted it
	pushes   []command.Op // those of them that add jobs to their Queue; see Pushes
	follows  []command.Op // of earlier machines; it gets one after that machine has accepted it

	// open creates the empty state for an FSM, and returns the hooks that work on it.
	open func(f *FSM) hooks
}

// handler applies a command. An error stops the node, so a caller's mistake is a result. c is valid only during the
// call.
type handler func(c *command.Command) (command.Result, error)

// hooks are how the FSM drives a state machine. They run with FSM.mu held. They use no clock and no randomness, but
// FSM.env: the transaction, cluster time, counter, live sessions and features.
type hooks struct {
	apply handler                    // one of machine.commands or follows
	load  func(tx *storage.Tx) error // replaces the state in memory: at a start, and after a received data file
	flush func(tx *storage.Tx) error // writes what is only in memory, before each commit

	// The rest may be nil.

	// All machines get Tick and Define, until one does not answer Accepted. The first one's result counts.
	tick, define handler
	// due returns when the leader must propose the next Tick, in cluster time, or math.MaxInt64. A Tick may come sooner.
	due func() int64

	// endSession frees what sessions held that are no longer live. It may leave work to Ticks.
	endSession func() error
	// endSessions does so without a limit, for a file that is rebased. If it is nil, endSession is called.
	endSessions func() error

	timeSet    func(by int64)                                   // cluster time was set, by so many milliseconds
	beginEntry func(lag command.Lag, term uint64, gained int64) // before an entry's commands; time has gained so much
	endEntry   func(lag command.Lag)                            // after them

	unwritten func() int                     // bytes that flush would write; they bring the commit forward
	readable  func(c *command.Command) error // fails for any command that its handler could not decode; see Recover
	check     func(tx *storage.Tx) error     // compares the state with the file, after a migration
}

// alreadyInFile is a hook load or flush with nothing to do, of a machine that writes each change at once.
func alreadyInFile(*storage.Tx) error { return nil }

// Pushes reports whether a command adds jobs to its Queue. The leader reserves them in the same entry, and refuses the
// command if its disk is nearly full.
func Pushes(op command.Op) bool {
	for i := range machines {
		if slices.Contains(machines[i].pushes, op) {
			return true
		}
	}
	return false
}

// opened are the state machines of one FSM.
type opened struct {
	all      []hooks // of each of machines
	running  []hooks // the first of all, up to the cluster's feature level
	begun    []hooks // those that were running when the present entry began
	handlers [math.MaxUint8 + 1][]handler
}

func (o *opened) open(f *FSM) {
	for _, m := range machines {
		o.all = append(o.all, m.open(f))
	}
}

// load reads the state of all machines that a feature level has.
func (o *opened) load(tx *storage.Tx, level uint64) error {
	*o = opened{all: o.all}
	return o.raise(tx, level)
}

// raise starts the machines that a feature level adds.
func (o *opened) raise(tx *storage.Tx, level uint64) error {
	for i := len(o.running); i < len(o.all) && machines[i].level <= level; i++ {
		h := o.all[i]
		if err := h.load(tx); err != nil {
			return err
		}

		o.running = o.all[:i+1]
		o.handle(command.Tick, h.tick)
		o.handle(command.Define, h.define)
		for _, op := range slices.Concat(machines[i].commands, machines[i].follows) {
			o.handle(op, h.apply)
		}
	}
	return nil
}

func (o *opened) handle(op command.Op, h handler) {
	if h != nil {
		o.handlers[op] = append(o.handlers[op], h)
	}
}

// apply passes a command to the machines that it is for.
func (o *opened) apply(c *command.Command) (command.Result, error) {
	handlers := o.handlers[c.Op]
	if len(handlers) == 0 {
		return command.Result{}, fmt.Errorf("%w: no state machine has command %d", command.ErrUnknown, c.Op)
	}

	first, err := handlers[0](c)
	for i, r := 1, first; i < len(handlers) && err == nil && r.Code == command.Accepted; i++ {
		r, err = handlers[i](c)
	}
	return first, err
}

// each calls f with the running machines, up to the first error.
func (o *opened) each(f func(h *hooks) error) error {
	for i := range o.running {
		if err := f(&o.running[i]); err != nil {
			return err
		}
	}
	return nil
}

func (o *opened) flush(tx *storage.Tx) error {
	return o.each(func(h *hooks) error { return h.flush(tx) })
}

func (o *opened) check(tx *storage.Tx) error {
	return o.each(func(h *hooks) error {
		if h.check == nil {
			return nil
		}
		return h.check(tx)
	})
}

func (o *opened) endSession() error {
	return o.each(func(h *hooks) error {
		if h.endSession == nil {
			return nil
		}
		return h.endSession()
	})
}

func (o *opened) endSessions() error {
	return o.each(func(h *hooks) error {
		switch {
		case h.endSessions != nil:
			return h.endSessions()
		case h.endSession != nil:
			return h.endSession()
		}
		return nil
	})
}

// readable asks all machines, because an entry may raise the level before it uses it.
func (o *opened) readable(c *command.Command) error {
	for i := range o.all {
		if readable := o.all[i].readable; readable != nil {
			if err := readable(c); err != nil {
				return err
			}
		}
	}
	return nil
}

func (o *opened) due() int64 {
	first := int64(math.MaxInt64)
	for i := range o.running {
		if due := o.running[i].due; due != nil {
			first = min(first, due())
		}
	}
	return first
}

func (o *opened) unwritten() (bytes int) {
	for i := range o.running {
		if unwritten := o.running[i].unwritten; unwritten != nil {
			bytes += unwritten()
		}
	}
	return bytes
}

func (o *opened) timeSet(by int64) {
	for i := range o.running {
		if timeSet := o.running[i].timeSet; timeSet != nil {
			timeSet(by)
		}
	}
}

func (o *opened) beginEntry(lag command.Lag, term uint64, gained int64) {
	o.begun = o.running
	for i := range o.begun {
		if begin := o.begun[i].beginEntry; begin != nil {
			begin(lag, term, gained)
		}
	}
}

// endEntry leaves out a machine that the entry itself has started, because that one got no beginEntry.
func (o *opened) endEntry(lag command.Lag) {
	for i := range o.begun {
		if end := o.begun[i].endEntry; end != nil {
			end(lag)
		}
	}
}
