package faults_test

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fasthttp/websocket"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

const hubChannels = 30

// hubSize is that of a hubLoad.
type hubSize struct {
	clients int
	pace    time.Duration // between two events of one node
}

var (
	fullHub  = hubSize{300, 20 * time.Millisecond}
	lightHub = hubSize{60, 100 * time.Millisecond}
)

// hubLoad publishes on each node as PHP does, to clients that go from node to node and recover.
type hubLoad struct {
	c            *harness.Cluster
	silent, calm atomic.Bool // nothing is published; no client leaves by itself
	stop         func()

	mu      sync.Mutex // guards the rest, and all of the clients
	clients []*hubClient
	taken   [hubChannels][]takenEvent
	serials map[hubEvent]uint64 // as the first client got them
	since   map[hubEvent]sighting
	wrong   []string
	refused []int32 // the codes of the events that were not taken

	recovered, notRecovered int
	replayed                int // events that a node was known to hold for a client that came back, and that it got
}

// hubEvent is the data of an event: the node and its count.
type hubEvent [2]int

type takenEvent struct {
	hubEvent
	at time.Time // before the call
}

type place struct {
	epoch  string
	serial uint64
}

// sighting is the epoch in which a client got an event, and since when it had been in that epoch. An event that was
// published after that time belongs to the epoch.
type sighting struct {
	epoch string
	at    time.Time
}

// hubStep is a client's move from a place to the serial of its next event.
type hubStep struct {
	place
	to uint64
}

type hubClient struct {
	channel int
	user    string // another on each socket, so that ghosts show
	members map[string]bool
	pass    string
	place
	epochAt time.Time
	socket  *hubSocket
	last    [voters + 1]int // of each node
	got     map[hubEvent]bool
	steps   []hubStep
	told    []time.Time
}

// hubSocket is a client's stay on a node.
type hubSocket struct {
	node      int
	open      bool
	got       []uint64                // serials
	witnessed map[*hubSocket][]uint64 // what others on the node had got when it subscribed
	owed      []uint64                // of those, what is after its client's position
}

type hubFrame struct {
	Event, Data, Epoch, Pass string
	Serial                   *uint64
	Recovered                *bool
}

func startHubLoad(c *harness.Cluster, seed uint64, size hubSize) *hubLoad {
	ctx, cancel := context.WithCancel(c.T.Context())
	var all sync.WaitGroup
	l := &hubLoad{c: c, serials: map[hubEvent]uint64{}, since: map[hubEvent]sighting{}}
	l.stop = func() { cancel(); all.Wait() }
	l.calm.Store(true)
	c.T.Cleanup(l.stop)

	for i := range size.clients {
		client := &hubClient{channel: i % hubChannels, got: map[hubEvent]bool{}}
		l.locked(func() { l.clients = append(l.clients, client) })
		r := rand.New(rand.NewPCG(seed, uint64(i)))
		all.Go(func() { // ended by stop
			for harness.Pause(ctx, time.Duration(r.IntN(1000))*time.Millisecond) {
				l.visit(ctx, client, r)
			}
		})
	}
	harness.Eventually(c.T, "all clients see each other", func() bool { return l.presenceDiffers() == "" })

	for i := range c.Nodes {
		all.Go(func() { l.publish(ctx, i, size.pace) }) // ended by stop
	}
	return l
}

func (l *hubLoad) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

func (l *hubLoad) publish(ctx context.Context, node int, pace time.Duration) {
	for n := 0; harness.Pause(ctx, pace); {
		conn, err := link.Dial(ctx, l.c.Nodes[node].Socket(), link.RolePHP, "")
		if err != nil {
			continue
		}

		for err == nil && harness.Pause(ctx, pace) {
			if l.silent.Load() {
				continue
			}
			n++
			e, channel := takenEvent{hubEvent{node, n}, time.Now()}, n%hubChannels
			var code int32
			code, _, err = conn.Call(link.Request(nil, link.Publish).String("shop").
				String(fmt.Sprint("presence-", channel)).String("e").String(fmt.Sprintf("[%d,%d]", node, n)))
			if err == nil && code == 0 {
				l.locked(func() { l.taken[channel] = append(l.taken[channel], e) })
			} else if err == nil {
				l.locked(func() { l.refused = append(l.refused, code) })
			}
		}
		conn.Close()
	}
}

// openSocket returns a socket that was greeted, and its id.
func openSocket(n *harness.Node) (*websocket.Conn, string, error) {
	dialer := websocket.Dialer{
		HandshakeTimeout: 3 * time.Second,
		NetDial:          func(string, string) (net.Conn, error) { return dialHub(n) },
	}
	ws, _, err := dialer.Dial("ws://hub/app/app-key?protocol=7", nil)
	if err != nil {
		return nil, "", err
	}

	var greeting hubFrame
	if err := ws.ReadJSON(&greeting); err != nil {
		ws.Close()
		return nil, "", err
	}
	return ws, strings.Split(greeting.Data, `"`)[3], nil
}

