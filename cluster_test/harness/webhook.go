package harness

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"slices"
	"sync"
	"testing"
)

// Notice is what a Webhook keeps of a post.
type Notice struct{ ID, Kind, Subject, State string }

// Webhook receives notices. Its zero value is ready for use.
type Webhook struct {
	mu    sync.Mutex // guards heard
	heard []Notice
}

func (w *Webhook) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	var n Notice
	if json.NewDecoder(r.Body).Decode(&n) == nil && !slices.Contains(w.heard, n) { // a post may be repeated
		w.heard = append(w.heard, n)
	}
}

// Heard lists the notices so far.
func (w *Webhook) Heard() []Notice {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.heard)
}

// Await waits until the notices of a kind about one thing have just these states.
func (w *Webhook) Await(t *testing.T, kind, subject string, states ...string) {
	t.Helper()
	isOther := func(n Notice) bool { return n.Kind != kind || n.Subject != subject }
	hasState := func(n Notice, state string) bool { return n.State == state }
	Until(t, func() bool { return slices.EqualFunc(slices.DeleteFunc(w.Heard(), isOther), states, hasState) },
		func() string { return fmt.Sprintf("the webhook has %q, want %s %q", w.Heard(), kind, states) })
}

// HearNotices listens at 127.0.0.1:9000 on each host of the cluster's LAN.
func (c *Cluster) HearNotices() *Webhook {
	w := new(Webhook)
	receiver := &http.Server{Handler: w}
	c.T.Cleanup(func() { receiver.Close() })
	for _, host := range c.LAN.Hosts {
		Check(c.T, host.Do(func() error {
			ln, err := net.Listen("tcp", "127.0.0.1:9000")
			if err == nil {
				go func() { _ = receiver.Serve(ln) }() // ended by Close
			}
			return err
		}))
	}
	return w
}
