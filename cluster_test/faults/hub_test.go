package faults_test

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"pogod/cluster_test/harness"
)

// hubAddr is that of each node's hub, in its own network.
const hubAddr = "127.0.0.1:8081"

// hubApp configures the app "shop".
const hubApp = "[[websocket.app]]\nid = \"shop\"\nkey = \"app-key\"\nsecret = \"app secret\"\n"

// newHubs makes a cluster with the app "shop", which has these settings too.
func newHubs(t *testing.T, app string) *harness.Cluster {
	t.Helper()
	names := []string{"ant", "bee", "cat"}
	c := harness.NewCluster(t, harness.Build(t, ""), func(n *harness.Node) {
		n.Settings, names = fmt.Sprintf("name = %q\n", names[0]), names[1:]
		n.PHP = hubApp + app
	})
	hubsMeet(c)
	return c
}

func hubsMeet(c *harness.Cluster) {
	c.T.Helper()
	for _, n := range c.Nodes {
		harness.Eventually(c.T, "the hub has the other nodes as its peers", func() bool {
			status, _ := n.Get(c.T.Context(), "/metrics")
			return strings.Contains(string(status), fmt.Sprintf("pogod_websocket_peers %d\n", len(c.Nodes)-1))
		})
	}
}

func dialHub(n *harness.Node) (conn net.Conn, err error) {
	err = n.Within(func() (err error) {
		conn, err = net.DialTimeout("tcp", hubAddr, time.Second)
		return err
	})
	return conn, err
}

// balance returns the address of a load balancer, which takes the first of these nodes that listens.
func balance(t *testing.T, nodes ...*harness.Node) string {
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
				if hub, err := dialHub(n); err == nil {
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
	harness.NeedPusherJS(t)
	c := newHubs(t, "subscription_count = true\n")
	harness.CheckStockClients(t, balance(t, c.Nodes[0]), balance(t, c.Nodes[1]), balance(t, c.Nodes[2]))

	c.Nodes[2].Kill()
	if said := c.Nodes[0].Run("ws", "channels"); !strings.Contains(said, "no answer from cat") {
		t.Error(said)
	}
}

func TestNodesWithOtherAppsAreNamed(t *testing.T) {
	t.Parallel()
	c := newHubs(t, "")
	cat := c.Nodes[2]
	cat.Stop()
	cat.PHP = strings.Replace(cat.PHP, "app secret", "another secret", 1)
	cat.Up()

	harness.Eventually(t, "a note names the node", func() bool {
		status, _ := c.Nodes[0].Get(t.Context(), "/readyz")
		return strings.Contains(string(status), "cat has another secret")
	})
}

// pusher-js with the script of examples/recovery misses nothing while every node is restarted.
func TestRecoveryThroughARollingRestart(t *testing.T) {
	t.Parallel()
	harness.NeedPusherJS(t)
	c := newHubs(t, "")
	hub := balance(t, c.Nodes...)
	p := harness.StartPusher(t, hub, harness.StartSDK(t, hub).Auth, "app-key", "ada", nil)
	p.Do("recovery")
	p.Connected()
	p.Subscribe("private-a")

	sent, got := 0, 0
	publish := func(node int) {
		sent++
		c.Nodes[node%3].Run("ws", "publish", "private-a", "e", fmt.Sprint(sent))
	}
	hasAll := func() {
		for got < sent {
			got++
			h := p.Until("an event", func(h harness.Happening) bool { return h.What == "event" })
			if string(h.Data) != fmt.Sprint(got) {
				t.Fatalf("%s %s, want %d", h.Event, h.Data, got)
			}
		}
	}

	for i, n := range c.Nodes {
		n.Stop() // the first time that is the client's node
		publish(i + 1)
		hasAll()

		p.Do("disconnect")
		p.Until("it is away", func(h harness.Happening) bool { return h.State == "disconnected" })
		publish(i + 1)
		n.Up()
		hubsMeet(c)
		publish(i + 1)
		p.Do("connect")
		hasAll()
	}
}

func TestRecoveryAfterAHandlerHasThrown(t *testing.T) {
	t.Parallel()
	harness.NeedPusherJS(t)
	c := newHubs(t, "")
	p := harness.StartPusher(t, balance(t, c.Nodes...), "", "app-key", "ada", nil)
	p.Do("recovery")
	p.Connected()
	p.Subscribe("a")

	p.Do("throwOn a e")
	p.Until("the handler", func(h harness.Happening) bool { return h.What == "bound" })
	c.Nodes[0].Run("ws", "publish", "a", "e", "1")
	p.Until("its error", func(h harness.Happening) bool { return h.What == "thrown" })
	p.Do("disconnect")
	p.Until("it is away", func(h harness.Happening) bool { return h.State == "disconnected" })

	c.Nodes[0].Run("ws", "publish", "a", "e", "2")
	p.Do("connect")
	if h := p.Until("an event", func(h harness.Happening) bool { return h.What == "event" }); string(h.Data) != "2" {
		t.Errorf("%s %s, want 2", h.Event, h.Data)
	}
}

// Webhooks wait while their receiver fails, outlive all nodes, come once, and pass the SDK's check.
func TestWebhooks(t *testing.T) {
	t.Parallel()
	harness.NeedPusherJS(t)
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
	for _, n := range c.Nodes {
		harness.Check(c.T, n.Within(func() error {
			ln, err := net.Listen("tcp", "127.0.0.1:9000")
			go func() { _ = receiver.Serve(ln) }() // ended by Close
			return err
		}))
	}

	hub := balance(t, c.Nodes...)
	s := harness.StartSDK(t, hub)
	reports := func(event string) {
		t.Helper()
		harness.Eventually(t, event, func() bool { return len(hooks) > 0 })
		h := <-hooks
		s.Call(200, "["+event+"]", "checkWebhook", h.headers, h.body)
		s.Call(401, "", "checkWebhook", h.headers, h.body+" ")
	}

	p := harness.StartPusher(t, hub, s.Auth, "app-key", "ada", nil)
	p.Connected()
	p.Subscribe("open")
	harness.Eventually(t, "a webhook is refused", refused.Load)
	harness.Eventually(t, "doctor tells of it", func() bool {
		var found []byte
		_ = c.Nodes[0].Within(func() (err error) { // where the receiver is; other findings may make it exit with 1
			found, err = c.Nodes[0].Command("doctor", "--json").Output()
			return err
		})
		return strings.Contains(string(found), "pogod-webhooks: 127.0.0.1:9000 answers 502 Bad Gateway")
	})
	p.Do("unsubscribe open")
	p.Do("disconnect")
	for _, n := range c.Nodes {
		n.Kill()
	}
	up.Store(true)
	for _, n := range c.Nodes {
		n.Start()
	}
	reports(`{"name":"subscription_count","channel":"open","subscription_count":1}`)

	hubsMeet(c)
	p.Do("connect")
	p.Connected()
	p.Subscribe("presence-a")
	reports(`{"name":"member_added","channel":"presence-a","user_id":"ada"}`)
	p.Do("trigger presence-a client-x 1")
	reports(`{"name":"client_event","channel":"presence-a","user_id":"ada","event":"client-x","data":"1",` +
		`"socket_id":"` + p.ID + `"}`)
	p.Do("unsubscribe presence-a")
	reports(`{"name":"member_removed","channel":"presence-a","user_id":"ada"}`)
}
