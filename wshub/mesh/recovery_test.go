package mesh

import (
	"cmp"
	"testing"
	"time"

	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

func getsNoMore(c *pusher.Client) {
	c.T.Helper()
	c.Send(`{"event":"pusher:ping"}`)
	c.Expect("nothing more", nextBut(c), pusher.Event{Event: "pusher:pong", Data: "{}"})
}

// The last event left the client out, and has left the history. A planned restart is no gap for it.
func TestOwnEventIsNoGap(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name := l.at(0, "a")
		other, author := l.client(0, name), l.client(2)
		at := author.Recover(name, pusher.Position{}).Position
		own := wshub.Message{
			App: []byte("shop"), Channels: [][]byte{[]byte(name)}, Event: []byte("e"), Data: []byte("1"),
			Except: []byte(at.SocketID),
		}
		must(t, l.hub[0].Publish(own))
		other.Gets(name, "1")

		at.Serial = author.NextNumbered().Serial
		l.pass(130 * time.Second)
		author.Close()
		eventually(t, "it is away", func() bool { return l.hub[2].Status().Connections == 0 })
		l.restart(2)

		if !l.client(0).Recover(name, at).Recovered {
			t.Error("a gap is told, and nothing was missed")
		}
	})
}

// loseHome ends home 2 after an event that node 1 has, and the heir, node 0, has not.
func (l *lan) loseHome(data string) (name string, before pusher.Position) {
	name = l.atOr(2, 0, "a")
	stays, at := l.client(1, name), l.client(2).Recover(name, pusher.Position{})
	must(l.t, publish(l.hub[2], name, data))
	stays.Gets(name, data)

	l.cut(2, 0, 1)
	l.settle(0, 1)
	stays.Gets(name, "missed")
	return name, at.Position
}

func TestHeirWithoutACopy(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name, at := l.loseHome("1")
		must(t, publish(l.hub[0], name, "2"))

		for _, node := range []int{1, 0} {
			t.Log("on node", node)
			back := l.client(node)
			back.Recover(name, at)
			getsBetweenGaps(back, name, "1")
		}
	})
}

func TestGapSignsNoEarlierPosition(t *testing.T) {
	t.Parallel()
	bubble(t, func(t *testing.T) {
		l := newLAN(t, wshub.Config{})
		name, _ := l.loseHome(`"before he came"`)
		late := l.client(0)
		at := late.Recover(name, pusher.Position{})

		l.inspect(0, name, func(c *channel) bool { c.accept(c.missed()); return true }) // any doubt
		gap := late.NextNumbered()

		again := l.client(1)
		again.Recover(name, pusher.Position{Epoch: gap.Epoch, Pass: cmp.Or(gap.Pass, at.Pass)})
		getsNoMore(again)
	})
}
