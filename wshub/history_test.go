package wshub

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
)

// numbered is an event with the fields of recovery.
type numbered struct {
	event
	recoverData
	Recovered bool
}

func (c *client) numbered() (e numbered) {
	c.t.Helper()
	_ = c.SetReadDeadline(time.Now().Add(patience))
	must(c.t, c.ReadJSON(&e))
	e.SocketID = c.id
	return e
}

func recovering(channel string, from recoverData) string {
	data, _ := json.Marshal(requestData{Channel: channel, Recover: &from})
	return `{"event":"pusher:subscribe","data":` + string(data) + `}`
}

func (c *client) recover(channel string, from recoverData) numbered {
	c.t.Helper()
	c.send(recovering(channel, from))
	return c.numbered()
}

func TestRecovery(t *testing.T) {
	t.Parallel()
	large := `"` + strings.Repeat("x", 600) + `"`
	for name, x := range map[string]struct {
		published, gets []string
		seconds         int
	}{
		"nothing has happened": {},
		"for two minutes":      {[]string{"1", "2", "3"}, []string{"1", "2", "3"}, 120},
		"for longer":           {[]string{"1"}, []string{"missed"}, 121},
		"and is forgotten":     {nil, []string{"missed"}, 130},
		"too many events":      {[]string{"1", "2", "3", "4"}, []string{"missed", "2", "3", "4"}, 0},
		"too many bytes":       {[]string{large, large}, []string{"missed", large}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			fake := clock.NewFake(time.Now())
			h, addr := newHub(t, Config{Clock: fake, MaxHistoryEvents: 3, MaxHistoryBytes: 1000})
			c := connect(t, addr)
			at := c.recover("a", recoverData{})
			c.Close()
			eventually(t, "it is away", func() bool { return h.Status().Connections == 0 })

			for _, data := range x.published {
				must(t, publish(h, "a", data))
			}
			for range x.seconds {
				fake.Advance(time.Second)
			}

			c = connect(t, addr)
			if answer := c.recover("a", at.recoverData); answer.Recovered == slices.Contains(x.gets, "missed") {
				t.Errorf("%+v", answer)
			}
			must(t, publish(h, "a", "0"))
			c.gets("a", append(x.gets, "0")...)
			c.Close()
		})
	}
}

// Recovery gives nobody what he would not have got: events from before he came, or that left him out.
func TestRecoveryKeepsSecrets(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	connect(t, addr).recover("a", recoverData{})
	must(t, publish(h, "a", `"before he came"`))
	at := connect(t, addr).recover("a", recoverData{})

	for _, pass := range []string{at.Pass, strings.Replace(at.Pass, fmt.Sprint(at.Serial), "0", 1), "x"} {
		c := connect(t, addr)
		c.recover("a", recoverData{Epoch: at.Epoch, Pass: pass})
		c.gets("a", "missed")
		c.expect("nothing more", c.ask(`{"event":"pusher:ping"}`), event{Event: "pusher:pong", Data: "{}"})
	}

	must(t, h.Publish(Message{[]byte("shop"), [][]byte{[]byte("a")}, []byte("e"), []byte("1"), []byte(at.SocketID)}))
	c := connect(t, addr)
	c.recover("a", at.recoverData)
	if e := c.numbered(); e.Event != "pusher_internal:skipped" || e.Serial <= at.Serial {
		t.Errorf("%+v", e)
	}
}

// Busy channels do not take the history of a quiet one.
func TestHistoriesShareABudget(t *testing.T) {
	t.Parallel()
	const budget = 100 << 10
	h, addr := newHub(t, Config{MaxPendingBytes: budget})
	c := connect(t, addr)
	at := c.recover("quiet", recoverData{})
	for i := range 5 {
		c.recover(fmt.Sprint(i), recoverData{})
	}
	c.Close()
	eventually(t, "it is away", func() bool { return h.Status().Connections == 0 })

	for i := range 5000 {
		must(t, publish(h, fmt.Sprint(i%5), "1"))
	}
	must(t, publish(h, "quiet", "1"))
	must(t, publish(h, "quiet", "2"))
	if n := h.Status().History; n > budget {
		t.Errorf("%d bytes", n)
	}
	c = connect(t, addr)
	c.recover("quiet", at.recoverData)
	c.gets("quiet", "1", "2")
}

func TestRecoveryWithAGapGivesTheCachedEventOnce(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{MaxHistoryEvents: 2})
	at := connect(t, addr).recover("cache-a", recoverData{})
	for _, data := range []string{"1", "2", "3"} {
		must(t, publish(h, "cache-a", data))
	}

	c := connect(t, addr)
	c.recover("cache-a", at.recoverData)
	must(t, publish(h, "cache-a", "4"))
	c.gets("cache-a", "missed", "2", "3", "4")
}

func TestStrangersCannotEndRecoveryOfPrivateChannels(t *testing.T) {
	t.Parallel()
	h, _ := newHub(t, Config{MaxPendingBytes: 10 * ChannelCost})
	c, _ := pairedConn(t, h)
	for i := range 20 {
		c.subscribeTo(fmt.Sprint(i), nil, &recoverData{})
	}
	c.subscribeTo("private-a", nil, &recoverData{})
	c.shard.remove(c)

	if n := len(h.AllChannels()); n > 10 || c.app.find([]byte("private-a")) == nil {
		t.Errorf("%d channels are kept, with or without the private one", n)
	}
}
