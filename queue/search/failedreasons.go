package search

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// ReasonGroup is a group of failed jobs whose reasons differ only in numbers.
type ReasonGroup struct {
	Reason string        // the first line of the newest job's reason
	Count  uint64        // jobs
	Oldest int64         // when the first of them failed, unix milliseconds
	Newest int64         // and the last
	Job    command.JobID // the newest
}

// maxGroups limits the answer of FailedReasons. All further jobs form one group with the reason "".
const maxGroups = 200

// FailedReasons groups the failed jobs of a queue that match a Filter, the largest group first. Errors as with Failed.
func (l *Lister) FailedReasons(ctx context.Context, name string, f queue.Filter, now time.Time) ([]ReasonGroup, error) {
	groups := map[string]*ReasonGroup{}
	err := l.each(ctx, name, Selection{queue.IsFailed, f, now}, queue.Position{}, func(j queue.Record) bool {
		line, _, _ := strings.Cut(j.Reason, "\n")
		key := withoutNumbers(line)
		g := groups[key]
		if g == nil && len(groups) >= maxGroups {
			key, line = "", ""
			g = groups[key]
		}

		if g == nil { // the newest is the first
			g = &ReasonGroup{Reason: line, Newest: j.EndedAt, Job: j.ID}
			groups[key] = g
		}
		g.Count++
		g.Oldest = j.EndedAt
		return true
	})
	if err != nil {
		return nil, err
	}

	all := make([]ReasonGroup, 0, len(groups))
	for _, g := range groups {
		all = append(all, *g)
	}
	slices.SortFunc(all, func(a, b ReasonGroup) int {
		return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Reason, b.Reason))
	})
	return all, nil
}

// withoutNumbers replaces each number with 0, so that texts which differ only in ids or times become equal.
func withoutNumbers(text string) string {
	var b strings.Builder
	inNumber := false
	for _, r := range text {
		digit := r >= '0' && r <= '9'
		if !digit {
			b.WriteRune(r)
		} else if !inNumber {
			b.WriteByte('0')
		}
		inNumber = digit
	}
	return b.String()
}
