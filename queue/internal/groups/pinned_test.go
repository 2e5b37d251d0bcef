package groups

import (
	"testing"

	"pogod/internal/pinned"
	"pogod/queue/internal/buckets"
)

func TestPinnedGroup(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "group", (*Group).encode, func(b []byte) (*Group, error) {
		return decodeGroup(buckets.Number(1), b)
	})
}
