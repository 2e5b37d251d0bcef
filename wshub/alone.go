package wshub

import (
	"sync"
	"time"
)

// alone is the broker of a single node, which is the home of all channels.
type alone struct {
	hub *Hub

	mu      sync.Mutex // guards the rest; it comes after a channel's lock
	facts   *Facts[fact]
	began   map[fact]Report // of the facts that are reported
	flushed bool            // all facts have ended, and no more are reported
}

// fact is the Fact of a single node.
type fact struct {
	app           *LiveApp
	channel, user string
}

func (f fact) User() string { return f.user }

func (b *alone) Start(h *Hub) {
	b.hub = h
	b.facts = NewFacts[fact](h.cfg)
	b.began = map[fact]Report{}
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
	if !c.ReportsFacts() {
		return
	}
	f := fact{c.app, c.name, user}

	b.mu.Lock()
	defer b.mu.Unlock()
	if b.flushed || !b.facts.Note(f, holds, c.Public()) {
		return
	}
	if holds {
		b.begin(f)
	} else {
		b.end(f)
	}
}

func (b *alone) EndDue(now time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.end(b.facts.Due(now)...)
}

func (b *alone) Flush() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.end(b.facts.All()...)
	b.flushed = true
}

// begin reports that a fact holds. The caller holds mu.
func (b *alone) begin(f fact) {
	b.began[f] = Report{Stamp: f.app.ReportFact(f.channel, f.user, true, Report{}), Own: true}
	b.facts.Add(f)
}

// end reports that facts have ended. The caller holds mu.
func (b *alone) end(facts ...fact) {
	for _, f := range MembersFirst(facts) {
		f.app.ReportFact(f.channel, f.user, false, b.began[f])
		delete(b.began, f)
		b.facts.Drop(f)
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
