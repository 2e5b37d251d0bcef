package raftfsm_test

import (
	"sync/atomic"
	"testing"

	"pogod/queue"
)

// pushCounter is an Observer that counts pushes, and remembers the last load.
type pushCounter struct {
	queue.Observer // no other event happens

	refuses        atomic.Bool
	pushes, loaded atomic.Uint64
	log            atomic.Value
}

func (p *pushCounter) Loaded(log string, applied, _ uint64) {
	p.log.Store(log)
	p.loaded.Store(applied)
}

func (p *pushCounter) BeginEntry(uint64, int64, uint64) bool { return !p.refuses.Load() }
func (p *pushCounter) Pushed(queue.Observed)                 { p.pushes.Add(1) }
func (p *pushCounter) SetTime(int64, uint64)                 {}
func (p *pushCounter) EndEntry()                             {}

func TestAnObserverLearnsOfAReceivedFile(t *testing.T) {
	t.Parallel()
	c := newTrioWith(t, smallLog, func(_ int, m *member) { m.observer = &pushCounter{} })
	l := c.leading()
	away := c.follower(l)
	third := c.follower(l, away)
	seen, deaf := away.observer.(*pushCounter), third.observer.(*pushCounter)
	deaf.refuses.Store(true)

	c.separate(away)
	c.outgrow(l, away)
	c.connect(away)
	c.received(away, 1)
	c.until("the observer knows of the file", func() bool { return seen.loaded.Load() > 0 })
	if seen.log.Load() != away.dir.LogID() || away.dir.LogID() == "" {
		t.Errorf("the log is %q", seen.log.Load())
	}

	before := seen.pushes.Load()
	if _, err := away.queue.Push(t.Context(), "q", []byte("after the file"), 0); err != nil {
		t.Fatal(err)
	}
	c.equal() // whoever observes
	if seen.pushes.Load() == before || deaf.pushes.Load() > 0 {
		t.Errorf("%d pushes are seen after %d, and %d in refused entries", seen.pushes.Load(), before, deaf.pushes.Load())
	}
}
