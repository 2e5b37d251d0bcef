package status

import (
	"context"

	"pogod/server/watch/outboxes"
)

// worldOutboxes shows a change only after List, as a Watcher does.
type worldOutboxes struct{ now, last outboxes.List }

func (o *worldOutboxes) Last() outboxes.List { return o.last }

func (o *worldOutboxes) List(context.Context) (outboxes.List, error) {
	o.last = o.now
	return o.last, nil
}
