package wshub

import (
	"fmt"
	"sync"
	"time"
)

// A publish counts its bytes here before it allocates them. See "What a publish takes" in DESIGN.md.

// What a publish takes at most, in bytes.
const (
	bodyCopies = 3   // of a body while it is decoded: its raw values, their text, and the payloads
	dataCopies = 4   // of an event's data: the frames that are being made, with their escapes
	itemCost   = 256 // an event or a channel in a list, decoded and as a post
	targetCost = 160
	infoCost   = 768 // the census of a channel, and its part of the answer
)

const (
	// uncounted is how many bytes a claim may have without an allowance. Its connection takes about as many.
	uncounted = 64 << 10
	// unasked is how many it may have without a question to Config.HasMemory.
	unasked = 1 << 20

	// patience is how long a publish waits for memory, in all.
	patience = 10 * time.Second
	// collectWithin is how long it waits for Config.HasMemory, which only a collection of garbage would change.
	collectWithin = 1500 * time.Millisecond
	// lookEvery is how often a claim that waits looks for a slow sender.
	lookEvery = 100 * time.Millisecond
	// slowerBy is how much longer a sender must have taken than the one who waits, to lose its place.
	slowerBy = time.Second
)

// The kinds of ErrHubFull for a publish that has found no memory.
var (
	errBusy     = fmt.Errorf("%w: other large events hold the memory that the hub has for them", ErrHubFull)
	errNoMemory = fmt.Errorf("%w: the node's memory is used up", ErrHubFull)
	errSlow     = fmt.Errorf("%w: the request arrived slowly, and a faster one needed its memory", ErrHubFull)
)

// allowance bounds the bytes of claims. One claim at a time may exceed it. So a publish of any size gets its turn,
// and claims that grow cannot deadlock.
type allowance struct {
	limit     int64
	hasMemory func(bytes int64) bool

	mu      sync.Mutex // guards the rest, and the senders
	used    int64      // without the bytes of beyond
	beyond  *claim
	senders map[*claim]*sender // of the bodies that are still arriving
	freed   chan struct{}      // closed when a claim is freed; nil: nobody waits
}

func newAllowance(cfg *Config) *allowance {
	return &allowance{limit: cfg.MaxPendingBytes / 2, hasMemory: cfg.HasMemory, senders: map[*claim]*sender{}}
}

// claim is what one publish holds of an allowance.
type claim struct {
	of      *allowance
	bytes   int64
	counted int64         // of these, those that the allowance knows; its lock guards changes
	waited  time.Duration // of the patience
}

// take waits until the claim may grow by n bytes. Later it may need up to more.
func (c *claim) take(n, more int) error {
	if c.bytes += int64(n); c.bytes <= uncounted {
		return nil
	}
	return c.count(int64(more))
}

// count is take for a claim that is not small.
func (c *claim) count(more int64) error {
	need := c.bytes - c.counted
	if err := c.await(need, more); err != nil {
		return err
	}

	has := c.of.hasMemory
	if c.bytes > unasked && has != nil && !Await(collectWithin, func() bool { return has(need) }) {
		return errNoMemory
	}
	return nil
}

func (c *claim) await(need, more int64) error {
	a := c.of
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.grant(c, need, more) {
		return nil
	}

	began := time.Now()
	defer func() { c.waited += time.Since(began) }()
	looks, late := time.Tick(lookEvery), time.After(patience-c.waited)
	for {
		if a.freed == nil {
			a.freed = make(chan struct{})
		}
		freed, looking := a.freed, false

		a.mu.Unlock()
		select {
		case <-freed:
		case <-looks:
			looking = true
		case <-late:
			late = nil
		}
		a.mu.Lock()

		switch {
		case a.senders[c] != nil && a.senders[c].dismissed:
			return errSlow
		case a.grant(c, need, more):
			return nil
		case late == nil:
			return errBusy
		case looking:
			a.dismissSlower(c, c.bytes+more)
		}
	}
}

