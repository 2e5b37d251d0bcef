package search

import (
	"cmp"
	"maps"
	"slices"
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

// Reason is a group of failed jobs whose reasons differ only in numbers, ids and quoted values.
type Reason struct {
	Key            string // for Query.ReasonKey
	Line           string // the first line of the reason that was read last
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

// groups adds up the kinds of a queue and a name.
func (t *tally) groups(of *Query) (r Reasons) {
	anyName := of.Name == "" && !of.Unnamed
	everything := of.Queue == "" && anyName
	if everything && t.all != nil {
		return *t.all
	}

	byKey := map[string]*Reason{}
	for _, q := range t.queues {
		if q.name != of.Queue && (of.Queue != "" || queue.HoldsRuns(q.name)) {
			continue
		}
		for _, k := range q.kinds {
			if anyName || k.name == of.Name {
				k.addTo(byKey)
			}
		}
	}

	largestFirst := func(a, b *Reason) int { return cmp.Or(cmp.Compare(b.Count, a.Count), cmp.Compare(a.Key, b.Key)) }
	for _, g := range slices.SortedFunc(maps.Values(byKey), largestFirst) {
		if g.Key == "" || len(r.Groups) == maxGroups {
			r.Other += g.Count
		} else {
			r.Groups = append(r.Groups, *g)
		}
	}

	if everything {
		t.all = new(r)
	}
	return r
}

func (k *kind) addTo(byKey map[string]*Reason) {
	g := byKey[k.Key]
	if g == nil {
		byKey[k.Key] = new(k.Reason)
		return
	}

	// A tie goes by the text, so that the line does not depend on the order of a map.
	if cmp.Or(cmp.Compare(k.Newest, g.Newest), cmp.Compare(k.Line, g.Line)) > 0 {
		g.Line = k.Line
	}
	g.add(k.Count, k.Oldest, k.Newest)
}
