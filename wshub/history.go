package wshub

import (
	"bytes"
	"cmp"
	"slices"
	"sort"
	"strconv"
	"time"
)

// The last events of a channel, for clients and nodes that were away. The caller of each method here holds
// the channel's lock.

// history holds the last events, also those of former epochs.
type history struct {
	events []pastEvent // by serial
	size   int
	floor  uint64 // it has all events of the channel's epoch after this serial
}

type pastEvent struct {
	frame  []byte // with its serial
	serial uint64
	except uint64
	at     int64 // the hub's time
}

// size includes the event's slot in a slice that may be half empty.
func (e *pastEvent) size() int { return cap(e.frame) + 96 }

// latest is the highest serial that this node knows. After a partition it can be beyond the home's.
func (c *channel) latest() uint64 { return max(c.serial, c.delivered, c.history.floor) }

func (c *channel) nextSerial() uint64 { return max(c.app.hub.serials.now(), c.latest()+1) }

// numbered reports whether events get serials, and are kept.
func (c *channel) numbered() bool { return c.recoverable || c.app.hub.clustered() }

// deliver gives the channel's next event to the subscribers on this node, and moves the channel to the position to.
func (c *channel) deliver(e publication, to position) {
	h := c.app.hub
	switch e.origin {
	case fromHub:
		c.tellGap(to.epoch)
		return
	case fromApp:
		h.cache.set(c, e.frame, h.time.Load())
	case fromClient:
	}

	if !c.numbered() {
		c.toShards(e.frame, exception{socket: e.except})
		return
	}
	c.serial = to.serial
	c.add(pastEvent{withSerial(e.frame, to.serial), to.serial, e.except, h.time.Load()})
	c.trimHistory()
}

// toSubscribers gives an event to the subscribers that have had neither this event nor a later one.
func (c *channel) toSubscribers(e pastEvent) {
	if e.serial <= c.delivered {
		return
	}
	c.delivered = e.serial

	but := exception{socket: e.except}
	if e.except != 0 || e.serial <= c.furthest {
		but.serial = e.serial
	}
	c.toShards(e.frame, but)
}

// tellGap tells the subscribers that they may have missed events, and in which epoch the channel goes on.
func (c *channel) tellGap(epoch uint64) {
	h := c.app.hub
	known := c.epoch != 0
	c.epoch = epoch

	if known && !c.internal() {
		h.cache.set(c, nil, 0)
		h.gaps.Add(1)
		c.toShards(withFields(c.missed().frame, c.epochField()), exception{})
	}
}

// merge adds the events of a snapshot that the history lacks.
func (c *channel) merge(events []packet) {
	now, had := c.app.hub.time.Load(), c.history.events
	bySerial := func(a, b pastEvent) int { return cmp.Compare(a.serial, b.serial) }

	for _, k := range events {
		e := pastEvent{serial: k.serial, except: k.except, at: now - int64(k.age)}
		if _, known := slices.BinarySearchFunc(had, e, bySerial); !known {
			e.frame = bytes.Clone(k.body)
			c.add(e)
		}
	}

	slices.SortFunc(c.history.events, bySerial)
	c.trimHistory()
}

// add puts an event into the history, and gives it to the subscribers.
func (c *channel) add(e pastEvent) {
	h := c.app.hub
	if len(c.history.events) == 0 {
		h.histories.Add(1)
	}
	c.history.events = append(c.history.events, e)
	c.history.size += e.size()
	h.historyBytes.Add(int64(e.size()))

	c.toSubscribers(e)
}

func (c *channel) trimHistory() {
	for len(c.history.events) > 0 && c.historyTooLong() {
		c.forgetOldest()
	}
}

func (c *channel) historyTooLong() bool {
	h, own := c.app.hub, &c.history
	age := time.Duration(h.time.Load() - own.events[0].at)
	if age > h.cfg.History || len(own.events) > h.cfg.MaxHistoryEvents || own.size > h.cfg.MaxHistoryBytes {
		return true
	}

	// When all histories together are near their budget, only those larger than the average are trimmed.
	all, budget := h.historyBytes.Load(), h.cfg.MaxPendingBytes
	return all > budget || all > budget/4*3 && int64(own.size)*h.histories.Load() > all
}

func (c *channel) forgetHistory() {
	for len(c.history.events) > 0 {
		c.forgetOldest()
	}
	c.history.floor, c.delivered, c.furthest = 0, 0, 0
}

func (c *channel) forgetOldest() {
	h, own := c.app.hub, &c.history
	size := own.events[0].size()
	own.size -= size
	own.floor = max(own.floor, own.events[0].serial)
	h.historyBytes.Add(-int64(size))

	own.events[0], own.events = pastEvent{}, own.events[1:]
	if len(own.events) == 0 {
		own.events = nil
		h.histories.Add(-1)
	}
}

// packetsAfter returns the result of after as packets, for another node.
func (c *channel) packetsAfter(serial uint64) (events []packet) {
	now := c.app.hub.time.Load()
	for _, e := range c.after(serial) {
		at := position{serial: e.serial}
		events = append(events, packet{position: at, body: e.frame, except: e.except, age: uint64(now - e.at)})
	}
	return events
}

// after returns the events in the history whose serial is higher than serial.
func (c *channel) after(serial uint64) []pastEvent {
	events := c.history.events
	return events[sort.Search(len(events), func(i int) bool { return events[i].serial > serial }):]
}

func withSerial(frame []byte, serial uint64) []byte {
	field := append(make([]byte, 0, 32), `,"serial":`...)
	return withFields(frame, strconv.AppendUint(field, serial, 10))
}

// withFields returns a copy of an event's frame with more fields at the end of its object.
func withFields[S string | []byte](frame []byte, fields S) []byte {
	object := payload(frame)
	size := len(object) + len(fields)
	b := appendHeader(make([]byte, 0, maxHeader+size), opText, size)
	b = append(b, object[:len(object)-1]...)
	return append(append(b, fields...), '}')
}
