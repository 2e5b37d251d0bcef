package wshub

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"
)

// alone is the broker of a single node, which is the home of all channels.
type alone struct {
	hub *Hub

	mu       sync.Mutex // guards the rest; it comes after a channel's lock
	reported map[fact]Report
	ending   map[fact]time.Duration // when to report it, by Clock.Boot
	flushed  bool                   // all facts have ended, and no more are reported
}

// fact is that a user is on a channel or, without a user, that the channel is occupied.
type fact struct {
	app           *LiveApp
	channel, user string
}

func (b *alone) Start(h *Hub) {
	b.hub, b.reported, b.ending = h, map[fact]Report{}, map[fact]time.Duration{}
}

func (b *alone) Open(*LiveApp, string) (*Channel, Part) {
	c := &ownChannel{broker: b}
	return &c.Channel, c
}

func (b *alone) Publish(s *Posts) error {
	if err := s.Address(func([]byte) Route { return Route{} }); err != nil {
		return err
	}
	if err := b.hub.Reserve(s.Targets); err != nil {
		return err
	}

	for i := range s.Targets {
		t := &s.Targets[i]
		t.Arrive(func() {
			to := t.Channel.Position
			if t.Channel.numbered() {
				to.Serial = t.Channel.NextSerial()
			}
			t.Channel.Deliver(t.Event, to)
		})
	}
	return nil
}

func (*alone) Ask(a *LiveApp, q Question) Census { return a.OwnCensus(q) }
func (*alone) LacksPeer() bool                   { return false }
func (*alone) Status() Status                    { return Status{} }
func (*alone) Retire()                           {}
func (*alone) Close()                            {}

// note records whether a fact holds now, and reports a change. The caller holds the channel's lock.
func (b *alone) note(c *Channel, user string, holds bool) {
	if c.app.WebhookURL == "" || c.Internal() {
		return
	}
	f := fact{c.app, c.name, user}

	b.mu.Lock()
	defer b.mu.Unlock()
	switch _, reported := b.reported[f]; {
	case b.flushed:
	case holds && reported:
		delete(b.ending, f)
	case holds:
		b.reported[f] = Report{Stamp: f.app.ReportFact(f.channel, f.user, true, Report{}), Own: true}
	case !reported || b.ending[f] != 0: // nothing to end, or the end already waits
	case c.Public() && int64(len(b.ending)) >= b.hub.cfg.MaxPendingBytes/EndingCost:
		b.end(f)
	default:
		b.ending[f] = b.hub.cfg.Clock.Boot() + EndAfter
	}
}

func (b *alone) EndDue(now time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	var due []fact
	for f, at := range b.ending {
		if at <= now {
			due = append(due, f)
		}
	}
	b.end(due...)
}

func (b *alone) Flush() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.end(slices.Collect(maps.Keys(b.reported))...)
	b.flushed = true
}

// end reports the ends of members before those of their channels. The caller holds mu.
func (b *alone) end(facts ...fact) {
	slices.SortFunc(facts, func(a, b fact) int { return cmp.Compare(b.user, a.user) })
	for _, f := range facts {
		f.app.ReportFact(f.channel, f.user, false, b.reported[f])
		delete(b.reported, f)
		delete(b.ending, f)
	}
}

// ownChannel is a channel of a single node.
type ownChannel struct {
	Channel
	broker *alone
}

func (c *ownChannel) Place() {
	if c.Epoch == 0 {
		c.Position = Position{Epoch: NewEpoch(), Serial: c.NextSerial()}
	}
}

func (c *ownChannel) Recount() {
	c.NoteCount()
	c.broker.note(&c.Channel, "", c.subscribers > 0)
}

func (c *ownChannel) TellCount() {
	if c.subscribers > 0 {
		c.TellTotal(c.subscribers)
	}
	c.ReportTotal(c.subscribers)
}

func (c *ownChannel) TellMember(m *Member, _ []byte) { c.broker.note(&c.Channel, m.id, m.Present()) }

// The rest is about other nodes.

func (*ownChannel) Home() bool                    { return true }
func (*ownChannel) Follows() bool                 { return false }
func (*ownChannel) Needed() bool                  { return false }
func (*ownChannel) Clogged() bool                 { return false }
func (*ownChannel) TellMiss() bool                { return false }
func (*ownChannel) Sweep(int64)                   {}
func (*ownChannel) Forget()                       {}
func (*ownChannel) TellOwnCount()                 {}
func (*ownChannel) TellOwnMember(*Member, []byte) {}
