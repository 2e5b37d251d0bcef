package search

import (
	"context"
	"time"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/reason"
)

// ReasonGroup is a Reason of one queue.
type ReasonGroup struct {
	Key    string        // for Filter.ReasonKey
	Label  string        // what their reasons share
	Reason string        // the first line of the newest job's reason
	Count  uint64        // jobs
	Oldest int64         // when the first of them failed, unix milliseconds
	Newest int64         // and the last
	Job    command.JobID // the newest
}

// FailedReasons groups the failed jobs of a queue that match a Filter, the largest group first. The jobs beyond
// maxGroups come last, as one group without a key. Errors as with Failed.
func (l *Lister) FailedReasons(ctx context.Context, name string, f queue.Filter, now time.Time) ([]ReasonGroup, error) {
	groups := grouping{}
	err := l.each(ctx, name, Selection{queue.IsFailed, f, now}, queue.Position{}, func(r queue.Record) bool {
		groups.addJob(r)
		return true
	})
	if err != nil {
		return nil, err
	}

	largest, other := groups.largest()
	if other.Count > 0 {
		largest = append(largest, &other)
	}

	all := make([]ReasonGroup, 0, len(largest))
	for _, g := range largest {
		line := l.wholeLine(ctx, name, g)
		all = append(all, ReasonGroup{g.Key, g.shape.Label(), line, g.Count, g.Oldest, g.Newest, g.job})
	}
	return all, nil
}

// wholeLine returns the Line of a group as its job has it, or as it was cut if that job is gone.
func (l *Lister) wholeLine(ctx context.Context, name string, g *alike) string {
	if len(g.Line) < reason.MaxLine-utf8.UTFMax {
		return g.Line
	}
	j, err := l.Job(ctx, name, g.job.String())
	if err != nil {
		return g.Line
	}
	return reason.WholeLine(j.Reason)
}
