package cluster_test

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

// hubAddr is that of each node's hub, in its own network.
const hubAddr = "127.0.0.1:8081"

// hubApp configures the app "shop".
const hubApp = "[[websocket.app]]\nid = \"shop\"\nkey = \"app-key\"\nsecret = \"app secret\"\n"

// newHubs makes a cluster with the app "shop", which has these settings too.
func newHubs(t *testing.T, app string) *cluster {
	t.Helper()
	notTwice(t)
	names := []string{"ant", "bee", "cat"}
	c := newCluster(t, build(t, ""), func(n *node) {
		n.settings, names = fmt.Sprintf("name = %q\n", names[0]), names[1:]
		n.php = hubApp + app
	})
	c.hubsMeet()
	return c
}

func (c *cluster) hubsMeet() {
	c.t.Helper()
	for _, n := range c.nodes {
		eventually(c.t, "the hub has two peers", func() bool {
			status, _ := n.get(c.t.Context(), "/metrics")
			return strings.Contains(string(status), "pogod_websocket_peers 2")
		})
	}
}

func (n *node) dialHub() (conn net.Conn, err error) {
	err = n.within(func() (err error) {
		conn, err = net.DialTimeout("tcp", hubAddr, time.Second)
		return err
	})
	return conn, err
}

// balance returns the address of a load balancer, which takes the first of these nodes that listens.
func balance(t *testing.T, nodes ...*node) string {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	pipe := func(to, from net.Conn) {
		_, _ = io.Copy(to, from)
		to.Close()
	}

	go func() { // ended by the listener, and the pipes by either side
		for client, err := ln.Accept(); err == nil; client, err = ln.Accept() {
			for _, n := range nodes {
				if hub, err := n.dialHub(); err == nil {
					go pipe(hub, client)
					go pipe(client, hub)
					break
				}
			}
		}
	}()
	return ln.Addr().String()
}

func TestPusherClientsOnThreeNodes(t *testing.T) {
	t.Parallel()
	needPusherJS(t)
	c := newHubs(t, "subscription_count = true\n")
	testStockClients(t, balance(t, c.nodes[0]), balance(t, c.nodes[1]), balance(t, c.nodes[2]))

	c.nodes[2].kill()
	if said := c.nodes[0].run("ws", "channels"); !strings.Contains(said, "no answer from cat") {
		t.Error(said)
	}
}

func TestNodesWithOtherAppsAreNamed(t *testing.T) {
	t.Parallel()
	c := newHubs(t, "")
	cat := c.nodes[2]
	cat.stop()
	cat.php = strings.Replace(cat.php, "app secret", "another secret", 1)
	cat.up()

	eventually(t, "a note names the node", func() bool {
		status, _ := c.nodes[0].get(t.Context(), "/readyz")
		return strings.Contains(string(status), "cat has another secret")
	})
}

// pusher-js with the script of examples/recovery misses nothing while every node is restarted.
func TestRecoveryThroughARollingRestart(t *testing.T) {
	t.Parallel()
	needPusherJS(t)
	c := newHubs(t, "")
	hub := balance(t, c.nodes...)
	p := startPusher(t, hub, startSDK(t, hub).auth, "app-key", "ada", nil)
	p.do("recovery")
	p.connected()
	p.subscribe("private-a")

	sent, got := 0, 0
	publish := func(node int) {
		sent++
		c.nodes[node%3].run("ws", "publish", "private-a", "e", fmt.Sprint(sent))
	}
	hasAll := func() {
		for got < sent {
			got++
			h := p.until("an event", func(h happening) bool { return h.What == "event" })
			if string(h.Data) != fmt.Sprint(got) {
				t.Fatalf("%s %s, want %d", h.Event, h.Data, got)
			}
		}
	}

	for i, n := range c.nodes {
		n.stop() // the first time that is the client's node
		publish(i + 1)
		hasAll()

		p.do("disconnect")
		p.until("it is away", func(h happening) bool { return h.State == "disconnected" })
		publish(i + 1)
		n.up()
		c.hubsMeet()
		publish(i + 1)
		p.do("connect")
		hasAll()
	}
}

