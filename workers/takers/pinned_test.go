package takers

import (
	"testing"

	"pogod/internal/pinned"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "lock-taker", func(x *taker) []byte { return x.fields().Append(nil) },
		func(b []byte) (*taker, error) {
			x := &taker{}
			return x, x.fields().Decode(b)
		})
}
