package laravel

import (
	"fmt"
	"testing"

	"pogod/internal/command"
	"pogod/internal/pinned"
)

func TestPinnedEntries(t *testing.T) {
	t.Parallel()
	j := Job{ID: command.JobID{Millis: 1, Seq: 2}, Place: 3, FailedAt: 4, IsChild: true, UUID: UUID{15: 6}, segment: 5}
	pinned.Formats.Check(t, "laravel-key", []string{
		fmt.Sprintf("failed job [%x]", j.encode()),
		fmt.Sprintf("UUID [%x]", j.uuidKey()),
	})
}
