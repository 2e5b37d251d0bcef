package harness

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
)

// TestCheckLimits has a small record for each violation, and for each case that looks like one. The counter rises by
// one in 10 ms, and every tenth value is a job.
func TestCheckLimits(t *testing.T) {
	t.Parallel()
	var marks []command.JobID
	for seq := uint64(0); seq <= 1000; seq += 10 {
		marks = append(marks, command.JobID{Millis: int64(10 * seq), Seq: seq})
	}
	two, each, ordered := Limits{Concurrency: 2}, Limits{GroupConcurrency: 2}, Limits{GroupConcurrency: 1}
	paced := Limits{Rate: Rate{Count: 1, Per: time.Second, Burst: 1}}
	burst := Limits{GroupRate: Rate{Count: 1, Per: time.Second, Burst: 2}}

	for _, c := range []struct {
		name   string
		limits Limits
		turns  string // job, group, lease, attempts, lost, ending, held at
		want   Kind
	}{
		{"three leases", two, "1 a 11 1 0 ack 13; 2 b 12 1 0 ack 13; 3 - 13 1 0 ack 0", TooManyLeases},
		{"one may have ended", two, "1 a 11 1 0 ack 12; 2 b 12 1 0 ack 13; 3 - 13 1 0 ack 13", ""},
		{"three of a group", each, "1 a 11 1 0 ack 13; 2 a 12 1 0 ack 13; 3 a 13 1 0 ack 13", TooManyLeases},
		{"three without one", each, "1 - 11 1 0 ack 13; 2 - 12 1 0 ack 13; 3 - 13 1 0 ack 13", ""},

		{"two in a period", paced, "1 a 11 1 0 ack 0; 2 b 99 1 0 ack 0", TooFast},
		{"perhaps a period", paced, "1 a 19 1 0 ack 0; 2 b 101 1 0 ack 0", ""},
		{"only the long row", paced, "1 a 19 1 0 ack 0; 2 a 101 1 0 ack 0; 3 a 191 1 0 ack 0", TooFast},
		{"no later mark", paced, "1 a 1001 1 0 ack 0; 2 b 1002 1 0 ack 0", ""},
		{"a burst", burst, "1 a 11 1 0 ack 0; 2 a 12 1 0 ack 0; 3 b 13 1 0 ack 0", ""},
		{"more than a burst", burst, "1 a 11 1 0 ack 0; 2 a 12 1 0 ack 0; 3 a 13 1 0 ack 0", TooFast},

		{"overtaken", ordered, "1 a 11 1 0 release 11; 2 a 12 1 0 ack 12; 1 a 13 2 0 ack 13", OutOfOrder},
		{"by another group", ordered, "1 a 11 1 0 release 11; 2 b 12 1 0 ack 12; 1 a 13 2 0 ack 13", ""},
		{"seen late", ordered, "2 a 13 1 0 ack 13; 1 a 12 2 1 ack 12; 1 a 11 1 0 ack 0", ""},

		{"spent by waiting", two, "1 a 11 2 0 ack 11", AttemptSpent},
		{"spent by postponing", two, "1 a 11 1 0 postpone 11; 1 a 12 2 0 ack 12", AttemptSpent},
		{"lost with a node", two, "1 a 11 1 0 postpone 0; 1 a 12 2 1 ack 12", ""},
		{"no history", two, "1 a 11 2 -1 ack 11", ""},
		{"released or not", two, "1 a 11 1 0 release 0; 1 a 12 2 0 ack 12", ""},
		{"a free release", two, "1 a 11 1 0 release 11; 1 a 12 1 0 ack 12", attemptsKind},
	} {
		var turns []Turn
		for s := range strings.SplitSeq(c.turns, "; ") {
			var u Turn
			if _, err := fmt.Sscan(s, &u.Job.Seq, &u.Group, &u.Lease, &u.Attempts, &u.Lost, &u.End,
				&u.HeldAt); err != nil {
				t.Fatal(err)
			}
			u.Group = strings.Trim(u.Group, "-")
			turns = append(turns, u)
		}

		found := CheckLimits("q", c.limits, turns, marks).Violations
		if (len(found) == 0) != (c.want == "") ||
			slices.ContainsFunc(found, func(v Violation) bool { return v.Kind != c.want }) {
			t.Errorf("%s: %v, want %q", c.name, found, c.want)
		}
	}
}
