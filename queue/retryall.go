package queue

import (
	"cmp"
	"math"
	"slices"

	"pogod/internal/command"
	"pogod/queue/internal/buckets"
)

// retryAll turns the failed jobs that match the command's filter into new jobs, oldest first. It reads as many as one
// command may move, with places after From and up to To, and says whether there are more. The first command has To 0.
// Later ones repeat the To of its result, so a job that fails again is not retried again. A job whose unique key is
// taken stays, as does a handled child. If the queue is full, it stops and returns Full with the count so far.
func (s *State) retryAll(env *Env, q *queueState, c *command.Command) (command.Result, error) {
	all := command.Result{Code: command.Accepted, Next: c.From, To: cmp.Or(c.To, *env.Counter)}
	if c.From == math.MaxUint64 { // nothing can follow
		return all, nil
	}

	env.Tx.ReadsMany()
	filter := Filter{Tag: c.Tag, Text: c.Text, Reason: c.Reason, Age: c.MinAge()}
	a := env.allow(command.MaxRecords)
	var found []Record
	err := q.records.scan(env.Tx, IsFailed, buckets.Pair(c.From+1, 0), func(r Record) bool {
		if r.Place() > all.To {
			return false
		}
		all.More = a.Spent()
		if all.More {
			return false
		}
		a.take(r.Job)
		all.Next = r.Place()
		if filter.Matches(r.Job, env.Now) {
			found = append(found, r)
		}
		return true
	})
	if err == nil && env.Features.Follows(command.HandledFailuresStay) {
		known := handledFamilies{}
		found = slices.DeleteFunc(found, func(r Record) bool {
			isHandled, errOne := s.isHandled(env.Tx, r.Job, known)
			err = cmp.Or(err, errOne)
			return isHandled
		})
	}
	if err != nil {
		return all, err
	}

	for _, r := range found {
		one, err := q.replace(env, r, retryOf(r, c))
		if err != nil || one.Code == command.Full {
			return command.Result{Code: command.Full, Count: all.Count}, err
		}
		if one.Code == command.Accepted {
			all.Count++
		}
	}
	return all, nil
}
