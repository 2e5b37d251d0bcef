package queues

import (
	"context"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/subjects"
)

// ownWritesWithin is how long a status waits for this node to apply its own callers' writes. A node that lags must
// still show its status.
const ownWritesWithin = time.Second

// lagsFor is how long a status that has waited in vain counts. That covers the waits of the other subjects.
const lagsFor = 3 * time.Second

var lags = &subjects.Kind{Name: "status_lags", Patience: time.Minute}

func (s *subject) status(ctx context.Context, st *api.Status) (err error) {
	soon, cancel := context.WithTimeout(ctx, ownWritesWithin)
	defer cancel()
	st.Queues, err = s.Status.Queues(soon)
	if err != nil && soon.Err() != nil && ctx.Err() == nil && !st.Read.Consistent {
		st.Queues, err = s.Status.QueuesNow()
		s.laggedAt.Set(time.Now())
	}

	if err == nil {
		st.Unserved = s.Unserved()
		s.judge(st.Queues)
	}
	return err
}

func (s *subject) overview(ctx context.Context, o *api.Overview) error {
	seen, err := s.seenQueues(ctx)
	if err != nil {
		return err
	}

	unserved := s.Unserved()
	o.Unserved = lists.OrEmpty(unserved[:min(len(unserved), api.MostNamed)])
	countQueues(o, seen.byName)
	s.judge(seen.all)
	return nil
}

func countQueues(o *api.Overview, all []*api.Queue) {
	o.Queues = api.OverviewQueues{
		Total: len(all), Paused: []string{}, Limited: []api.LimitedQueue{}, PausedNames: []api.NamePause{},
	}
	for _, q := range all {
		o.Jobs.Ready += q.Pending
		o.Jobs.Delayed += q.Delayed
		o.Jobs.Reserved += q.Reserved
		o.Jobs.Failed += q.Failed
		o.Jobs.Completed += q.Completed

		switch since := q.WaitingSince; {
		case q.Paused:
			o.Queues.PausedTotal++
			if o.Queues.PausedTotal <= api.MostNamed {
				o.Queues.Paused = append(o.Queues.Paused, q.Queue)
			}
		case since != nil && (o.Oldest == nil || since.Before(o.Oldest.Since)):
			o.Oldest = &api.OldestWait{Queue: q.Queue, Since: *since, WaitsFor: q.WaitsFor}
		}

		for _, p := range q.PausedNames {
			o.Queues.PausedNamesTotal++
			if o.Queues.PausedNamesTotal <= api.MostNamed {
				o.Queues.PausedNames = append(o.Queues.PausedNames, api.NamePause{Queue: q.Queue, PausedName: p})
			}
		}

		if !q.Paused && q.WaitsFor != "" {
			o.Queues.LimitedTotal++
			if o.Queues.LimitedTotal <= api.MostNamed {
				o.Queues.Limited = append(o.Queues.Limited, api.LimitedQueue{Queue: q.Queue, WaitsFor: q.WaitsFor})
			}
		}
	}
}
