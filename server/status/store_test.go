package status

import (
	"strings"
	"testing"

	"pogod/kv"
	"pogod/server/api"
)

func TestStoreNotes(t *testing.T) {
	t.Parallel()
	s := &Store{}
	if locks, values := s.notes(); locks+values != "" {
		t.Error("before the first refresh:", locks, values)
	}

	edge := kv.Size{Keys: kv.Capacity.Keys * 9 / 10, Bytes: kv.Capacity.Bytes * 9 / 10}
	for _, c := range []struct {
		stats         kv.Stats
		locks, values string // a part of each note
	}{
		{kv.Stats{Locks: edge, Values: edge}, "", ""},
		{kv.Stats{Locks: kv.Size{Keys: edge.Keys + 1}}, "the locks take over 90% of their room (1800001 of", ""},
		{kv.Stats{Values: kv.Size{Keys: 3, Bytes: edge.Bytes + 1}}, "", "(3 of 2000000 keys, 230 of 256 MiB)"},
	} {
		s.last.Store(new(api.KVStatusOf(c.stats)))
		locks, values := s.notes()
		for _, note := range [][2]string{{locks, c.locks}, {values, c.values}} {
			if !strings.Contains(note[0], note[1]) || (note[0] == "") != (note[1] == "") {
				t.Errorf("%+v: %q", c.stats, note[0])
			}
		}
	}
}
