package harness

import (
	"encoding/json"
	"testing"
	"time"

	"pogod/internal/link"
)

// Each promise about three nodes that is not a matter of chance has a test that bears its
// name. Each starts a cluster.

// Caller is a connection of a test's own.
type Caller struct {
	T *testing.T
	C *link.Client
}

// Caller connects to the node.
func (n *Node) Caller(role link.Role, name string) *Caller {
	n.T.Helper()
	c, err := link.Dial(n.T.Context(), n.Socket(), role, name)
	if err != nil {
		n.T.Fatal(err)
	}
	n.T.Cleanup(c.Close)
	return &Caller{n.T, c}
}

// Call makes a call, which may take long but not for ever.
func (k *Caller) Call(f link.Builder) (code int, body []byte) {
	stop := time.AfterFunc(DrainWithin, k.C.Close)
	defer stop.Stop()
	answer, body, err := k.C.Call(f)
	if err != nil {
		k.T.Error(err)
		return codeLost, nil
	}
	return int(answer), body
}

// PushAnswer is that to a push.
type PushAnswer struct {
	Code        int
	ID, Message string
	Took        time.Duration
}

// Push pushes a job without a delay, and returns the answer.
func (k *Caller) Push(queue, payload string) (a PushAnswer) {
	begin := time.Now()
	code, body := k.Call(link.Request(nil, link.Push).String(queue).String(payload).Int(0))
	var doc struct{ ID, Message string }
	if err := json.Unmarshal(body, &doc); err != nil && body != nil {
		k.T.Errorf("%v: %q", err, body)
	}
	return PushAnswer{code, doc.ID, doc.Message, time.Since(begin)}
}

// MustPush pushes, which must be accepted.
func (k *Caller) MustPush(queue, payload string) PushAnswer {
	k.T.Helper()
	a := k.Push(queue, payload)
	if a.Code != 1 {
		k.T.Fatalf("a push was answered %+v", a)
	}
	return a
}

// Next takes a delivery of the worker ext.
func (k *Caller) Next() *Delivery {
	code, body := k.Call(link.Request(nil, link.Next).String(WorkerExt))
	d := &Delivery{}
	_, msg, err := link.ParseDelivery(body)
	if err == nil {
		err = json.Unmarshal(msg, d)
	}
	if code != 1 || err != nil {
		k.T.Errorf("next was answered %d: %v", code, err)
	}
	return d
}

// Ack acks a delivery, and returns the code of the answer.
func (k *Caller) Ack(d *Delivery) int {
	code, _ := k.Call(link.Request(nil, link.Ack).String(d.Queue).String(d.ID))
	return code
}
