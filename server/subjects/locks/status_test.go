package locks

import (
	"slices"
	"strings"
	"testing"

	"pogod/internal/lists"
	"pogod/kv"
	"pogod/server/api"
	"pogod/server/subjects"
)

func TestAStoreThatIsNearlyFull(t *testing.T) {
	t.Parallel()
	s := &subject{}
	if got := s.problems(); len(got) > 0 {
		t.Error("before the first refresh:", got)
	}

	edge := kv.Size{Keys: kv.Capacity.Keys * 9 / 10, Bytes: kv.Capacity.Bytes * 9 / 10}
	for _, c := range []struct {
		stats kv.Stats
		want  []string
	}{
		{kv.Stats{Locks: edge, Values: edge}, nil},
		{kv.Stats{Locks: kv.Size{Keys: edge.Keys + 1}}, []string{"the locks take over 90% of their room (1800001 of"}},
		{kv.Stats{Values: kv.Size{Keys: 3, Bytes: edge.Bytes + 1}}, []string{"(3 of 2000000 keys, 230 of 256 MiB)"}},
	} {
		s.last.Set(new(api.KVStatusOf(c.stats)))
		got := lists.Map(s.problems(), func(p subjects.Problem) string { return p.Text })
		if !slices.EqualFunc(got, c.want, strings.Contains) {
			t.Errorf("%+v: %q", c.stats, got)
		}
	}
}
