package statuscmd

import (
	"testing"
	"time"

	"pogod/server/api"
)

func TestSeen(t *testing.T) {
	t.Parallel()
	ms := func(n int64) *int64 { return &n }
	for _, c := range []struct {
		r    api.Read
		want string
	}{
		{api.Read{Node: "a", AppliedIndex: 7, AgeMS: ms(49)}, "as node a sees it now, to entry 7"},
		{api.Read{Node: "a", AppliedIndex: 7, AgeMS: ms(5000)}, "as node a saw it 5.0 s ago, to entry 7"},
		{
			api.Read{Node: "a", AppliedIndex: 7, AgeMS: ms(5040)},
			"\x1b[33mas node a saw it 5.0 s ago, to entry 7\x1b[0m",
		},
		{
			api.Read{Node: "a", AppliedIndex: 7, AgeMS: ms(61000)},
			"\x1b[33mas node a saw it 1m1s ago, to entry 7\x1b[0m",
		},
		{
			api.Read{Node: "a", AppliedIndex: 7},
			"\x1b[33mas node a saw it, to entry 7: it has not heard from a leader since it started\x1b[0m",
		},
		{
			api.Read{Node: "a", AppliedIndex: 7, Consistent: true},
			"consistent: includes all confirmed changes, to entry 7",
		},
	} {
		if got := stateAge(&c.r, time.Now(), true); got != c.want {
			t.Errorf("%q, not %q", got, c.want)
		}
	}
}
