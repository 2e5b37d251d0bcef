package names

import (
	"fmt"
	"testing"

	"pogod/internal/pinned"
	"pogod/queue/internal/buckets"
)

func TestPinnedKeys(t *testing.T) {
	t.Parallel()
	tally := Tally{3, 4, buckets.Pair(1, 2)}
	pinned.Formats.Check(t, "names-key", []string{
		fmt.Sprintf("name of completed job [%x]", nameKey("x")),
		fmt.Sprintf("tally of a name [%x]", tally.encode()),
		fmt.Sprintf("ranks of a name %x", tally.ranks()),
	})
}
