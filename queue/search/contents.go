package search

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"pogod/queue"
	"pogod/queue/reason"
)

// Contents says what kinds of jobs a count has found, so that people see what they are about to change.
type Contents struct {
	Count    uint64
	Reasons  Shares // of failed jobs, as reason.Shape.Pattern writes them
	Messages Shares // the first lines of their reasons
	Names    Shares // "": none
	Queues   Shares

	Sleeping, AwaitingSignal, AwaitingChildren uint64 // delayed jobs that are between their steps

	SetAside uint64 // delayed jobs that wait for a paused name or a predecessor
}

// Share is how many jobs have a text.
type Share struct {
	Text  string
	Count uint64
}

// Shares counts jobs by a text. It leaves out the texts that come after maxShares others.
type Shares map[string]uint64

const maxShares = 1000

// Add counts n more jobs.
func (s Shares) Add(text string, n uint64) {
	if _, known := s[text]; known || len(s) < maxShares {
		s[strings.Clone(text)] += n // it may be a part of a long reason
	}
}

// Largest returns up to n shares, the largest first.
func (s Shares) Largest(n int) []Share {
	all := make([]Share, 0, len(s))
	for text, count := range s {
		all = append(all, Share{text, count})
	}
	slices.SortFunc(all, func(a, b Share) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Text, b.Text))
	})
	return all[:min(len(all), n)]
}

// Contents is Count, and also says what the jobs of the slice are. It always reads them.
func (s *Searcher) Contents(ctx context.Context, q Query, from *Cursor) (Contents, Progress, error) {
	c := Contents{Reasons: Shares{}, Messages: Shares{}, Names: Shares{}, Queues: Shares{}}
	p, err := s.eachCounted(ctx, q, from, func(in string, j queue.Record) {
		c.Count++
		c.Names.Add(j.Name(), 1)
		c.Queues.Add(in, 1)
		if j.State == queue.IsFailed {
			c.Reasons.Add(reason.ShapeOf(j.Reason).Pattern(), 1)
			c.Messages.Add(reason.Line(j.Reason), 1)
		}

		if j.State == queue.IsDelayed && j.WaitsFor != "" {
			c.SetAside++
		}
		switch j.Awaits.Kind {
		case queue.SleepStep:
			c.Sleeping++
		case queue.SignalStep:
			c.AwaitingSignal++
		case queue.ChildrenStep:
			c.AwaitingChildren++
		}
	})
	return c, p, err
}

// eachCounted calls f for the jobs that Count would count, with the name of their queue.
func (s *Searcher) eachCounted(
	ctx context.Context, q Query, from *Cursor, f func(in string, j queue.Record),
) (Progress, error) {
	sl, err := s.begin(ctx, q, from)
	if err != nil {
		return Progress{}, err
	}

	err = sl.runCovered(f)
	return sl.Progress, err
}

// runCovered is run for the jobs that were in their state when the search began, and are not left out.
func (sl *slice) runCovered(f func(in string, j queue.Record)) error {
	return sl.run(func(in *queue.Summary, r queue.Record) bool {
		if sl.admit(r) {
			f(in.Name, r)
		}
		return true
	})
}
