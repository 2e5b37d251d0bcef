package queue

import (
	"context"
	"fmt"
)

// Reservable checks that jobs may be reserved from these queues: each exists, or a push would
// create it. It waits for this node's own writes, so a job that the caller has pushed is ready
// here. It fails with ErrUnknownQueue and the queue's name, or when the node does not catch up.
func (c *Client) Reservable(ctx context.Context, queues []string) error {
	if err := c.ownWrites(ctx); err != nil {
		return err
	}
	table := c.reader.Queues()
	for _, name := range queues {
		if _, known := table.Number(name); known && !holdsRuns(name) {
			continue
		}
		if _, open := table.Declared(name); !open {
			return fmt.Errorf("%.130q: %w", name, Unknown(name))
		}
	}
	return nil
}
