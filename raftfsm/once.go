package raftfsm

import (
	"pogod/internal/command"
	"pogod/queue"
	"pogod/raftfsm/answers"
	"pogod/storage"
)

// keptAnswers registers package answers.
var keptAnswers = machine{level: answers.Level, commands: []command.Op{command.Once}, open: openAnswers}

func openAnswers(f *FSM) hooks {
	t := answers.NewTable(answers.Capacity())
	f.call = numberedCall{fsm: f, table: t}

	return hooks{
		apply: f.call.begin, flush: t.Flush, timeSet: t.TimeSet,

		load: func(tx *storage.Tx) error {
			exists, err := t.Load(tx)
			switch {
			case exists:
			case hasHadJobs(&f.queue.Reader) || !f.kv.IsEmpty():
				t.Lack(f.now)
			case len(f.sessions.byNode) > 1: // a member's first call may be on its way
				t.Begin(f.now)
			default:
				t.Begin(1)
			}
			return err
		},
		endSessions: func() error { // a backup lacks the calls that were made after it
			t.Lack(max(f.now, f.clock.Now().UnixMilli()))
			return nil
		},
	}
}

func hasHadJobs(s *queue.Reader) bool {
	for q := range s.Summaries() {
		if s.Counters(q.Name) != (queue.Counters{}) {
			return true
		}
	}
	return false
}

// numberedCall applies the commands that follow a Once. They are in the same batch, so nothing of it outlasts that.
type numberedCall struct {
	fsm   *FSM
	table *answers.Table

	once    command.Command
	left    uint64 // commands that are yet to come
	verdict answers.Verdict
	results []command.Result // the kept ones that are left, or the new ones so far
}

// begin applies a Once.
func (n *numberedCall) begin(c *command.Command) (_ command.Result, err error) {
	n.once = *c
	n.left = c.Count
	n.verdict, n.results, err = n.table.Judge(n.fsm.env.Tx, c)

	switch n.verdict {
	case answers.Outdated:
		return command.Result{Code: command.Unmet}, err
	case answers.Forgotten:
		return command.Result{Code: command.Failure}, err
	}
	return command.Result{Code: command.Accepted, Duplicate: n.verdict == answers.Answered}, err
}

// end is called after the commands of a batch.
func (n *numberedCall) end() { *n = numberedCall{fsm: n.fsm, table: n.table} }

// apply applies any command, unless it belongs to a call that is not new.
func (n *numberedCall) apply(c *command.Command) (command.Result, error) {
	if n.left == 0 || c.Op == command.Once {
		return n.fsm.applyOne(c)
	}
	n.left--

	switch n.verdict {
	case answers.New:
		return n.applyNew(c)
	case answers.Answered:
		return n.answerAgain(c)
	}
	return command.Result{Code: command.Failure}, nil
}

func (n *numberedCall) applyNew(c *command.Command) (command.Result, error) {
	r, err := n.fsm.applyOne(c)
	n.results = append(n.results, r)
	if err != nil || n.left > 0 || c.WaitsAfter(r) {
		return r, err
	}
	return r, n.table.Keep(n.fsm.env.Tx, n.fsm.now, &n.once, n.results)
}

// answerAgain returns the kept result. But nobody may hear that they have a lock which has expired since, or which
// the node of an earlier try has given back. Such a lock is taken anew, and a refresh is always made anew.
func (n *numberedCall) answerAgain(c *command.Command) (command.Result, error) {
	kept := n.results[0]
	n.results = n.results[1:]
	holdsLock := kept.Code == command.Accepted && (c.Op == command.Lock || c.Op == command.ExtendLock)
	if !holdsLock || n.once.Count != 1 {
		return kept, nil
	}

	if c.Op == command.Lock {
		r, isHeld, err := n.fsm.kv.Confirm(n.fsm.kvEnv(), c.Key, kept.Count)
		if err != nil || isHeld {
			return r, err
		}
	}
	return n.applyNew(c)
}
