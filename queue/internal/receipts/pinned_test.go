package receipts

import (
	"fmt"
	"testing"

	"pogod/internal/pinned"
)

func TestPinnedOutboxes(t *testing.T) {
	t.Parallel()
	pinned.Fields(t, "outbox", (*Outbox).fields)
	pinned.Fields(t, "outbox-settings", (*outboxSettings).fields)
	pinned.Fields(t, "outbox-report", (*Report).fields)
	pinned.Fields(t, "receipt", (*Receipt).fields)
	pinned.Fields(t, "receipt-answer", answerFields)
	pinned.Fields(t, "outbox-round", (*roundRecord).fields)

	pinned.Formats.Check(t, "receipts-key", []string{
		fmt.Sprintf("receipt in its line [%x]", lineKey("x", Receipt{Place: 2})),
		fmt.Sprintf("key of a row in its round [%x]", roundKey(2, "x")),
	})
}
