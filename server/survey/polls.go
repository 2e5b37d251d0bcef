package survey

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"pogod/internal/lists"
	"pogod/server/cluster"
	"pogod/workers"
)

// Polls are not replicated, so only the node that a remote worker has polled knows of it.

// lastPoll is the last poll of one remote worker at one node.
type lastPoll struct {
	Worker string   `json:"worker"`
	Queues []string `json:"queues"`
	AgoMS  int64    `json:"ago_ms,omitempty"` // an age, because the nodes' clocks differ; 0 while it waits

	Release string `json:"release,omitempty"`
}

// polls is what one or more nodes know.
type polls struct {
	Last       []lastPoll `json:"last"`
	Incomplete bool       `json:"incomplete"` // some may be missing

	// Of one node. See workers.Coverage.
	IsCovered bool   `json:"covered,omitempty"`
	AnyAgoMS  *int64 `json:"any_ago_ms,omitempty"`
}

func (p *polls) cover(c workers.Coverage) {
	p.IsCovered = c.IsComplete
	if !c.LastAt.IsZero() {
		p.AnyAgoMS = new(time.Since(c.LastAt).Milliseconds())
	}
}

// pollsOf returns as many of a node's polls as fit an answer to another member, the newest first.
func pollsOf(pollers []workers.Poller) polls {
	all := lists.Map(pollers, func(p workers.Poller) lastPoll {
		last := lastPoll{Worker: p.Name, Queues: p.Queues, Release: p.Release}
		if !p.Waiting {
			last.AgoMS = max(time.Since(p.SeenAt).Milliseconds(), 0)
		}
		return last
	})
	slices.SortStableFunc(all, func(a, b lastPoll) int { return cmp.Compare(a.AgoMS, b.AgoMS) })

	const envelope = 128 // bytes of a finding around the list
	room := cluster.MaxReport - envelope
	for i, last := range all {
		text, _ := json.Marshal(last) // plain values: it cannot fail
		room -= len(text) + len(",")
		if room < 0 {
			return polls{Last: all[:i], Incomplete: true}
		}
	}
	return polls{Last: all}
}

// gatherPolls asks the members that are up. The workers of one that is down have to poll another.
func (in Inquiries) gatherPolls(ctx context.Context) (all polls) {
	for _, r := range in.askAll(ctx, inquiry{Polls: true}) {
		all.Last = append(all.Last, r.Polls.Last...)
		all.Incomplete = all.Incomplete || r.Polls.Incomplete || r.err != nil
	}
	return all
}
