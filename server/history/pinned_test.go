package history

import (
	"encoding/hex"
	"testing"

	"pogod/internal/pinned"
)

func pinRecord[T any, P record[T]](t *testing.T, name string) {
	t.Helper()
	encode := func(v *T) []byte { return P(v).fields().Append(nil) }
	pinned.Record(t, name, encode, func(b []byte) (*T, error) {
		v := new(T)
		return v, P(v).fields().Decode(b)
	})
}

func TestPinned(t *testing.T) {
	t.Parallel()
	pinRecord[head](t, "history-head")
	pinRecord[series](t, "history-series")
	pinRecord[Mark](t, "history-mark")
	pinRecord[moment](t, "history-moment")
	pinRecord[step](t, "history-step")
	pinRecord[storedHost](t, "history-host")
	pinRecord[pagesHead](t, "history-pages-head")
	pinRecord[storedPageStep](t, "history-pages-step")

	// Figures have no tags, so a sample stands for their order and their buckets.
	f := figures{pushed: 1, done: 2, failed: 3, released: 4, waiting: 5}
	f.wait.add(7)
	f.run.add(100)
	f.run.add(1000)
	pinned.Formats.Check(t, "history-figures", []string{hex.EncodeToString(f.pack(nil))})
	f.postponed = 6
	pinned.Formats.Check(t, "history-figures-postponed", []string{hex.EncodeToString(f.pack(nil))})
}
