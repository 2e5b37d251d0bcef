package queue

import "pogod/internal/command"

// Whether a queue with some gauges has room for more.

// takes answers Accepted if the queue's limits allow new jobs with these payloads, and otherwise TooLarge or Full.
func (d *Definition) takes(g *Gauges, payloads [][]byte) command.Code {
	size := 0
	for _, p := range payloads {
		if d.isTooLarge(p) {
			return command.TooLarge
		}
		size += len(p)
	}

	if d.full(g, len(payloads), size) {
		return command.Full
	}
	return command.Accepted
}

// takesAdded is takes for a payload that replaces another, and has so many more bytes.
func (d *Definition) takesAdded(g *Gauges, payload []byte, added int) command.Code {
	switch {
	case d.isTooLarge(payload):
		return command.TooLarge
	case added > 0 && d.lacksBytes(g, added):
		return command.Full
	}
	return command.Accepted
}

func (d *Definition) isTooLarge(payload []byte) bool {
	return d.MaxPayloadBytes > 0 && uint64(len(payload)) > d.MaxPayloadBytes
}

func (d *Definition) lacksBytes(g *Gauges, size int) bool {
	return d.MaxBytes > 0 && g.Bytes+uint64(size) > d.MaxBytes
}

// fullOfKeys reports whether the queue may keep no further idempotency key.
func (d *Definition) fullOfKeys(g *Gauges) bool {
	most := d.MaxIdempotencyKeys
	return most > 0 && g.IdempotencyKeys >= most
}

// full reports whether adding jobs, with size bytes in total, would exceed the queue's limits.
func (d *Definition) full(g *Gauges, jobs, size int) bool {
	return (d.MaxMessages > 0 && g.Ready+g.Delayed+g.Reserved+uint64(jobs) > d.MaxMessages) || d.lacksBytes(g, size)
}