// grant counts need more bytes of a claim, if it may have them now. The second half of the limit is for claims that
// fit whole, so that large bodies that have only begun leave room for the others. The caller holds mu.
func (a *allowance) grant(c *claim, need, more int64) bool {
	switch {
	case a.beyond == c:
	case a.used+need <= a.limit/2 || a.used+need+more <= a.limit:
		a.used += need
	case a.beyond == nil:
		a.beyond = c
		a.release(c.counted)
	default:
		return false
	}
	c.counted += need
	return true
}

// dismissSlower ends the largest body that is in the way of a claim of size bytes, and arrives much more slowly. The
// caller holds mu.
func (a *allowance) dismissSlower(c *claim, size int64) {
	slow := slowerBy
	if own := a.senders[c]; own != nil {
		slow += own.took()
	}

	var largest *claim
	for other, s := range a.senders {
		inTheWay := other == a.beyond || size <= a.limit && other.counted > 0
		if inTheWay && !s.dismissed && s.took() > slow && (largest == nil || other.counted > largest.counted) {
			largest = other
		}
	}
	if largest != nil {
		a.senders[largest].dismiss()
	}
}

// free gives all bytes back. The claim can be used again.
func (c *claim) free() {
	if a := c.of; c.counted > 0 {
		a.mu.Lock()
		defer a.mu.Unlock()
		if a.beyond == c {
			a.beyond, c.counted = nil, 0
		}
		a.release(c.counted)
	}
	c.bytes, c.counted = 0, 0
}

// release makes room for those who wait. The caller holds mu.
func (a *allowance) release(bytes int64) {
	a.used -= bytes
	if a.freed != nil {
		close(a.freed)
		a.freed = nil
	}
}

// takeToDecode counts JSON of size bytes, with so many events and channels in its lists, and makes room for the posts.
func (s *Posts) takeToDecode(size, items int) error {
	if err := s.claim.take(bodyCopies*size+items*itemCost, 0); err != nil {
		return err
	}
	if items > cap(s.posts) {
		s.posts = make([]post, 0, items)
	}
	return nil
}

// takeToPublish counts what the broker makes of the posts, except for what it queues.
func (s *Posts) takeToPublish() error {
	size, data := len(s.posts)*targetCost, 0
	for i := range s.posts {
		p := &s.posts[i]
		data = max(data, len(p.data))
		if len(s.posts) > 1 && (s.App.hub.cfg.Broker != nil || kindOf(p.channel)&cached != 0) {
			size += ChannelCost // it may have to be opened
		}
	}

	if err := s.claim.take(size+dataCopies*data, 0); err != nil {
		return err
	}
	if len(s.posts) > cap(s.Targets) {
		s.Targets = make([]Target, 0, len(s.posts))
	}
	return nil
}

// takeToAnswer counts the info of so many channels.
func (s *Posts) takeToAnswer(channels int) error { return s.claim.take(channels*infoCost, 0) }

// countItems returns how many items the lists in JSON have, or a few more. It skips the data of events, which is not
// decoded.
func countItems(text []byte) (items int) {
	var lists uint64 // a bit for each open bracket, the innermost lowest: it is that of a list
	var key []byte   // the last string
	inData := 0      // how many of the open brackets are those of data

	for i := 0; i < len(text); i++ {
		switch c := text[i]; c {
		case '"':
			from := i + 1
			for i++; i < len(text) && text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
			key = text[from:min(i, len(text))]
		case '[', '{':
			if inData > 0 || lists&1 == 0 && string(key) == "data" {
				inData++
			} else if lists <<= 1; c == '[' {
				lists++
				items++
			}
		case ']', '}':
			if inData > 0 {
				inData--
			} else {
				lists >>= 1
			}
		case ',':
			if inData == 0 {
				items += int(lists & 1)
			}
		}
	}
	return items
}
