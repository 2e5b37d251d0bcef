package harness

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// TestCheckSteps changes the record of a job that did well, once for each violation, and for each case that looks like
// one. An event is what happened, its id, lease, step, value, attempts and lost attempts.
func TestCheckSteps(t *testing.T) {
	t.Parallel()
	step := func(number, lease, at int) string {
		return fmt.Sprintf("ran - %[2]d %[1]d; passed - %[2]d %[1]d %[2]d; child %[3]d-%[1]d 0 %[1]d %[2]d; ",
			number, lease, at)
	}
	const (
		woke   = "began 1-1 20 0 0 1; passed - 20 1 10; "
		signal = "sent - 0 0 7; accepted - 0 0 7; "
		got    = "waited - 30 0 7; "
		none   = "waited - 30 0 0; "
	)
	good := "pushed 1-1; began 1-1 10 0 0 1; " + step(1, 10, 100) + step(2, 10, 200) + woke + step(3, 20, 900) +
		signal + "began 1-1 30 0 0 1; " + got + step(4, 30, 1900) + step(5, 30, 2000) + "done - 30"

	for name, c := range map[string]struct {
		changes []string // old and new, in turn
		want    Kind
	}{
		"all is well":        {nil, ""},
		"ran again":          {[]string{woke, woke + "ran - 20 2; "}, StepRanAgain},
		"cut off before":     {[]string{"pushed 1-1; ", "pushed 1-1; began 1-1 5 0 0 1; ran - 5 1; "}, ""},
		"stale, and refused": {[]string{woke, woke + "ran - 10 3; "}, ""},
		"stale, and kept":    {[]string{step(3, 20, 900), step(3, 10, 900)}, StepStale},
		"answered late":      {[]string{"passed - 10 2 10; ", "", woke, woke + "passed - 10 2 10; "}, ""},
		"another result":     {[]string{"passed - 20 1 10", "passed - 20 1 11"}, StepChanged},
		"a result of nobody": {[]string{"ran - 10 1; ", ""}, StepChanged},

		"two children":         {[]string{woke, woke + "child 300-9 0 1 10; "}, ChildTwice},
		"a child came again":   {[]string{woke, woke + "child 100-1 0 1 10; "}, ""},
		"no child":             {[]string{"child 100-1 0 1 10; ", ""}, ChildLost},
		"child of another run": {[]string{"child 100-1 0 1 10", "child 100-1 0 1 5"}, ChildOrphan},
		"child of no step":     {[]string{"passed - 30 5 30; ", ""}, ChildOrphan},

		"signal lost":          {[]string{got, none}, SignalLost},
		"duplicate of nothing": {[]string{got, none, "accepted", "duplicate"}, SignalLost},
		"two were accepted":    {[]string{signal, signal + "sent - 0 0 8; accepted - 0 0 8; "}, SignalLost},
		"one was a duplicate":  {[]string{signal, signal + "sent - 0 0 8; duplicate - 0 0 8; "}, ""},
		"unknown, and came":    {[]string{"accepted - 0 0 7; ", ""}, ""},
		"unknown, and did not": {[]string{"accepted - 0 0 7; ", "", got, none}, ""},
		"refused, and came":    {[]string{"accepted", "refused"}, SignalGot},
		"late, and came":       {[]string{"accepted", "late"}, SignalGot},
		"late":                 {[]string{"accepted", "late", got, none}, ""},
		"never sent":           {[]string{signal, ""}, SignalGot},
		"the wait changes":     {[]string{got, got + none}, StepChanged},

		"a short sleep":    {[]string{"900-3", "899-3"}, WokeEarly},
		"a short wait":     {[]string{signal, "", got, none, "1900-4", "1899-4"}, WokeEarly},
		"a quick signal":   {[]string{"1900-4", "901-4"}, ""},
		"spent by a sleep": {[]string{"20 0 0 1", "20 0 0 2"}, AttemptSpent},
		"lost with a node": {[]string{"20 0 0 1", "20 0 0 2 1"}, ""},
		"no history":       {[]string{"20 0 0 1", "20 0 0 2 -1"}, ""},
		"thrown":           {[]string{"began 1-1 20 0 0 1", "threw 1-1; began 1-1 20 0 0 2"}, ""},
		"no end":           {[]string{"; done - 30", ""}, NeverEnded},
	} {
		text := strings.NewReplacer(c.changes...).Replace(good)
		if (text == good) != (c.changes == nil) {
			t.Errorf("%s: nothing was changed", name)
		}

		var record []StepEvent
		for line := range strings.SplitSeq(text, "; ") {
			var e StepEvent
			_, err := fmt.Sscan(line+" 0 0 0 0 0", &e.What, &e.ID, &e.Lease, &e.Step, &e.Value, &e.Attempts, &e.Lost)
			if err != nil {
				t.Fatal(line, err)
			}
			record = append(record, e)
		}

		f := CheckSteps(record)
		found := slices.Concat(f.Violations, f.Missing)
		if (len(found) == 0) != (c.want == "") ||
			slices.ContainsFunc(found, func(v Violation) bool { return v.Kind != c.want }) {
			t.Errorf("%s: %v, want %q", name, found, c.want)
		}
	}
}
