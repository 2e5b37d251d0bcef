package search

import (
	"context"
	"time"

	"pogod/queue"
)

// Reasons are failed jobs, grouped by their reasons.
type Reasons struct {
	Groups   []Reason  // the largest first, at most 200; must not be changed
	Other    uint64    // jobs in none of them
	At       time.Time // when they were counted
	Complete bool      // false: the count goes on with the next call
}

// Reason is a group of failed jobs whose reasons are alike, as package reason defines it.
type Reason struct {
	Key            string // for Filter.ReasonKey
	Label          string // what their reasons share: see reason.Shape
	Line           string // the first line of a recent one
	Count          uint64
	Oldest, Newest int64 // when they failed, unix milliseconds
}

func (r *Reason) add(count uint64, oldest, newest int64) {
	if r.Count == 0 {
		r.Oldest, r.Newest = oldest, newest
	}
	r.Count += count
	r.Oldest = min(r.Oldest, oldest)
	r.Newest = max(r.Newest, newest)
}

// Reasons groups the failed jobs that match a query, whatever its States.
//
// Queues, names, times and keys are answered from a tally. That is usually at most a second old, or five among
// thousands of queues, and shows retries and deletions at once. For other filters, the call reads all failed jobs.
func (s *Searcher) Reasons(ctx context.Context, of Query) (Reasons, error) {
	if !of.isTallied() {
		return s.readReasons(ctx, of)
	}
	if err := s.await(ctx, of.Queue); err != nil {
		return Reasons{}, err
	}
	return s.tally.reasons(&of)
}

// readReasons groups the jobs of a whole search. It reads them in slices too, so no transaction stays open.
func (s *Searcher) readReasons(ctx context.Context, of Query) (Reasons, error) {
	of.States = []queue.JobState{queue.IsFailed}
	groups, began := grouping{}, s.clock.Now()

	for from := (*Cursor)(nil); ctx.Err() == nil; {
		p, err := s.eachCounted(ctx, of, from, func(_ string, j queue.Record) { groups.addJob(j) })
		if err != nil {
			return Reasons{}, err
		}

		from = p.Next
		if from == nil {
			r := groups.reasons()
			r.At, r.Complete = began, true
			return r, nil
		}
	}
	return Reasons{}, ctx.Err()
}

// groups adds up the kinds that a query selects.
func (t *tally) groups(of *Query) Reasons {
	rest := *of
	rest.DeadLetter = 0
	everything := of.Queue == "" && rest.takesAll()
	if known := t.all[of.DeadLetter]; everything && known != nil {
		return *known
	}

	groups := grouping{}
	for _, q := range t.queues {
		if !of.looksIn(q.name) {
			continue
		}
		for k, jobs := range q.within(&of.Filter) {
			if of.selectsKind(k) {
				groups.add(jobs)
			}
		}
	}

	r := groups.reasons()
	if everything {
		t.all[of.DeadLetter] = new(r)
	}
	return r
}

// isTallied reports whether the tally knows all that a query asks of a job.
func (q *Query) isTallied() bool {
	known := queue.Filter{Name: q.Name, NamePart: q.NamePart, ReasonKey: q.ReasonKey, Since: q.Since, Before: q.Before}
	return q.Filter == known && !q.hasID() && q.Words == "" && q.AwaitsSignal == 0
}

func (q *Query) selectsKind(k *kind) bool {
	return q.MatchesName(k.name) && (!q.Unnamed || k.name == "") && (q.ReasonKey == "" || k.Key == q.ReasonKey) &&
		q.DeadLetter.admits(k.isDeadLetter)
}