// visit is one socket of a client, for up to half a minute.
func (l *hubLoad) visit(ctx context.Context, client *hubClient, r *rand.Rand) {
	socket := &hubSocket{node: r.IntN(len(l.c.Nodes)), open: true, witnessed: map[*hubSocket][]uint64{}}
	ws, id, err := openSocket(l.c.Nodes[socket.node])
	if err != nil {
		return
	}
	defer ws.Close()
	defer l.locked(func() { socket.open, socket.witnessed = false, nil })
	defer context.AfterFunc(ctx, func() { ws.Close() })()

	channel, member := fmt.Sprint("presence-", client.channel), `{"user_id":"`+id+`"}`
	mac := hmac.New(sha256.New, []byte("app secret"))
	fmt.Fprintf(mac, "%s:%s:%s", id, channel, member)
	l.locked(func() {
		client.user, client.members, client.socket = id, nil, socket
		for i := client.channel; i < len(l.clients); i += hubChannels {
			if other := l.clients[i].socket; other != nil && other.node == socket.node {
				socket.witnessed[other] = other.got
			}
		}
	})
	err = ws.WriteJSON(map[string]any{"event": "pusher:subscribe", "data": map[string]any{
		"channel": channel, "channel_data": member, "auth": fmt.Sprintf("app-key:%x", mac.Sum(nil)),
		"recover": map[string]any{"epoch": client.epoch, "serial": client.serial, "pass": client.pass},
	}})

	for end := time.Now().Add(time.Duration(r.IntN(30_000)) * time.Millisecond); err == nil; {
		var f hubFrame
		if err = ws.ReadJSON(&f); err != nil || time.Now().After(end) && !l.calm.Load() {
			return
		}
		if f.Event == "pusher:ping" {
			err = ws.WriteJSON(map[string]string{"event": "pusher:pong"})
		}
		l.locked(func() {
			l.checkPlace(client, &f)
			l.take(client, &f)
		})
	}
}

func (l *hubLoad) violation(client *hubClient, format string, args ...any) {
	where := fmt.Sprintf("%s channel %d at %v: ", time.Now().Format("15:04:05.000"), client.channel, client.place)
	l.wrong = append(l.wrong, where+fmt.Sprintf(format, args...))
}

// checkPlace follows a client's position. The history is large enough here, so only events move it on.
func (l *hubLoad) checkPlace(client *hubClient, f *hubFrame) {
	if f.Epoch == "" {
		return
	}
	to := client.place
	to.epoch = f.Epoch
	if f.Serial != nil {
		to.serial = *f.Serial
	}

	if client.epoch != "" && (to.serial != client.serial || to != client.place && f.Event != "pusher:missed") {
		l.violation(client, "%s skips to %v", f.Event, to)
	}
	if to.epoch != client.epoch {
		client.epochAt = time.Now()
	}
	client.pass, client.place = cmp.Or(f.Pass, client.pass), to
}

// checkEvent checks that an event comes once, in the order of the channel and of its publisher, through all epochs.
func (l *hubLoad) checkEvent(client *hubClient, e hubEvent, serial uint64) {
	if e[1] <= client.last[e[0]] || serial <= client.serial {
		l.violation(client, "%v at %d after %v; twice: %v", e, serial, client.last, client.got[e])
	}
	if first, ok := l.serials[e]; ok && first != serial {
		l.violation(client, "%v at %d, and another got it at %d", e, serial, first)
	}
	l.serials[e] = serial
	if seen, ok := l.since[e]; !ok || client.epochAt.Before(seen.at) {
		l.since[e] = sighting{client.epoch, client.epochAt}
	}

	s := client.socket
	for ; len(s.owed) > 0 && s.owed[0] <= serial; s.owed = s.owed[1:] {
		if l.replayed++; s.owed[0] < serial {
			l.violation(client, "node %d holds %d, and goes on with %d", s.node, s.owed[0], serial)
		}
	}

	s.got, client.steps = append(s.got, serial), append(client.steps, hubStep{client.place, serial})
	client.got[e], client.last[e[0]], client.serial = true, e[1], serial
}

// noteOwed is called when a subscription is answered. A node keeps the events that a socket has got while it is open.
func (s *hubSocket) noteOwed(after uint64) {
	for other, got := range s.witnessed {
		if i, _ := slices.BinarySearch(got, after+1); other.open {
			s.owed = append(s.owed, got[i:]...)
		}
	}
	slices.Sort(s.owed)
	s.owed = slices.Compact(s.owed)
}

