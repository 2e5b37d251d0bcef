package https

import (
	"testing"

	"pogod/internal/pinned"
	"pogod/server/config"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "https-record", (*record).encode,
		func(b []byte) (*record, error) {
			r := &record{}
			return r, r.decode(b)
		})
	pinned.Record(t, "https-turn", func(r *turn) []byte { return r.fields().Append(nil) },
		func(b []byte) (*turn, error) {
			r := &turn{}
			return r, r.fields().Decode(b)
		})

	account := accountName(nil, &config.HTTPS{Directory: "https://host/path", Email: "user@domain"})
	pinned.Formats.Check(t, "https-key", []string{
		turnKey, domainKey("NAME", "DIRECTORY"), rolloverKey("DIRECTORY"), account + privateSuffix,
		"challenge", account + ".json", // a vault may have these of an earlier release, and nothing needs them
	})
}
