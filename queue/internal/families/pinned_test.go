package families

import (
	"fmt"
	"testing"

	"pogod/internal/pinned"
)

func TestPinnedFamilies(t *testing.T) {
	t.Parallel()
	pinned.Fields(t, "family", (*Family).fields)
	pinned.Fields(t, "child", (*Child).fields)
	key := ChildID{ID{1, 2}, 3}.key()
	pinned.Formats.Check(t, "families-key", []string{fmt.Sprintf("child in its family [%x]", key)})
}
