package queue

import "pogod/internal/command"

// Whether a queue with some gauges has room for more.

// takes answers Accepted if the queue's limits allow new jobs with these payloads, and otherwise TooLarge or Full.
func (d *Definition) takes(g *Gauges, payloads [][]byte) command.Code {
	size := 0
	for _, p := range payloads {
		if most := d.MaxPayloadBytes; most > 0 && uint64(len(p)) > most {
			return command.TooLarge
		}
		size += len(p)
	}

	if d.full(g, len(payloads), size) {
		return command.Full
	}
	return command.Accepted
}

// fullOfKeys reports whether the queue may keep no further idempotency key.
func (d *Definition) fullOfKeys(g *Gauges) bool {
	most := d.MaxIdempotencyKeys
	return most > 0 && g.IdempotencyKeys >= most
}

// full reports whether adding jobs, with size bytes in total, would exceed the queue's limits.
func (d *Definition) full(g *Gauges, jobs, size int) bool {
	return (d.MaxMessages > 0 && g.Ready+g.Delayed+g.Reserved+uint64(jobs) > d.MaxMessages) ||
		(d.MaxBytes > 0 && g.Bytes+uint64(size) > d.MaxBytes)
}
