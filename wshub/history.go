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
//
// A node keeps five serials for a channel:
//   - Serial is of the home's last event. A follower sees by it that it lacks one.
//   - delivered is of the last event that this node's shards got.
//   - history.floor is where the whole history of the epoch begins.
//   - Latest is the highest of these three. A new subscriber begins there.
//   - furthest is the highest that a subscriber came with. A client that has changed sides in a partition can be
//     ahead of its node, so up to there the shards check each subscriber.
//
// Serials are not the numbers of Channel.handed, which count all frames, news of members too.

// history holds the last events, also those of former epochs.
type history struct {
	events []PastEvent // by serial
	size   int
	floor  uint64 // it has all events of the channel's epoch after this serial
}

// PastEvent is an event of the history.
type PastEvent struct {
	Frame  []byte // with its serial
	Serial uint64
	Except uint64
	At     int64 // the hub's time
}

// size includes the event's slot in a slice that may be half empty.
func (e *PastEvent) size() int { return cap(e.Frame) + 96 }

// Floor is the serial after which the history has all events of the channel's epoch.
func (c *Channel) Floor() uint64 { return c.history.floor }

// RaiseFloor notes that the history may lack events up to this serial.
func (c *Channel) RaiseFloor(serial uint64) { c.history.floor = max(c.history.floor, serial) }

// Latest is the highest serial that this node knows. After a partition it can be beyond the home's.
func (c *Channel) Latest() uint64 { return max(c.Serial, c.delivered, c.history.floor) }

// NextSerial is the serial that an event would get now.
func (c *Channel) NextSerial() uint64 { return max(c.app.hub.serials.Now(), c.Latest()+1) }

// numbered reports whether events get serials, and are kept.
func (c *Channel) numbered() bool { return c.Recoverable || c.app.hub.cfg.Broker != nil }

// Deliver gives the channel's next event to the subscribers on this node, and moves the channel to the position to.
func (c *Channel) Deliver(e Event, to Position) {
	if e.Payload != nil {
		frame := frameBuffers.Get().(*[]byte)
		defer frameBuffers.Put(frame)
		*frame = e.Payload.AppendFrame((*frame)[:0], c.name)
		e.Frame = *frame
	}

	h := c.app.hub
	switch e.Origin {
	case FromHub:
		c.TellGap(to.Epoch)
		return
	case FromApp:
		h.cache.set(c, e.Frame, h.time.Load())
	case FromClient:
	}

	if !c.numbered() {
		c.toShards(e.Frame, exception{socket: e.Except})
		return
	}
	c.Serial = to.Serial
	c.add(PastEvent{withSerial(e.Frame, to.Serial), to.Serial, e.Except, h.time.Load()})
	c.trimHistory()
}

// toSubscribers gives an event to the subscribers that have had neither this event nor a later one.
func (c *Channel) toSubscribers(e PastEvent) {
	if e.Serial <= c.delivered {
		return
	}
	c.delivered = e.Serial

	but := exception{socket: e.Except}
	if e.Except != 0 || e.Serial <= c.furthest {
		but.serial = e.Serial
	}
	c.toShards(e.Frame, but)
}

// TellGap tells the subscribers that they may have missed events, and in which epoch the channel goes on.
func (c *Channel) TellGap(epoch uint64) {
	h := c.app.hub
	known := c.Epoch != 0
	c.Epoch = epoch

	if known && !c.Internal() {
		h.cache.set(c, nil, 0)
		h.gaps.Add(1)
		c.toShards(withFields(c.Missed().Frame, c.epochField()), exception{})
	}
}

// Merge adds copies of the events that the history lacks.
func (c *Channel) Merge(events []PastEvent) {
	had := c.history.events
	bySerial := func(a, b PastEvent) int { return cmp.Compare(a.Serial, b.Serial) }

	for _, e := range events {
		if _, known := slices.BinarySearchFunc(had, e, bySerial); !known {
			e.Frame = bytes.Clone(e.Frame)
			c.add(e)
		}
	}

	slices.SortFunc(c.history.events, bySerial)
	c.trimHistory()
}

// add puts an event into the history, and gives it to the subscribers.
func (c *Channel) add(e PastEvent) {
	h := c.app.hub
	if len(c.history.events) == 0 {
		h.histories.Add(1)
	}
	c.history.events = append(c.history.events, e)
	c.history.size += e.size()
	h.historyBytes.Add(int64(e.size()))

	c.toSubscribers(e)
}

func (c *Channel) trimHistory() {
	for len(c.history.events) > 0 && c.historyTooLong() {
		c.forgetOldest()
	}
}

func (c *Channel) historyTooLong() bool {
	h, own := c.app.hub, &c.history
	age := time.Duration(h.time.Load() - own.events[0].At)
	if age > h.cfg.History || len(own.events) > h.cfg.MaxHistoryEvents || own.size > h.cfg.MaxHistoryBytes {
		return true
	}

	// When all histories together are near their budget, only those larger than the average are trimmed.
	all, budget := h.historyBytes.Load(), h.cfg.MaxPendingBytes
	return all > budget || all > budget/4*3 && int64(own.size)*h.histories.Load() > all
}

func (c *Channel) forgetHistory() {
	for len(c.history.events) > 0 {
		c.forgetOldest()
	}
	c.history.floor, c.delivered, c.furthest = 0, 0, 0
}

func (c *Channel) forgetOldest() {
	h, own := c.app.hub, &c.history
	size := own.events[0].size()
	own.size -= size
	own.floor = max(own.floor, own.events[0].Serial)
	h.historyBytes.Add(-int64(size))

	own.events[0], own.events = PastEvent{}, own.events[1:]
	if len(own.events) == 0 {
		own.events = nil
		h.histories.Add(-1)
	}
}

// After returns the events in the history whose serial is higher than serial.
func (c *Channel) After(serial uint64) []PastEvent {
	events := c.history.events
	return events[sort.Search(len(events), func(i int) bool { return events[i].Serial > serial }):]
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

// Missed returns pusher:missed, which says that earlier events may be missing.
func (c *Channel) Missed() Event {
	return Event{Origin: FromHub, Frame: appendEvent(nil, "pusher:missed", c.name, "{}")}
}
