package kv

import (
	"fmt"
	"testing"

	"pogod/internal/pinned"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "kv-record", func(r *record) []byte { return r.fields().Append(nil) },
		func(b []byte) (*record, error) { return decodeRecord(nil, b) })
	pinned.Record(t, "kv-state", func(s *State) []byte { return s.fields().Append(nil) },
		func(b []byte) (*State, error) {
			s := &State{}
			return s, s.fields().Decode(b)
		})
	pinned.Formats.Check(t, "kv-key", []string{
		fmt.Sprintf("record [%x]", place{"x", (&record{expires: 1001}).second(), 3}.stored()),
		fmt.Sprintf("endless record [%x]", place{"x", (&record{}).second(), 3}.stored()),
		fmt.Sprintf("tied [%x]", tiedKey((&record{session: 3}).tie(), "x")),
	})
}
