package status

import (
	"context"
	"fmt"

	"pogod/server/watch/outboxes"
)

// Outboxes follows the outboxes of applications. *outboxes.Watcher implements it.
type Outboxes interface {
	List(ctx context.Context) (outboxes.List, error)
	Last() outboxes.List
}

// refreshOutboxes waits only a moment for a node that lags.
func refreshOutboxes(ctx context.Context, o Outboxes) {
	soon, cancel := context.WithTimeout(ctx, storeWithin)
	defer cancel()
	_, _ = o.List(soon) // after an error, Last has the earlier reports
}

// noteOutboxes is "" without trouble. Everybody may read a note, so it names no database and gives no refusal.
func noteOutboxes(l outboxes.List) string {
	switch l.Troubled {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf(`an outbox has trouble (%s): "pogod outbox ls" says more`, l.Outboxes[0].Problem)
	}
	return fmt.Sprintf(`%d outboxes have trouble: "pogod outbox ls" says more`, l.Troubled)
}
