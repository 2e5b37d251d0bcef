package scheduled

import (
	"fmt"
	"testing"

	"pogod/internal/pinned"
	"pogod/internal/tagged"
)

func TestPinned(t *testing.T) {
	t.Parallel()
	pinned.Record(t, "scheduled-task", (*task).encode, decodeTask)
	pinFields(t, "scheduled-change", (*Change).fields)
	pinFields(t, "scheduled-text", (*Text).fields)
	pinFields(t, "scheduled-outage", (*outage).fields)
	pinned.Formats.Check(t, "scheduled-key", []string{
		"id " + ID("laravel", "a"), fmt.Sprintf("text [%x]", textKey("x", Run{StartedAt: 3})),
	})
	pinned.Offered.Check(t, "scheduled-outcome", outcomeNames)
}

func pinFields[T any](t *testing.T, name string, fields func(*T) tagged.Fields) {
	pinned.Record(t, name, func(v *T) []byte { return fields(v).Append(nil) }, func(b []byte) (*T, error) {
		v := new(T)
		return v, fields(v).Decode(b)
	})
}
