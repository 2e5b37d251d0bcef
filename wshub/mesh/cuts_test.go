package mesh

import (
	"fmt"
	"math/rand"
	"os"
	"strconv"
	"sync"
	"testing"
	"time"

	"pogod/internal/testseed"
	"pogod/wshub"
	"pogod/wshub/internal/pusher"
)

// cutChannels is how many channels a seed uses. Each has one subscriber and one event, so that no
// pusher:missed covers for another.
const cutChannels = 600

// While connections between nodes are cut and mended at random, no event arrives twice, and none is
// lost without a pusher:missed after it.
func TestRandomCuts(t *testing.T) {
	t.Parallel()
	withCutSeeds(t, publishThroughCuts)
}

// withCutSeeds runs a test with two seeds, or with as many as POGOD_CUTS says.
func withCutSeeds(t *testing.T, test func(*testing.T, *rand.Rand)) {
	seeds, _ := strconv.Atoi(os.Getenv("POGOD_CUTS"))
	for seed := range testseed.Series(max(seeds, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			bubble(t, func(t *testing.T) { test(t, rand.New(rand.NewSource(int64(seed)))) })
		})
	}
}

func publishThroughCuts(t *testing.T, r *rand.Rand) {
	l := newHooked(t)
	go l.discardWebhooks()
	got := &arrivals{events: map[string]int{}, data: map[string]string{}, missedAt: map[string]time.Time{}}
	for node := range l.hub {
		c := l.client(node)
		for i := node; i < cutChannels; i += len(l.hub) {
			c.Join(fmt.Sprint("c", i))
		}
		must(t, c.SetReadDeadline(time.Time{}))
		go got.record(c) // ends with the socket
	}

	var gathered []string // channels for one event; a lone channel has no shared payload
	var sentAt [cutChannels]time.Time
	var routes [cutChannels]string
	for i := range cutChannels {
		name := fmt.Sprint("c", i)
		if r.Intn(50) == 0 {
			t.Logf("before %s: %s", name, l.cutOrMend(r))
		}
		if i%40 == 0 {
			l.pass(time.Second)
		}

		if gathered = append(gathered, name); r.Intn(2) == 0 || i == cutChannels-1 {
			node, first, data := r.Intn(3), i+1-len(gathered), padded(fmt.Sprint(i))
			for j, name := range gathered {
				sentAt[first+j], routes[first+j] = time.Now(), l.route(node, name)
				got.expect(name, data)
			}
			must(t, broadcast(l.hub[node], gathered, data))
			gathered = nil
		}
		time.Sleep(25 * time.Millisecond) // for the rounds
	}

	// No signal says that a duplicate will not come, so leave time for one, around three sweeps.
	l.heal()
	time.Sleep(2 * time.Second)
	l.pass(3 * sweepEvery)
	time.Sleep(2 * time.Second)

	deadline := time.Now().Add(pusher.Patience)
	for i := range cutChannels {
		name := fmt.Sprint("c", i)
		wshub.Await(time.Until(deadline), func() bool { return got.check(name, sentAt[i]) == nil })
		if err := got.check(name, sentAt[i]); err != nil {
			t.Errorf("%v (%s, subscriber at %d)", err, routes[i], i%3)
		}
	}
}

// arrivals is what the subscribers got, by channel.
type arrivals struct {
	mu       sync.Mutex
	events   map[string]int
	data     map[string]string    // of the event that was published
	missedAt map[string]time.Time // of the last pusher:missed
}

func (a *arrivals) expect(channel, data string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.data[channel] = data
}

func (a *arrivals) record(c *pusher.Client) {
	for {
		var e pusher.Event
		if c.ReadJSON(&e) != nil {
			return
		}

		a.mu.Lock()
		switch e.Event {
		case "e":
			a.events[e.Channel]++
			if e.Data != a.data[e.Channel] {
				c.T.Errorf("%s got the data %.9s in place of %.9s", e.Channel, e.Data, a.data[e.Channel])
			}
		case "pusher:missed":
			a.missedAt[e.Channel] = time.Now()
		}
		a.mu.Unlock()
	}
}

func (a *arrivals) check(channel string, sentAt time.Time) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch n := a.events[channel]; {
	case n > 1:
		return fmt.Errorf("the event of %s arrived %d times", channel, n)
	case n == 0 && a.missedAt[channel].Before(sentAt):
		return fmt.Errorf("the event of %s was lost without pusher:missed", channel)
	}
	return nil
}

// discardWebhooks runs until the test ends.
func (l hooked) discardWebhooks() {
	for {
		select {
		case <-l.events:
		case <-l.t.Context().Done():
			return
		}
	}
}

// cutOrMend makes one random change to the network, and describes it.
func (l *lan) cutOrMend(r *rand.Rand) string {
	a := r.Intn(3)
	b, c := (a+1)%3, (a+2)%3

	switch r.Intn(6) {
	case 0:
		l.cut(a, b)
		return fmt.Sprint("cut ", a, b)
	case 1:
		l.cut(a, b, c)
		return fmt.Sprint("isolate ", a)
	default:
		l.mend(a, b)
		return fmt.Sprint("mend ", a, b)
	}
}

// route describes where a node would send an event of the channel now.
func (l *lan) route(node int, channel string) string {
	a, v := l.mesh[node].apps["shop"], l.mesh[node].view.Load()
	home := "itself"
	if p := v.homeOf(a, hashOf(a.seed, channel)); p != nil {
		home = p.node
	}
	return fmt.Sprintf("from %d to %s, settled: %v", node, home, v.settled)
}
