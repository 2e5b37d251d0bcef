package https

import (
	"testing"

	"pogod/internal/pinned"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "https-record", func(r *record) []byte { return r.fields().Append(nil) },
		func(b []byte) (*record, error) {
			r := &record{}
			return r, r.fields().Decode(b)
		})
	pinned.Record(t, "https-turn", func(r *turn) []byte { return r.fields().Append(nil) },
		func(b []byte) (*turn, error) {
			r := &turn{}
			return r, r.fields().Decode(b)
		})
	pinned.Formats.Check(t, "https-key", []string{turnKey, challengeKey, domainKey("NAME", "DIRECTORY")})
}
