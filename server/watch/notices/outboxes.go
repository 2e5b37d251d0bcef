package notices

import (
	"fmt"
	"strings"
	"time"

	"pogod/internal/cut"
	"pogod/internal/terminal"
	"pogod/server/watch/outboxes"
)

// These limit, in bytes, what a notice takes of an outbox. With more, a ledger could outgrow its job.
const (
	maxOutboxName = 128
	maxRefusal    = 300
)

// troubled finds the trouble of an outbox. Both troubles are one incident, because one often turns into the other.
func troubled(o *outboxes.Outbox, now time.Time) finding {
	if !o.Suspect {
		return finding{}
	}

	name := cut.First(terminal.Line(o.Name), maxOutboxName)
	f := finding{topic: topic{OutboxTrouble, name}, since: now, begins: o.Trouble != "", lasts: true}
	switch o.Trouble {
	case outboxes.PiledUp:
		f.since = now.Add(-ageOf(o.OldestAge))
	case outboxes.Unswept:
		f.since = now.Add(-ageOf(o.SweptAgo))
	default:
		return f
	}

	f.text = func() string {
		return fmt.Sprintf("Outbox %s: %s. %s %s", quoted(name), o.Problem, lastReport(o), sentence(o.Advice))
	}
	return f
}

// lastReport says in sentences what the sweeper has found.
func lastReport(o *outboxes.Outbox) string {
	if o.SweptAgo == nil {
		return "It was never swept."
	}

	rows := counted(o.Waiting, "row")
	text := "It has " + rows
	if o.Stale {
		text = fmt.Sprintf("At its last sweep, %s ago, it had %s", lasting(ageOf(o.SweptAgo)), rows)
	}
	if o.OldestAge != nil {
		text += ", and the oldest has waited for " + lasting(ageOf(o.OldestAge))
	}
	if o.Refused > 0 {
		reason := strings.TrimSpace(cut.First(terminal.Line(o.Refusal), maxRefusal))
		text += fmt.Sprintf(". Refused: %d, such as %s", o.Refused, quoted(reason))
	}
	return text + "."
}

// ageOf returns 0 for nil.
func ageOf(seconds *float64) time.Duration {
	if seconds == nil {
		return 0
	}
	return time.Duration(*seconds * float64(time.Second))
}