func TestRecoveryAfterAHandlerHasThrown(t *testing.T) {
	t.Parallel()
	needPusherJS(t)
	c := newHubs(t, "")
	p := startPusher(t, balance(t, c.nodes...), "", "app-key", "ada", nil)
	p.do("recovery")
	p.connected()
	p.subscribe("a")

	p.do("throwOn a e")
	p.until("the handler", func(h happening) bool { return h.What == "bound" })
	c.nodes[0].run("ws", "publish", "a", "e", "1")
	p.until("its error", func(h happening) bool { return h.What == "thrown" })
	p.do("disconnect")
	p.until("it is away", func(h happening) bool { return h.State == "disconnected" })

	c.nodes[0].run("ws", "publish", "a", "e", "2")
	p.do("connect")
	if h := p.until("an event", func(h happening) bool { return h.What == "event" }); string(h.Data) != "2" {
		t.Errorf("%s %s, want 2", h.Event, h.Data)
	}
}

// Webhooks wait while their receiver fails, outlive all nodes, come once, and pass the SDK's check.
func TestWebhooks(t *testing.T) {
	t.Parallel()
	needPusherJS(t)
	c := newHubs(t, `webhook_url = "http://127.0.0.1:9000/hooks"
webhook_events = ["member_added", "member_removed", "client_event", "subscription_count"]
`)
	type hook struct {
		headers map[string]string
		body    string
	}
	var up, refused atomic.Bool
	hooks := make(chan hook, 100)
	receiver := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !up.Load() {
			refused.Store(true)
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		body, _ := io.ReadAll(r.Body)
		h := hook{map[string]string{}, string(body)}
		for name := range r.Header {
			h.headers[strings.ToLower(name)] = r.Header.Get(name)
		}
		hooks <- h
	})}
	defer receiver.Close()
	for _, n := range c.nodes {
		c.lan.must(n.within(func() error {
			ln, err := net.Listen("tcp", "127.0.0.1:9000")
			go func() { _ = receiver.Serve(ln) }() // ended by Close
			return err
		}))
	}

	hub := balance(t, c.nodes...)
	s := startSDK(t, hub)
	reports := func(event string) {
		t.Helper()
		eventually(t, event, func() bool { return len(hooks) > 0 })
		h := <-hooks
		s.call(200, "["+event+"]", "checkWebhook", h.headers, h.body)
		s.call(401, "", "checkWebhook", h.headers, h.body+" ")
	}

	p := startPusher(t, hub, s.auth, "app-key", "ada", nil)
	p.connected()
	p.subscribe("open")
	eventually(t, "a webhook is refused", refused.Load)
	eventually(t, "doctor tells of it", func() bool {
		var found []byte
		_ = c.nodes[0].within(func() (err error) { // where the receiver is; other findings may make it exit with 1
			found, err = c.nodes[0].command("doctor", "--json").Output()
			return err
		})
		return strings.Contains(string(found), "pogod-webhooks: 127.0.0.1:9000 answers 502 Bad Gateway")
	})
	p.do("unsubscribe open")
	p.do("disconnect")
	for _, n := range c.nodes {
		n.kill()
	}
	up.Store(true)
	for _, n := range c.nodes {
		n.start()
	}
	reports(`{"name":"subscription_count","channel":"open","subscription_count":1}`)

	c.hubsMeet()
	p.do("connect")
	p.connected()
	p.subscribe("presence-a")
	reports(`{"name":"member_added","channel":"presence-a","user_id":"ada"}`)
	p.do("trigger presence-a client-x 1")
	reports(`{"name":"client_event","channel":"presence-a","user_id":"ada","event":"client-x","data":"1",` +
		`"socket_id":"` + p.id + `"}`)
	p.do("unsubscribe presence-a")
	reports(`{"name":"member_removed","channel":"presence-a","user_id":"ada"}`)
}
