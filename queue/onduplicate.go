package queue

import (
	"errors"
	"time"

	"pogod/internal/command"
	"pogod/queue/internal/keys"
)

// A push with on_duplicate is never dropped for its unique key. It changes the holder of that key, or else becomes its
// successor.

// replaceable finds the holder of a key if a push may change it. The record has no Job otherwise.
//
// An attempt, a retry or a step belongs to the old payload, and a parent or a schedule expects that payload to run. A
// successor can have no step but a signal.
func (q *queueState) replaceable(env *Env, holder keys.Claim) (Record, error) {
	r, err := q.records.find(env.Tx, holder.Job, IsDelayed, IsReady)
	if r.Job == nil {
		return Record{}, err
	}
	hasSteps := r.Kept.Count > 0 && r.Predecessor.Seq == 0
	if len(r.History) > 0 || r.FirstID() != r.ID || hasSteps || r.IsChild() || r.Schedule != "" {
		return Record{}, nil
	}
	return r, nil
}

// replacePayload gives a waiting job the payload of a push, with its name, tags, origin and expiry.
func (q *queueState) replacePayload(
	env *Env, r Record, c *command.Command, o *command.Options, how command.OnDuplicate,
) (command.Result, error) {
	added := len(c.Payload) - len(r.Payload)
	if code := q.def.takesAdded(&q.gauges, c.Payload, added); code != command.Accepted {
		return q.refuse(code), nil
	}

	env.Tx.Scattered(1)
	if err := q.remove(env.Tx, r); err != nil {
		return command.Result{}, err
	}
	own := *r.options
	own.Name = o.Name
	own.Tags = o.Tags
	own.OnDuplicate = o.OnDuplicate // so its retry does not overtake a later holder either
	own.Expires = o.Expires
	if o.Expires > 0 { // a job's counts from its id
		age := min(max(env.Now-r.ID.Millis, 0), (command.MaxTime - o.Expires).Milliseconds())
		own.Expires += time.Duration(age) * time.Millisecond
	}

	r.Payload = c.Payload
	r.PushedBy = c.Origin
	r.replacedAt = env.next()
	r.expiryShift = 0
	r.options = &own
	q.gauges.Bytes += uint64(added)
	q.counters.Replaced++

	answer := command.Result{Code: command.Accepted, Job: r.ID, Replaced: true}
	if how == command.Debounce {
		return answer, q.restartDelay(env, r.Job, c.Delay)
	}
	if _, isPaused := r.pauseSlot(); isPaused { // its new name may not be
		return answer, q.insert(env.Tx, r.Job, IsReady, r.keptPlace)
	}
	return answer, q.insert(env.Tx, r.Job, r.State, r.Place())
}

func (q *queueState) restartDelay(env *Env, j *Job, millis uint64) error {
	j.keptPlace, j.delayedAt = 0, 0
	if millis == 0 {
		return q.readyAfterDelay(env, j, env.Now)
	}
	return q.delay(env, j, millis)
}

// withdrawSuccessor is for a waiting job that is deleted, or fails.
func (q *queueState) withdrawSuccessor(env *Env, j *Job) error {
	predecessor := j.Predecessor
	if predecessor.Seq == 0 {
		return nil
	}
	j.Predecessor = command.JobID{}
	return q.keys.Withdraw(env.Tx, predecessor, j.Options())
}

// freeSuccessors lets the jobs go whose predecessors have ended, until a is spent. One that is still in its own delay
// stays there.
func (q *queueState) freeSuccessors(a *allowance) error {
	for q.keys.HasFree() && !a.Spent() {
		id, errTake := q.keys.TakeFree(a.env.Tx)
		r, err := q.records.find(a.env.Tx, id, IsDelayed)
		if r.Job != nil && r.Place() == forPredecessor {
			a.take(r.Job)
			err = errors.Join(q.remove(a.env.Tx, r), q.readyAfterDelay(a.env, r.Job, a.env.Now))
		} else {
			a.Moved++
		}
		if err := errors.Join(errTake, err); err != nil {
			return err
		}
	}
	return nil
}
