package wshub

import (
	"math"
	"testing"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

func TestMadeUpSerialCostsOthersNothing(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	at := connect(t, addr).Recover("a", pusher.Position{}).Position
	at.Serial = math.MaxUint64
	hostile := connect(t, addr)
	answer := hostile.Recover("a", at)
	hostile.Close()
	eventually(t, "it is away", func() bool { return h.Status().Connections == 1 })

	c := h.apps["shop"].Acquire("a")
	defer c.Release()
	if c.furthest > c.NextSerial()+uint64(time.Hour.Microseconds()) {
		t.Errorf("recovered %v, furthest %d: each event has a skip from now on", answer.Recovered, c.furthest)
	}
}

func TestCachedEventComesInOrder(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{MaxHistoryEvents: 1})
	at := connect(t, addr).Recover("cache-a", pusher.Position{})
	must(t, publish(h, "cache-a", "1"))
	ch := h.apps["shop"].Acquire("cache-a")
	second := Event{Frame: appendEvent(nil, "e", "cache-a", "2"), Origin: FromClient}
	ch.Deliver(second, Position{ch.Epoch, ch.NextSerial()})
	ch.Release()

	c := connect(t, addr)
	c.Recover("cache-a", at.Position)
	c.Gets("cache-a", "missed")
	if a, b := c.Next(), c.Next(); a.Data != "1" || b.Data != "2" {
		t.Errorf("%v, then %v", a, b)
	}
}

// It is the pass that gets a client events, with or without an epoch.
func TestReplayWithoutAnEpochNeedsRoom(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	at := connect(t, addr).Recover("a", pusher.Position{})
	must(t, publish(h, "a", "1"))

	c := connect(t, addr)
	h.backlogBytes.Add(2 * h.cfg.MaxPendingBytes)
	c.Send(pusher.Recovering("a", pusher.Position{Serial: at.Serial, Pass: at.Pass}))
	if _, text, err := c.ReadMessage(); !websocket.IsCloseError(err, closeOverfull) {
		t.Errorf("%s %v", text, err)
	}
}

func TestRecoveryAfterARestartWithAnEarlierClock(t *testing.T) {
	t.Parallel()
	_, before := newHub(t, Config{Clock: clock.NewFake(time.Now().Add(time.Hour))})
	at := connect(t, before).Recover("a", pusher.Position{})

	h, addr := newHub(t, Config{})
	c := connect(t, addr)
	c.Recover("a", at.Position)
	must(t, publish(h, "a", "1"))
	c.Gets("a", "missed", "1")
}
