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
		fmt.Sprintf("expiry [%x]", indexKey((&record{expires: 1001}).second(), "x")),
		fmt.Sprintf("tied [%x]", indexKey((&record{session: 3}).tie(), "x")),
	})
}
