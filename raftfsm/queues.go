package raftfsm

import (
	"errors"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// queues registers package queue.
var queues = machine{
	level: 1,
	commands: []command.Op{
		command.Push, command.PushMany, command.Reserve, command.Touch, command.Ack, command.Release, command.Fail,
		command.RetryFailed, command.RetryAll, command.ForgetFailed, command.PurgeFailed, command.Clear, command.Delete,
		command.DeleteMany, command.Count, command.Pause, command.Resume, command.RemoveQueue,
		command.PromoteMany, command.RetryMany, command.Postpone, command.SetLimits, command.Rerun, command.Correct,
		command.KeepStep, command.Sleep, command.WaitFor, command.Signal, command.PushChildren, command.AwaitChildren,
		command.SweepOutbox, command.ForgetReceipts, command.RemoveOutbox, command.Accept, command.Report,
		command.AcceptAhead,
	},
	pushes: []command.Op{command.Push, command.PushMany},
	open:   openQueues,
}

func openQueues(f *FSM) hooks {
	s, env := queue.NewState(), &f.env
	f.queue = s
	apply := func(c *command.Command) (command.Result, error) {
		r, err := s.Apply(env, c)
		accepts := c.Op == command.Accept || (c.Op == command.Ack || c.Op == command.AcceptAhead) && r.NewLease() != 0
		f.waiting.any = f.waiting.any || accepts
		if c.Op == command.Reserve && r.Count > 0 {
			f.waiting.add(env.Node(c.Session))
		}
		for _, lease := range s.Remote().Ended() {
			err = errors.Join(err, f.kv.EndLease(env.Tx, lease))
		}
		if len(f.takenFrom) < queue.MaxRemoteJobs {
			f.takenFrom = append(f.takenFrom, s.Remote().TakenFrom()...)
		}
		return r, err
	}

	return hooks{
		apply: apply, tick: apply, define: apply, due: s.NextDue,
		unwritten: s.Unwritten, check: s.Check,

		load: func(tx *storage.Tx) error {
			if err := s.Load(tx, f.sessions.live); err != nil {
				return err
			}
			return s.LoadDeadLetters(tx, f.applied.index)
		},
		flush: func(tx *storage.Tx) error { return errors.Join(s.Flush(tx), s.FlushDeadLetters(tx, f.applied.index)) },

		endSession:  func() error { return s.EndSession(env) },
		endSessions: func() error { return s.EndSessions(env) },

		timeSet: func(by int64) {
			s.MoveLeases(by)
			s.Leap(env, by)
		},
		beginEntry: func(lag command.Lag, term uint64, gained int64) { s.BeginEntry(env, lag, term, gained) },
		endEntry:   s.EndEntry,

		readable: func(c *command.Command) (err error) {
			if c.Op == command.Define {
				_, err = queue.DecodeDefinitions(c.Definitions)
			}
			return err
		},
	}
}
