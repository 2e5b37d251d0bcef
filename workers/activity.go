package workers

import (
	"strings"

	"pogod/queue"
)

// Activity is what one runner does now.
type Activity struct {
	Worker   string
	PID      int             // 0: the node does the work itself, or the program has not started yet
	Waiting  bool            // for a job
	Delivery *queue.Delivery // of its attempt, without the payload; nil: it runs none
}

// Activities returns what all runners do, in no order. A process that holds several deliveries has one for each.
func (rs *Runners) Activities() []Activity {
	rs.mu.Lock()
	defer rs.mu.Unlock()

	all := make([]Activity, 0, len(rs.runners))
	add := func(r *runner) {
		one := Activity{Worker: r.worker, PID: int(r.programPID.Load()), Waiting: r.waiting}
		if r.conn != nil {
			one.PID = r.conn.Peer.PID
		}
		if r.running != nil {
			one.Delivery = new(r.running.delivery)
			one.Delivery.Payload = nil
		}
		all = append(all, one)
	}

	for _, a := range rs.attempts {
		add(a.runner)
	}
	for _, r := range rs.runners {
		if r.running == nil {
			add(r)
		}
	}
	for _, res := range rs.reservers {
		if res.waiting != nil {
			add(res.waiting)
		}
	}
	return all
}

// ReservedFrom returns the queues of a worker that stands for calls of pogo_queue_reserve, and nil for any other.
func ReservedFrom(worker string) []string {
	if queues, ok := strings.CutPrefix(worker, reservePrefix); ok {
		return strings.Split(queues, "/")
	}
	return nil
}
