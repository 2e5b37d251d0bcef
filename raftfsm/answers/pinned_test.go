package answers

import (
	"fmt"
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

	ends := block{0: {1}, placesPerBlock - 1: {2}}
	pinned.Formats.Check(t, "field answer-block", []string{fmt.Sprintf("first and last [%x]", ends.encode())})
}
