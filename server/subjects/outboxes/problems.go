package outboxes

import (
	"fmt"
	"strings"
	"time"

	"pogod/internal/cut"
	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/subjects"
)

// trouble is one kind for both troubles, because one often turns into the other.
var trouble = &subjects.Kind{
	Name: "outbox_trouble", About: "outbox {}", Over: "an outbox has no trouble any more", IsShared: true,
	One: "the trouble with outbox {}", More: "troubles with more outboxes",
}

func problems(l api.OutboxList) (all []subjects.Problem) {
	for i := range l.Outboxes {
		if o := &l.Outboxes[i]; o.Suspect {
			all = append(all, problemOf(o, l.Now))
		}
	}
	return all
}

func problemOf(o *api.Outbox, now time.Time) subjects.Problem {
	p := subjects.Problem{Kind: trouble, Name: cut.First(terminal.Line(o.Name), maxOutboxName)}
	switch o.Trouble {
	case api.PiledUp:
		p.Since = now.Add(-ageOf(o.OldestAge))
	case api.Unswept:
		p.Since = now.Add(-ageOf(o.SweptAgo))
	default:
		p.Stage = subjects.Fading
		return p
	}

	p.Text, p.Advice = fmt.Sprintf("outbox %s: %s. %s", subjects.Quoted(p.Name), o.Problem, lastReport(o)), o.Advice
	p.Public = fmt.Sprintf(`an outbox has trouble (%s): "pogod outbox ls" says more`, o.Problem) // it names no database
	return p
}

// These limit, in bytes, what a notice takes of an outbox. With more, a ledger could outgrow its job.
const (
	maxOutboxName = 128
	maxRefusal    = 300
)

// lastReport says what the sweeper has found.
func lastReport(o *api.Outbox) string {
	if o.SweptAgo == nil {
		return "It was never swept"
	}

	rows := subjects.Counted(o.Waiting, "row")
	text := "It has " + rows
	if o.Stale {
		text = fmt.Sprintf("At its last sweep, %s ago, it had %s", subjects.Lasting(ageOf(o.SweptAgo)), rows)
	}
	if o.OldestAge != nil {
		text += ", and the oldest has waited for " + subjects.Lasting(ageOf(o.OldestAge))
	}
	if o.Refused > 0 {
		reason := strings.TrimSpace(cut.First(terminal.Line(o.Refusal), maxRefusal))
		text += fmt.Sprintf(". Refused: %d, such as %s", o.Refused, subjects.Quoted(reason))
	}
	return text
}

// ageOf returns 0 for nil.
func ageOf(seconds *float64) time.Duration {
	if seconds == nil {
		return 0
	}
	return time.Duration(*seconds * float64(time.Second))
}
