package node

import (
	"context"

	"pogod/queue"
)

// Queues implements admin.Queues.
func (s source) Queues(ctx context.Context) ([]queue.Status, error) {
	all, err := s.n.queue.Stats(ctx, "")
	if err != nil {
		return nil, err
	}
	return s.n.queueStatuses(all), nil
}

func (n *node) queueStatuses(all []queue.Stats) []queue.Status {
	ready := n.ready() == nil
	list := make([]queue.Status, 0, len(all))
	for i := range all {
		list = append(list, all[i].Status(ready))
	}
	return list
}

// Queue implements admin.Queues.
func (s source) Queue(ctx context.Context, name string) (queue.Status, error) {
	all, err := s.n.queue.Stats(ctx, name)
	if err != nil {
		return queue.Status{}, err
	}
	st := all[0]
	if g := st.Gauges; !st.Declared && g.Ready+g.Delayed+g.Reserved+g.Failed == 0 {
		return queue.Status{}, queue.ErrUnknownQueue
	}
	return st.Status(s.n.ready() == nil), nil
}

// served is what the admin endpoint is given: the node, and its queues as they are.
type served struct {
	source
	*queue.Client
}
