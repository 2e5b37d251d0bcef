package queue

import (
	"pogod/internal/command"
	"pogod/internal/tagged"
)

// Commands that list their jobs by id. In their results, Next is how many ids they have handled: large jobs make them
// stop early.

// promoteMany makes the listed jobs ready that are delayed. They get the places that they would get when due.
// A job that is set aside goes on waiting. So does a parent, because an early time-out would cancel its children.
// With To, so does a job whose payload or wait came after that counter.
func (q *queueState) promoteMany(env *Env, c *command.Command) (command.Result, error) {
	return q.eachListed(env, c, IsDelayed, func(r Record) (command.Result, error) {
		if r.isAside() || r.Awaits.Kind == ChildrenStep || (r.Awaits.Kind == SignalStep && c.SparesWaits) {
			return failure(command.Unmet)
		}
		if has, err := q.hasNews(env, r.Job, c.To); has || err != nil {
			return changed, err
		}
		return command.Result{Code: command.Accepted}, q.endDelayNow(env, r)
	})
}

// retryMany retries the listed jobs that are failed. A job whose unique key is taken stays. If the queue is full, it
// stops and returns Full with the count so far.
func (s *State) retryMany(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	return q.eachListed(env, c, IsFailed, func(r Record) (command.Result, error) {
		return q.replace(env, r, retryOf(r, c))
	})
}

// eachListed calls move for the listed jobs that are in a state, until it answers Full. It counts those that move
// accepts.
func (q *queueState) eachListed(
	env *Env, c *command.Command, state JobState, move func(Record) (command.Result, error),
) (command.Result, error) {
	all, a := command.Result{Code: command.Accepted}, env.allow(command.MaxRecords)
	err := tagged.Each(c.Items, func(text []byte) error {
		if a.Spent() || all.Code == command.Full {
			return nil
		}
		id, _ := command.ParseJobID(string(text)) // an invalid id matches no job
		r, err := q.records.find(env.Tx, id, state)
		if err != nil || r.Job == nil {
			all.Next++
			return err
		}

		a.take(r.Job)
		env.Tx.Scattered(1)
		one, err := move(r)
		switch one.Code {
		case command.Full:
			all.Code = command.Full
			return err
		case command.Accepted:
			all.Count++
		}
		all.Next++
		return err
	})
	return all, err
}
