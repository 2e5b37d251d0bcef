package wshub

import (
	"cmp"
	"math"
	"testing"
	"time"

	"github.com/fasthttp/websocket"
)

func (c *client) getsNoMore() {
	c.t.Helper()
	c.send(`{"event":"pusher:ping"}`)
	c.expect("nothing more", c.nextBut(), event{Event: "pusher:pong", Data: "{}"})
}

// The last event left the client out, and has left the history. A planned restart is no gap for it.
func TestOwnEventIsNoGap(t *testing.T) {
	t.Parallel()
	l := newLAN(t, Config{})
	name := l.at(0, "a")
	other, author := l.client(0, name), l.client(2)
	at := author.recover(name, recoverData{}).recoverData
	own := Message{[]byte("shop"), [][]byte{[]byte(name)}, []byte("e"), []byte("1"), []byte(at.SocketID)}
	must(t, l.hub[0].Publish(own))
	other.gets(name, "1")

	at.Serial = author.numbered().Serial
	l.pass(130 * time.Second)
	author.Close()
	eventually(t, "it is away", func() bool { return l.hub[2].Status().Connections == 0 })
	l.restart(2)

	if !l.client(0).recover(name, at).Recovered {
		t.Error("a gap is told, and nothing was missed")
	}
}

// loseHome ends home 2 after an event that node 1 has, and the heir, node 0, has not.
func (l *lan) loseHome(data string) (name string, before recoverData) {
	name = l.atOr(2, 0, "a")
	stays, at := l.client(1, name), l.client(2).recover(name, recoverData{})
	must(l.t, publish(l.hub[2], name, data))
	stays.gets(name, data)

	l.cut(2, 0, 1)
	l.settle(0, 1)
	stays.gets(name, "missed")
	return name, at.recoverData
}

func TestHeirWithoutACopy(t *testing.T) {
	t.Parallel()
	l := newLAN(t, Config{})
	name, at := l.loseHome("1")
	must(t, publish(l.hub[0], name, "2"))

	for _, node := range []int{1, 0} {
		t.Log("on node", node)
		back := l.client(node)
		back.recover(name, at)
		back.getsBetweenGaps(name, "1")
	}
}

func TestGapSignsNoEarlierPosition(t *testing.T) {
	t.Parallel()
	l := newLAN(t, Config{})
	name, _ := l.loseHome(`"before he came"`)
	late := l.client(0)
	at := late.recover(name, recoverData{})

	l.inspect(0, name, func(c *channel) bool { c.accept(c.missed()); return true }) // any doubt
	gap := late.numbered()

	again := l.client(1)
	again.recover(name, recoverData{Epoch: gap.Epoch, Pass: cmp.Or(gap.Pass, at.Pass)})
	again.getsNoMore()
}

func TestMadeUpSerialCostsOthersNothing(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	at := connect(t, addr).recover("a", recoverData{}).recoverData
	at.Serial = math.MaxUint64
	hostile := connect(t, addr)
	answer := hostile.recover("a", at)
	hostile.Close()
	eventually(t, "it is away", func() bool { return h.Status().Connections == 1 })

	c := h.apps["shop"].lock("a")
	defer c.unlock()
	if c.furthest > c.nextSerial()+uint64(time.Hour.Microseconds()) {
		t.Errorf("recovered %v, furthest %d: each event has a skip from now on", answer.Recovered, c.furthest)
	}
}

func TestCachedEventComesInOrder(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{MaxHistoryEvents: 1})
	at := connect(t, addr).recover("cache-a", recoverData{})
	must(t, publish(h, "cache-a", "1"))
	ch := h.apps["shop"].lock("cache-a")
	ch.accept(publication{frame: appendEvent(nil, "e", "cache-a", "2"), origin: fromClient})
	ch.unlock()

	c := connect(t, addr)
	c.recover("cache-a", at.recoverData)
	c.gets("cache-a", "missed")
	if a, b := c.next(), c.next(); a.Data != "1" || b.Data != "2" {
		t.Errorf("%v, then %v", a, b)
	}
}

// It is the pass that gets a client events, with or without an epoch.
func TestReplayWithoutAnEpochNeedsRoom(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	at := connect(t, addr).recover("a", recoverData{})
	must(t, publish(h, "a", "1"))

	c := connect(t, addr)
	h.backlogBytes.Add(2 * h.cfg.MaxPendingBytes)
	c.send(recovering("a", recoverData{Serial: at.Serial, Pass: at.Pass}))
	if _, text, err := c.ReadMessage(); !websocket.IsCloseError(err, closeOverfull) {
		t.Errorf("%s %v", text, err)
	}
}
