package kv

import (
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
}
