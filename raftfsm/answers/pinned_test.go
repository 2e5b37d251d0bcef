package answers

import (
	"testing"

	"pogod/internal/pinned"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "answer", (*record).encode, func(b []byte) (*record, error) {
		r, err := decodeRecord(b)
		return &r, err
	})
	pinned.Record(t, "answers", func(t *Table) []byte { return t.fields().Append(nil) }, func(b []byte) (*Table, error) {
		table := &Table{}
		return table, table.fields().Decode(b)
	})
}
