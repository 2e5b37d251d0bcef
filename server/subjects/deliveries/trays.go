package deliveries

import (
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

// trays serves the supervisors with work_ahead.
type trays struct {
	polls  Polls
	leases Leases
}

func (h trays) handlers() []call.Handler {
	payloads := func(r *api.Refilled) []*string {
		return queuejson.Payloads(r.Deliveries, func(d *api.Delivery) *string { return &d.Payload })
	}
	return []call.Handler{call.WithPayloads(api.RefillTray, h.refill, payloads)}
}

func (h trays) refill(c *call.Call) (api.Refilled, error) {
	asked, err := call.Object[api.Refill](c)
	if err != nil {
		return api.Refilled{}, err
	}

	refill := client.Refill{Acks: asked.Acks, Unstarted: asked.Unstarted}
	if next := asked.Next; next != nil && h.leases.Offerable(next.Queues) &&
		h.polls.Admit(pollOf(c, next.Worker, next.Release, next.Queues)) {
		refill.Next, refill.Count = nextOf(h.polls, next), min(asked.Count, api.MaxRefill)
	}
	accepted, err := h.leases.Refill(c.Ctx, refill)

	answer := api.Refilled{Deliveries: make([]api.Delivery, len(accepted))}
	for i := range accepted {
		answer.Deliveries[i] = delivered(&accepted[i], string(accepted[i].Payload)) // none is shelved
	}
	return answer, call.Refused("the tray", err)
}
