package pauses

import (
	"testing"

	"pogod/internal/pinned"
)

func TestPinnedPauses(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "name-pauses", (*Set).Encode, func(b []byte) (*Set, error) {
		s := &Set{}
		return s, s.Decode(b)
	})
}
