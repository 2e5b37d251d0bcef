package api

import "pogod/queue/queuejson"

// RefillTray is the one call that a supervisor with work_ahead makes for the jobs of a process.
var RefillTray = post[Refill, Refilled](v1+"/refills", Operators|App, ofWorker(Route{
	ID: "refillTray", Summary: "Ack jobs, give jobs back and accept further ones, in one commit",
	Description: "`pogod work` sends this for a process with `work_ahead`. Deliveries that are not held are " +
		"skipped, so a repeat is harmless. It does not get the same jobs again: those of a lost answer are in the " +
		"answer to a beat, and must be given back. No jobs come from a queue with a concurrency or a rate, and " +
		"none that has a group, is over 64 KiB or runs at most once.",
	Example: `{"next":{"worker":"pod-1/work-9f3a1c2b-60s/7","queues":["high","low"]},"count":16}`,
	MaxBody: 256 << 10, MaxItems: 5*2*MaxRefill + maxPollQueues, Problems: []int{400, 504},
}))

// MaxRefill is how many jobs a Refill may ack, give back or accept.
const MaxRefill = 256

// Refill is the body of RefillTray.
type Refill struct {
	Acks      DeliveryNames `json:"acks,omitempty"`      // of jobs that are done
	Unstarted DeliveryNames `json:"unstarted,omitempty"` // of jobs that return as if nobody had taken them
	Next      *Next         `json:"next,omitempty"`      // who takes further jobs, and from which queues
	Count     uint64        `json:"count,omitempty"`     // how many at most; it gets no more than 256
}

// Refilled is the answer of RefillTray.
type Refilled struct {
	Deliveries []Delivery `json:"deliveries"` // in the order in which they are to run
}

// DeliveryNames names deliveries.
type DeliveryNames []queuejson.DeliveryName

// Check implements Limited.
func (v DeliveryNames) Check() (form string, ok bool) {
	return "a list of up to 256 objects with queue and id", len(v) <= MaxRefill
}

// Bounds implements Bounded.
func (DeliveryNames) Bounds() map[string]any { return map[string]any{"maxItems": MaxRefill} }
