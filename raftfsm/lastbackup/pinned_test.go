package lastbackup

import (
	"testing"

	"pogod/internal/pinned"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "last-backup", (*Record).Encode, func(b []byte) (*Record, error) {
		r := &Record{}
		return r, r.fields().Decode(b)
	})
}
