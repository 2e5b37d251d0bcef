package raftfsm

import (
	"fmt"

	"pogod/internal/command"
	"pogod/kv"
	"pogod/queue"
	"pogod/storage"
)

// locksAndValues registers package kv.
var locksAndValues = machine{
	level: kv.Level,
	commands: []command.Op{
		command.Lock, command.Unlock, command.ExtendLock, command.SetValue, command.Increment, command.DeleteValue,
		command.ExtendValue, command.ClearValues, command.Read,
	},
	open: openKV,
}

func openKV(f *FSM) hooks {
	s := kv.NewState()
	f.kv = s

	return hooks{
		apply: func(c *command.Command) (command.Result, error) { return s.Apply(f.kvEnv(), c) },
		load: func(tx *storage.Tx) error {
			if f.lockWatcher != nil {
				f.lockWatcher.Loaded()
			}
			return s.Load(tx, f.keepsLocks)
		},
		flush: s.Flush,

		tick: func(*command.Command) (command.Result, error) {
			return command.Result{Code: command.Accepted}, s.Tick(f.kvEnv())
		},
		due:         s.NextDue,
		endSession:  func() error { return s.EndSession(f.kvEnv()) },
		endSessions: func() error { return s.EndSessions(f.kvEnv()) },

		timeSet: s.TimeSet, beginEntry: s.BeginEntry,
	}
}

// kvEnv is the environment of a command for locks or values.
func (f *FSM) kvEnv() *kv.Env {
	return &kv.Env{
		Tx: f.env.Tx, Now: f.now, Counter: &f.counter, Session: f.batchSession, Live: f.keepsLocks, Node: f.env.Node,
		Watcher: f.lockWatcher,
	}
}

// jobLocks implements queue.Locks.
type jobLocks struct{ f *FSM }

func (l jobLocks) Check(c *command.Command) (isFree bool, holder command.JobID, err error) {
	return l.f.kv.CheckForPush(l.f.kvEnv(), c)
}

func (l jobLocks) Take(c *command.Command, job command.JobID) error {
	return l.f.kv.TakeForPush(l.f.kvEnv(), c, job)
}

// keepsLocks reports whether a session or a remote lease is live, and with it the locks that are tied to it.
func (f *FSM) keepsLocks(tie uint64) bool { return f.sessions.live(tie) || f.queue.Remote().Has(tie) }

// ViewKV implements kv.Reader.
func (f *FSM) ViewKV(g func(v kv.View) error) error {
	return f.Inspect(func(_ *queue.Reader, tx *storage.Tx) error {
		if f.err != nil { // after a failed commit, the file lacks entries that count as applied
			return fmt.Errorf("%w: %w", command.ErrNotAccepted, f.err)
		}
		env := &kv.Env{Tx: tx, Now: f.now, Live: f.keepsLocks}
		return g(kv.View{State: f.kv, Env: env, Answers: f.call.table, Features: f.Features()})
	})
}

// WatchLocks implements kv.Reader.
func (f *FSM) WatchLocks(w kv.Watcher, awaited func(name string) bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.lockWatcher = urgentFrees{w, f, awaited}
}

// urgentFrees has the leader tell its followers at once of an entry that frees a lock for which a call waits.
type urgentFrees struct {
	kv.Watcher
	f       *FSM
	awaited func(name string) bool
}

func (u urgentFrees) Freed(name string) {
	u.f.waiting.any = u.f.waiting.any || u.awaited(name)
	u.Watcher.Freed(name)
}
