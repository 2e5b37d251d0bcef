// Package outboxes says how the outboxes of applications are. The node cannot read their tables, so all that it knows
// comes from the reports of sweepers, and from pushes.
//
// A Watcher decides what is wrong with an outbox. The API, the metrics, the status and the notices only repeat that.
package outboxes

import (
	"cmp"
	"slices"
	"time"
)

// List is all outboxes at one moment.
type List struct {
	Outboxes []Outbox  `json:"outboxes"` // those with trouble first, then by name
	Total    int       `json:"total"`
	Troubled int       `json:"troubled"`
	Now      time.Time `json:"now"` // cluster time, from which the ages count
}

// Outbox is one outbox. Its rows are those of its last report.
type Outbox struct {
	Name    string `json:"name"`
	Waiting uint64 `json:"waiting"` // rows at the last sweep
	Refused uint64 `json:"refused"` // those of them whose last push was refused
	Refusal string `json:"refusal"` // why one of them was refused

	// Seconds. It goes on growing after the last sweep. It is null if no row waits, and if a stale report
	// had only rows that were being pushed.
	OldestAge *float64 `json:"oldest_age"`

	Sweeper  string   `json:"sweeper"`   // who has reported last; "": nobody has yet
	SweptAgo *float64 `json:"swept_ago"` // seconds; null: never
	Stale    bool     `json:"stale"`     // it has had no sweep for 15 seconds, so it may have other rows by now
	Receipts uint64   `json:"receipts"`

	// Empty, `piled_up` (the oldest row has waited for longer than `[notices] outbox_wait`), or `unswept` (it is in
	// use, and has had no sweep for three minutes).
	Trouble Trouble `json:"trouble"`

	Problem string `json:"problem"` // the trouble in words
	Advice  string `json:"advice"`

	// Suspect says that there is trouble or may be: it is near its limit, or the node has not watched for long enough.
	Suspect bool `json:"-"`
}

// Trouble says what is wrong with an outbox; "": nothing.
type Trouble string

// The troubles. An outbox that has both is Unswept.
const (
	PiledUp Trouble = "piled_up"
	Unswept Trouble = "unswept"
)

// First returns the list with at most so many outboxes. Its counts stay those of all.
func (l List) First(most int) List {
	l.Outboxes = append([]Outbox{}, l.Outboxes[:min(len(l.Outboxes), most)]...)
	return l
}

// listOf takes outboxes that are sorted by name.
func listOf(all []Outbox, now time.Time) List {
	rank := func(o Outbox) int {
		if o.Trouble != "" {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(all, func(a, b Outbox) int { return cmp.Compare(rank(a), rank(b)) })

	l := List{Outboxes: all, Total: len(all), Now: now}
	for i := range all {
		if all[i].Trouble != "" {
			l.Troubled++
		}
	}
	return l
}

// explain puts the trouble into words.
func (o *Outbox) explain() {
	switch {
	case o.Trouble == Unswept:
		o.Problem = "it is in use, but nobody sweeps it"
		o.Advice = `check that its database is up and that its sweeper runs. ` +
			`If nobody uses it any more, run "pogod outbox remove"`
	case o.Trouble == PiledUp && o.Refused > 0:
		o.Problem = "rows pile up, and some are refused"
		o.Advice = "mend the reason of the refusal, and the sweeper will push them"
	case o.Trouble == PiledUp:
		o.Problem = "rows pile up"
		o.Advice = "its sweeper fails or cannot keep up, so read the application's log"
	}
}