// checkEpochs checks at the end that no client has stepped over an event of the epoch that it was in.
func (l *hubLoad) checkEpochs() {
	serials := map[string][]uint64{}
	for _, e := range slices.Concat(l.taken[:]...) {
		if seen, ok := l.since[e.hubEvent]; ok && seen.at.Before(e.at) {
			serials[seen.epoch] = append(serials[seen.epoch], l.serials[e.hubEvent])
		}
	}
	for _, all := range serials {
		slices.Sort(all)
	}

	for _, client := range l.clients {
		for _, s := range client.steps {
			all := serials[s.epoch]
			if i, _ := slices.BinarySearch(all, s.serial+1); i < len(all) && all[i] < s.to {
				l.violation(client, "its step %v leaves out %d", s, all[i])
			}
		}
	}
}

func (l *hubLoad) take(client *hubClient, f *hubFrame) {
	var data struct {
		User     string `json:"user_id"`
		Presence struct{ IDs []string }
	}
	_ = json.Unmarshal([]byte(f.Data), &data) // an event's is a list

	switch f.Event {
	case "e":
		var e hubEvent
		if json.Unmarshal([]byte(f.Data), &e) != nil || f.Serial == nil {
			l.violation(client, "%+v", f)
			return
		}
		l.checkEvent(client, e, *f.Serial)

	case "pusher:missed":
		client.told = append(client.told, time.Now())

	case "pusher_internal:subscription_succeeded":
		client.socket.noteOwed(client.serial)
		client.members = map[string]bool{}
		for _, id := range data.Presence.IDs {
			client.members[id] = true
		}
		if f.Recovered != nil && *f.Recovered {
			l.recovered++
		} else if f.Recovered != nil {
			l.notRecovered++
		}

	case "pusher_internal:member_added", "pusher_internal:member_removed":
		comes := strings.HasSuffix(f.Event, "added")
		if client.members[data.User] == comes {
			l.violation(client, "%s twice", f.Event)
		}
		if client.members[data.User] = true; !comes {
			delete(client.members, data.User)
		}
	}
}

// presenceDiffers names a client whose list is not who is there; "": there is none.
func (l *hubLoad) presenceDiffers() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, client := range l.clients {
		want := map[string]bool{}
		for i := client.channel; i < len(l.clients); i += hubChannels {
			want[l.clients[i].user] = true
		}
		if !maps.Equal(client.members, want) {
			return fmt.Sprintf("channel %d: %v, want %v", client.channel, client.members, want)
		}
	}
	return ""
}

// hubTally is what became of the events that were taken, for each client.
type hubTally struct {
	Got, Told  int
	Untold     int
	LatestTold time.Duration
	Example    string
}

// toldWithin is more than two faults in a row take.
const toldWithin = 35 * time.Second

func (l *hubLoad) tally() (sum hubTally) {
	l.mu.Lock()
	defer l.mu.Unlock()
	next := func(times []time.Time, after time.Time) time.Duration {
		if i, _ := slices.BinarySearchFunc(times, after, time.Time.Compare); i < len(times) {
			return times[i].Sub(after)
		}
		return time.Hour
	}

	for _, client := range l.clients {
		for _, e := range l.taken[client.channel] {
			switch told := next(client.told, e.at); {
			case client.got[e.hubEvent]:
				sum.Got++
			case told < toldWithin:
				sum.Told++
				sum.LatestTold = max(sum.LatestTold, told)
			default:
				sum.Untold++
				sum.Example = fmt.Sprint("channel ", client.channel, e.hubEvent, e.at, told)
			}
		}
	}
	return sum
}

// finish ends the load when the faults are over, and judges.
func (l *hubLoad) finish() (found []harness.Violation) {
	t := l.c.T
	l.calm.Store(true)
	harness.Until(t, func() bool { return l.presenceDiffers() == "" }, l.presenceDiffers)
	l.silent.Store(true)

	ctx, cancel := context.WithTimeout(t.Context(), toldWithin)
	defer cancel()
	sum := hubTally{Untold: 1}
	for sum.Untold > 0 && harness.Pause(ctx, time.Second) { // what is on its way counts as got, not as told
		sum = l.tally()
	}
	l.stop()

	t.Logf("events: %+v; %d returns recovered, %d were told", sum, l.recovered, l.notRecovered)
	t.Logf("%d events were known to be in the history of the node that a client came to", l.replayed)
	if l.checkEpochs(); sum.Untold > 0 {
		l.wrong = append(l.wrong, fmt.Sprintf("%d gaps were not told, such as %s", sum.Untold, sum.Example))
	}
	for _, text := range l.wrong {
		found = append(found, harness.Violation{Kind: harness.EventWrong, Text: text})
	}
	return found
}
