package queue

import (
	"errors"
	"fmt"

	"pogod/internal/command"
)

// Reasons that the state machine itself gives.
const (
	ReasonMaxAttempts = "max attempts exceeded"
	ReasonNodeLost    = "the node that ran it was lost"
	reasonCrashed     = "PHP ended"
	reasonExpired     = "expired"
)

// Apply applies one command. An error means that the node must stop. A caller's mistake is always a
// result, never an error.
func (s *State) Apply(env *Env, c *command.Command) (command.Result, error) {
	s.leases.beginCommand()
	if !s.handles.IsKept() && env.Features.Follows(command.HandlesIndexed) {
		s.handles.Begin(&s.queues)
	}
	if !s.indexesLaravel && env.Features.Follows(command.LaravelFailuresIndexed) {
		s.beginLaravelIndexes()
	}
	if c.Outbox != "" {
		return s.applyToOutbox(env, c)
	}

	r, err := s.apply(env, c)
	if err != nil {
		return r, err
	}
	err = s.afterCommand(env)
	if c.Op == command.Define && r.Code == command.Accepted {
		s.publishSettings() // after its queues, or the Table would refuse a new one for a moment
	}
	return r, err
}

// afterCommand does the work that a command has deferred to its end.
func (s *State) afterCommand(env *Env) (err error) {
	if s.families.HasComplete() {
		err = s.chores(env).wakeParents()
	}
	if len(s.deadLetters) > 0 {
		err = errors.Join(err, s.pushDeadLetters(env))
	}
	if err != nil {
		return err
	}
	return s.queues.finishChanges(env)
}

func (s *State) apply(env *Env, c *command.Command) (command.Result, error) {
	if (c.Op == command.Push || c.Op == command.PushMany) && s.pushExceeds(env.Features, c.Queue) {
		return tooManyQueues, nil
	}

	switch c.Op {
	case command.Push:
		return s.push(env, c, c.Payload)
	case command.PushMany:
		return s.pushMany(env, c)
	case command.Reserve:
		return s.reserve(env, c)
	case command.AcceptAhead:
		return s.acceptAhead(env, c)
	case command.Tick:
		return s.tick(env, c)
	case command.Define:
		return s.define(env, c)
	case command.SweepOutbox, command.ForgetReceipts, command.RemoveOutbox: // it names no outbox
		return failure(command.Failure)
	}

	// All other commands are for a queue that exists.
	q := s.queues.byName[c.Queue]
	if q == nil && c.Op.NamesQueue() {
		return failure(command.UnknownQueue)
	}
	if q != nil {
		q.changed()
	}

	switch c.Op {
	case command.Ack:
		return s.ack(env, q, c)
	case command.Release, command.Fail, command.Touch, command.Postpone, command.Sleep, command.WaitFor,
		command.AwaitChildren:
		return s.settle(env, q, c)
	case command.Report:
		return s.report(env, q, c), nil
	case command.Accept:
		return s.accept(env, q, c)
	case command.KeepStep:
		return s.keepStep(env, q, c)
	case command.PushChildren:
		return s.pushChildren(env, q, c)
	case command.Signal:
		return s.signal(env, q, c)

	case command.RetryFailed:
		return s.retryFailed(env, q, c)
	case command.RetryAll:
		return s.retryAll(env, q, c)
	case command.RetryMany:
		return s.retryMany(env, q, c)
	case command.Rerun:
		return q.rerun(env, c)
	case command.Correct:
		return s.correct(env, q, c)
	case command.ForgetFailed:
		return s.deleteOne(env, q, c, IsFailed)
	case command.PurgeFailed:
		return s.purgeFailed(env, q)

	case command.PromoteMany:
		if has, err := s.hasChanged(env, q, c); has || err != nil {
			return changed, err
		}
		return q.promoteMany(env, c)
	case command.Clear:
		return q.clear(env, c)
	case command.Delete: // not a completed job: the caller must learn that it is too late to cancel
		if has, err := s.hasChanged(env, q, c); has || err != nil {
			return changed, err
		}
		return s.deleteOne(env, q, c, IsReady, IsDelayed, IsReserved, IsFailed)
	case command.DeleteMany:
		return s.deleteMany(env, q, c)

	case command.Count:
		return q.counters.addRefused(c), nil
	case command.Pause, command.Resume:
		if c.Text != "" {
			return q.pauseName(env, c)
		}
		return q.limiter.pause(env, c)
	case command.SetLimits:
		return q.limiter.setOverride(env, c), nil
	case command.RemoveQueue:
		return s.removeQueue(env, q)
	}
	return command.Result{}, fmt.Errorf("%w: command %d is not a queue command", command.ErrUnknown, c.Op)
}

func failure(code command.Code) (command.Result, error) { return command.Result{Code: code}, nil }

// open returns the queue that a push goes to, or nil if it accepts no pushes.
func (s *State) open(name string, now int64) *queueState {
	q := s.queues.byName[name]
	if q != nil && q.declared {
		q.changed()
		return q
	}
	def, accepts := s.definitionForPush(name)
	if !accepts {
		return nil
	}

	if q == nil {
		q = s.addQueue(name)
	}
	q.def = *def
	q.auto = true
	q.declared = true
	q.idleCheckAt, q.idle = now+idleCheckEvery.Milliseconds(), false
	q.redefined(now)
	return q
}

// redefined puts a new definition in force.
func (q *queueState) redefined(now int64) {
	q.changed()
	q.retention.redefined()
	q.limiter.relimit(now)
}

func (s *State) addQueue(name string) *queueState {
	q := &queueState{queueHeader: queueHeader{id: s.queues.last + 1, name: name}}
	s.attach(q)
	q.changed()
	s.settingsDirty = true // the settings hold the number of queues
	return q
}

// define applies the definitions of all queues. A queue that is no longer declared keeps its jobs,
// but accepts no pushes. Definitions that would exceed MaxQueues change nothing.
func (s *State) define(env *Env, c *command.Command) (command.Result, error) {
	d, err := DecodeDefinitions(c.Definitions)
	if err != nil {
		return command.Result{}, err
	}
	if s.exceeds(env.Features, s.missing(&d)) {
		return tooManyQueues, nil
	}

	sameDefault := s.autoCreate == d.AutoCreate && string(s.defaults.encode()) == string(d.Default.encode())
	s.defaults = d.Default
	s.autoCreate = d.AutoCreate
	s.defHash = c.Hash
	s.settingsDirty = true
	for _, name := range sortedKeys(d.Queues) {
		if s.queues.byName[name] == nil {
			s.addQueue(name)
		}
	}

	for _, q := range s.queues.all {
		def, declared := d.Queues[q.name]
		switch {
		case declared:
			q.def = def
			q.declared = true
			q.auto = false
		case q.auto && sameDefault:
			continue // there may be many, and none has changed
		case q.auto && d.AutoCreate:
			q.def, q.declared = d.Default, true
		default:
			q.declared = false
		}
		q.redefined(env.Now)
	}
	return command.Result{Code: command.Accepted}, nil
}
