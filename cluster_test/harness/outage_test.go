package harness

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// TestSilences says whose sessions may end in which faults.
func TestSilences(t *testing.T) {
	t.Parallel()
	const second = int64(time.Second / time.Microsecond)
	for _, c := range []struct {
		name   string
		record string // seconds
		want   string
	}{
		{"none", "", "[[] [] []]"},
		{"killed", "fault 1 1 kill 0\nheal 9 1", "[[{1 9}] [] []]"},
		{"paused", "fault 1 1 pause 0\nheal 9 1", "[[{1 9}] [] []]"},
		{"alone", "fault 1 1 alone 0>1,1>0,0>2,2>0\nheal 9 1", "[[{1 9}] [] []]"},
		{"bridge", "fault 1 1 bridge 0>2,2>0\nheal 9 1", "[[{1 9}] [] [{1 9}]]"},
		{"one way", "fault 1 1 oneway 1>2\nheal 9 1", "[[] [{1 9}] [{1 9}]]"},
		{
			"no quorum, two killed", "fault 1 1 kill 0\nfault 3 2 kill 1\nheal 5 1\nheal 9 2",
			"[[{1 5}] [{3 9}] [{3 5}]]",
		},
		{
			"no quorum, one killed and one paused", "fault 1 1 kill 0\nfault 3 2 pause 1\nheal 5 1\nheal 9 2",
			"[[{1 5}] [{3 9}] [{3 5}]]",
		},
		{
			"no quorum, a pause in a partition",
			"fault 1 1 alone 0>1,1>0,0>2,2>0\nfault 3 2 pause 1\nheal 5 2\nheal 9 1", "[[{1 9}] [{3 5}] [{3 5}]]",
		},
		{
			"soon again", "fault 1 1 pause 0\nheal 3 1\nfault 4 2 pause 0\nheal 6 2\nfault 9 3 pause 0\nheal 10 3",
			"[[{1 6} {9 10}] [] []]",
		},
		{"never over", "fault 1 1 pause 0", "[[{1 20}] [] []]"},
		{"a worker node, beside a dead voter", "fault 1 1 kill 0\nheal 9 1", "[[{1 9}] [] [] []]"},
		{"… is no company", "fault 1 1 alone 0>1,1>0,0>2,2>0\nheal 9 1", "[[{1 9}] [] [] []]"},
		{"… excuses no voter", "fault 1 1 bridge 0>3,3>0\nheal 9 1", "[[] [] [] [{1 9}]]"},
		{
			"… makes no quorum", "fault 1 1 kill 0\nfault 3 2 kill 1\nheal 5 1\nheal 9 2",
			"[[{1 5}] [{3 9}] [{3 5}] [{3 5}]]",
		},
	} {
		var faults []Event
		if err := readRecord(strings.NewReader(c.record),
			func(e Event) error { faults = append(faults, e); return nil }); err != nil {
			t.Fatal(err)
		}
		for i := range faults {
			faults[i].At *= second
		}
		nodes := strings.Count(c.want, "[") - 1
		got := silences(faults, nodes, nodes-3, 20*second)
		for _, spans := range got {
			for i := range spans {
				spans[i].from /= second
				spans[i].to /= second
			}
		}
		if s := fmt.Sprint(got); s != c.want {
			t.Errorf("%s: %s, want %s", c.name, s, c.want)
		}
	}
}
