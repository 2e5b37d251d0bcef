package harness

import (
	"fmt"
	"strings"
	"testing"

	"pogod/internal/command"
)

// TestCheckAside has a small record for each violation and sign, and for each case that looks like one. The name p is
// paused from 10 to 20, and version 3 is the last that was pushed to job 2.
func TestCheckAside(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name  string
		turns string // job, name, key, version, lease, attempts, held at
		want  Kind
		sign  string
	}{
		{"first lease of a pause", "1 p - 0 11 1 0", PausedRan, ""},
		{"last lease of a pause", "1 p - 0 20 1 0", PausedRan, ""},
		{"perhaps before the pause", "1 p - 0 9 1 15", "", ""},
		{"perhaps after the resume", "1 p - 0 21 1 0", "", signResumed},
		{"pushed after the resume", "21 p - 0 22 1 0", "", ""},
		{"another name", "1 o - 0 15 1 0", "", signWentOn},
		{"a pause costs an attempt", "1 o - 0 21 2 0", AttemptSpent, ""},

		{"the last payload", "2 o k 3 31 1 0", "", ""},
		{"its answer is under way", "2 o k 4 31 1 0", "", ""},
		{"a replaced payload", "2 o k 2 31 1 0", PayloadLost, ""},
		{"the older job last", "1 o k 1 32 1 0; 2 o k 3 31 1 0", OlderPayload, ""},
		{"two leases", "1 o k 1 31 1 32; 2 o k 3 32 1 0", UniqueTwice, ""},
		{"two keys", "1 o j 9 31 1 32; 2 o k 3 32 1 0", "", ""},
		{"pushed during a run", "1 o k 1 31 1 32; 32 o k 2 33 1 0", "", signSucceeded},
		{"perhaps pushed after it", "1 o k 1 31 1 31; 32 o k 2 33 1 0", "", ""},
	} {
		r := AsideRecord{Pauses: map[string]NamePause{"p": {10, 20}}, Last: map[command.JobID]int{{Seq: 2}: 3}}
		for line := range strings.SplitSeq(c.turns, ";") {
			turn, job := Turn{End: EndAck}, AsideJob{}
			_, err := fmt.Sscan(line,
				&turn.Job.Seq, &job.Name, &job.Key, &job.Version, &turn.Lease, &turn.Attempts, &turn.HeldAt)
			if err != nil {
				t.Fatal(err)
			}
			turn.Payload = fmt.Sprintf(`{"Name":%q,"Key":%q,"Version":%d}`,
				job.Name, strings.Trim(job.Key, "-"), job.Version)
			r.Turns = append(r.Turns, turn)
		}

		f := CheckAside(r)
		var got Kind
		for _, v := range f.Violations {
			got += v.Kind
		}
		if got != c.want {
			t.Errorf("%s: found %v, want %q", c.name, f.Violations, c.want)
		}
		for sign, count := range f.Signs {
			if (count > 0) != (sign == c.sign) {
				t.Errorf("%s: %s: %d", c.name, sign, count)
			}
		}
	}
}
