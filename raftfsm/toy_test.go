package raftfsm

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"testing"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

// TakeLock is the command of a toy state machine: the session Lease takes the lock Queue for Delay milliseconds. It
// borrows a number, because the log takes no command that internal/command lacks.
const TakeLock = command.Touch

// LocksBucket has the toy's state.
var LocksBucket = []byte("toy-locks")

// RegisterLocks adds the toy until the test ends. The test must not be parallel.
func RegisterLocks(t *testing.T) {
	before := machines
	t.Cleanup(func() { machines = before })

	open := func(f *FSM) hooks { return paired(t, openLocks(f)) }
	toy := machine{level: command.MaxLevel(), commands: []command.Op{TakeLock}, open: open}
	machines = append(slices.Clone(before), toy)
	slices.SortStableFunc(machines, func(a, b machine) int { return cmp.Compare(a.level, b.level) })
	machines[0].commands = slices.DeleteFunc(slices.Clone(queues.commands), func(op command.Op) bool {
		return op == TakeLock
	})
}

// paired adds hooks that fail the test unless beginEntry and endEntry take turns.
func paired(t *testing.T, h hooks) hooks {
	within := false
	turn := func(begins bool) {
		if within == begins {
			t.Errorf("beginEntry and endEntry do not take turns: the entry had begun: %t", within)
		}
		within = begins
	}
	h.beginEntry = func(command.Lag, uint64, int64) { turn(true) }
	h.endEntry = func(command.Lag) { turn(false) }
	return h
}

type lock struct{ session, until uint64 }

func openLocks(f *FSM) hooks {
	locks, dirty := map[string]lock{}, map[string]bool{}
	free := func(over func(lock) bool) {
		maps.DeleteFunc(locks, func(name string, l lock) bool {
			dirty[name] = dirty[name] || over(l)
			return over(l)
		})
	}

	return hooks{
		apply: func(c *command.Command) (command.Result, error) {
			if _, held := locks[c.Queue]; held || !f.env.Live(c.Lease) {
				return command.Result{Code: command.Failure}, nil
			}
			locks[c.Queue], dirty[c.Queue] = lock{c.Lease, uint64(f.env.Now) + c.Delay}, true
			return command.Result{Code: command.Accepted}, nil
		},
		tick: func(*command.Command) (command.Result, error) {
			free(func(l lock) bool { return int64(l.until) <= f.env.Now })
			return command.Result{Code: command.Accepted}, nil
		},
		due: func() int64 {
			first := int64(math.MaxInt64)
			for _, l := range locks {
				first = min(first, int64(l.until))
			}
			return first
		},
		endSession: func() error {
			free(func(l lock) bool { return !f.env.Live(l.session) })
			return nil
		},

		load: func(tx *storage.Tx) error {
			clear(locks)
			clear(dirty)
			return tx.Each(LocksBucket, func(name, v []byte) error {
				var l lock
				err := tagged.Fields{1: &l.session, 2: &l.until}.Decode(v)
				locks[string(name)] = l
				return err
			})
		},
		flush: func(tx *storage.Tx) error {
			b, err := tx.Bucket(LocksBucket)
			for name := range dirty {
				if l, held := locks[name]; err == nil && held {
					err = b.Put([]byte(name), tagged.Uint(tagged.Uint(nil, 1, l.session), 2, l.until))
				} else if err == nil {
					err = b.Delete([]byte(name))
				}
			}
			clear(dirty)
			return err
		},
	}
}

func TestEachCommandHasOneStateMachine(t *testing.T) {
	t.Parallel()
	owners := map[command.Op]int{ // the FSM's own, and those for all machines
		command.OpenSession: 1, command.EndSession: 1, command.SetLevel: 1, command.SetTime: 1,
		command.Compare: 1, command.Compared: 1, command.Tick: 1, command.Define: 1,
	}
	for i, m := range machines {
		if i > 0 && m.level < machines[i-1].level {
			t.Errorf("machine %d comes after one of a higher level", i)
		}
		for _, op := range m.commands {
			owners[op]++
			if _, early := command.At(max(m.level-1, 1)).Commands[op]; early && m.level > 1 {
				t.Errorf("command %d has a lower level than its machine", op)
			}
		}
	}
	for op := range command.At(command.MaxLevel()).Commands {
		if owners[op] != 1 {
			t.Errorf("command %d has %d machines: list it in one registration", op, owners[op])
		}
	}
}
