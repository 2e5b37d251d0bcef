// Package outboxes says how the outboxes of applications are. The node cannot read their tables, so all that it knows
// comes from the reports of sweepers, and from pushes.
//
// A Watcher decides what is wrong with an outbox.
package outboxes

import (
	"cmp"
	"slices"
	"time"

	"pogod/server/api"
)

// listOf takes outboxes that are sorted by name.
func listOf(all []api.Outbox, now time.Time) api.OutboxList {
	rank := func(o api.Outbox) int {
		if o.Trouble != "" {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(all, func(a, b api.Outbox) int { return cmp.Compare(rank(a), rank(b)) })

	l := api.OutboxList{Outboxes: all, Total: len(all), Now: now}
	for i := range all {
		if all[i].Trouble != "" {
			l.Troubled++
		}
	}
	return l
}

// explain puts the trouble into words.
func explain(o *api.Outbox) {
	switch {
	case o.Trouble == api.Unswept:
		o.Problem = "it is in use, but nobody sweeps it"
		o.Advice = `check that its database is up and that its sweeper runs. ` +
			`If nobody uses it any more, run "pogod outbox remove"`
	case o.Trouble == api.PiledUp && o.Refused > 0:
		o.Problem = "rows pile up, and some are refused"
		o.Advice = "mend the reason of the refusal, and the sweeper will push them"
	case o.Trouble == api.PiledUp:
		o.Problem = "rows pile up"
		o.Advice = "its sweeper fails or cannot keep up, so read the application's log"
	}
}
