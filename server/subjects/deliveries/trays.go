package deliveries

import (
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

// refill serves the supervisors with work_ahead.
func (s *subject) refill(c *call.Call) (api.Refilled, error) {
	asked, err := call.Object[api.Refill](c)
	if err != nil {
		return api.Refilled{}, err
	}

	refill := client.Refill{Acks: asked.Acks, Unstarted: asked.Unstarted}
	if next := asked.Next; next != nil && s.Leases.Offerable(next.Queues) &&
		s.Polls.Admit(pollOf(c, next.Worker, next.Release, next.Queues)) {
		refill.Next, refill.Count = s.nextOf(next), min(asked.Count, api.MaxRefill)
	}
	accepted, err := s.Leases.Refill(c.Ctx, refill)

	answer := api.Refilled{Deliveries: make([]api.Delivery, len(accepted))}
	for i := range accepted {
		answer.Deliveries[i] = delivered(&accepted[i], string(accepted[i].Payload)) // none is shelved
	}
	return answer, call.Refused("the tray", err)
}

func payloadsOfRefill(r *api.Refilled) []*string {
	return queuejson.Payloads(r.Deliveries, func(d *api.Delivery) *string { return &d.Payload })
}
