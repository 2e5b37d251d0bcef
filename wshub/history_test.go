package wshub

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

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
			at := c.Recover("a", pusher.Position{})
			c.Close()
			eventually(t, "it is away", func() bool { return h.Status().Connections == 0 })

			for _, data := range x.published {
				must(t, publish(h, "a", data))
			}
			for range x.seconds {
				fake.Advance(time.Second)
			}

			c = connect(t, addr)
			if answer := c.Recover("a", at.Position); answer.Recovered == slices.Contains(x.gets, "missed") {
				t.Errorf("%+v", answer)
			}
			must(t, publish(h, "a", "0"))
			c.Gets("a", append(x.gets, "0")...)
			c.Close()
		})
	}
}

// Recovery gives nobody what he would not have got: events from before he came, or that left him out.
func TestRecoveryKeepsSecrets(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	connect(t, addr).Recover("a", pusher.Position{})
	must(t, publish(h, "a", `"before he came"`))
	at := connect(t, addr).Recover("a", pusher.Position{})

	for _, pass := range []string{at.Pass, strings.Replace(at.Pass, fmt.Sprint(at.Serial), "0", 1), "x"} {
		c := connect(t, addr)
		c.Recover("a", pusher.Position{Epoch: at.Epoch, Pass: pass})
		c.Gets("a", "missed")
		c.Expect("nothing more", c.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
	}

	must(t, h.Publish(Message{
		App: []byte("shop"), List: []byte(`["a"]`), Event: []byte("e"), Data: []byte("1"), Except: []byte(at.SocketID),
	}))
	c := connect(t, addr)
	c.Recover("a", at.Position)
	if e := c.NextNumbered(); e.Event != "pusher_internal:skipped" || e.Serial <= at.Serial {
		t.Errorf("%+v", e)
	}
}

// Busy channels do not take the history of a quiet one.
func TestHistoriesShareABudget(t *testing.T) {
	t.Parallel()
	const budget = 100 << 10
	h, addr := newHub(t, Config{MaxPendingBytes: budget})
	c := connect(t, addr)
	at := c.Recover("quiet", pusher.Position{})
	for i := range 5 {
		c.Recover(fmt.Sprint(i), pusher.Position{})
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
	c.Recover("quiet", at.Position)
	c.Gets("quiet", "1", "2")
}

func TestRecoveryWithAGapGivesTheCachedEventOnce(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{MaxHistoryEvents: 2})
	at := connect(t, addr).Recover("cache-a", pusher.Position{})
	for _, data := range []string{"1", "2", "3"} {
		must(t, publish(h, "cache-a", data))
	}

	c := connect(t, addr)
	c.Recover("cache-a", at.Position)
	must(t, publish(h, "cache-a", "4"))
	c.Gets("cache-a", "missed", "2", "3", "4")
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
