package handles

import (
	"fmt"
	"testing"

	"pogod/internal/pinned"
	"pogod/internal/tagged"
)

func TestPinnedKey(t *testing.T) {
	t.Parallel()
	const failed = 3
	key := keyOf(1, append(tagged.Item(nil, "handle:x"), failed))
	pinned.Formats.Check(t, "handles-key", []string{fmt.Sprintf("handle [%x]", key)})
}
