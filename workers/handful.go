package workers

import (
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// handful is the deliveries that answer one call of pogo_queue_reserve_many. One round of reconcile fills it.
type handful struct {
	attempts []*attempt // never empty
	most     int
	bytes    int // of their messages, at most
}

// messageOverhead bounds what a message has beside its payload, in bytes.
const messageOverhead = 2 << 10

func messageSize(d *queue.Delivery) int {
	const worst = 6 // bytes of JSON for one
	if len(d.Payload) <= messageOverhead {
		return messageOverhead + worst*len(d.Payload)
	}
	return messageOverhead + queuejson.QuotedSize(d.Payload)
}

// addToLocked begins an attempt of d for the caller of h, if that wants more and its answer has room. mu is held.
func (rs *Runners) addToLocked(h *handful, d *queue.Delivery) bool {
	if h == nil || len(h.attempts) >= h.most {
		return false
	}
	first, size := h.attempts[0].runner, messageSize(d)
	if h.bytes+size >= link.MaxFrame {
		return false
	}

	h.bytes += size
	h.attempts = append(h.attempts, rs.begin(&runner{conn: first.conn, worker: first.worker, reserver: first.reserver}, *d))
	return true
}

// deliverAll answers a call with the list of its messages.
func (rs *Runners) deliverAll(h *handful) {
	messages := make([]message, len(h.attempts))
	for i, a := range h.attempts {
		messages[i] = a.message()
	}

	body, err := appendJSON(nil, messages)
	if err != nil { // only a job that is alone can be too large
		rs.undeliverable(h.attempts[0], err)
		return
	}
	rs.answer(body, h.attempts...)
}
