package faults_test

import (
	"context"
	"fmt"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
)

const (
	churnChannels = 8
	churnPace     = 200 * time.Millisecond // between two probes of one node
)

// churnProbes tries for one lock on each node, and publishes there to a subscriber on a voter. No call may fail.
type churnProbes struct {
	c       *harness.Cluster
	stop    []func() // by node; it waits for the probe that is under way
	count   atomic.Int64
	missed  atomic.Int64
	awaited sync.Map // an event's data to a channel that is closed when it arrives

	mu      sync.Mutex // guards the rest
	calls   []*harness.KeyCall
	slowest time.Duration // of the events
}

func startChurnProbes(c *harness.Cluster) *churnProbes {
	p := &churnProbes{c: c, stop: make([]func(), len(c.Nodes))}
	ws, _, err := openSocket(c.Nodes[0])
	harness.Check(c.T, err)
	c.T.Cleanup(func() { ws.Close() })
	for i := range churnChannels {
		data := map[string]string{"channel": fmt.Sprint("c", i)}
		harness.Check(c.T, ws.WriteJSON(map[string]any{"event": "pusher:subscribe", "data": data}))
	}

	var subscribed atomic.Int64
	go func() { // ended with the socket
		for f := new(hubFrame); ws.ReadJSON(f) == nil; {
			switch f.Event {
			case "pusher_internal:subscription_succeeded":
				subscribed.Add(1)
			case "pusher:ping":
				_ = ws.WriteJSON(map[string]string{"event": "pusher:pong"}) // or the next read fails
			case "pusher:missed":
				p.missed.Add(1)
			case "e":
				if arrived, ok := p.awaited.LoadAndDelete(f.Data); ok {
					close(arrived.(chan struct{}))
				}
			}
		}
	}()
	harness.Eventually(c.T, "it has subscribed", func() bool { return subscribed.Load() == churnChannels })

	for i := range c.Nodes {
		p.start(i)
	}
	return p
}

func (p *churnProbes) start(node int) {
	n := p.c.Nodes[node]
	locks, events := &harness.KeyCaller{Socket: n.Socket()}, n.Caller(link.RolePHP, "")
	ctx, cancel := context.WithCancel(n.T.Context())
	var running sync.WaitGroup
	p.stop[node] = func() { cancel(); running.Wait() }
	n.T.Cleanup(p.stop[node])

	running.Go(func() { // ended by stop
		defer locks.Close()
		for open := true; open; open = harness.Pause(ctx, churnPace) {
			number := p.count.Add(1)
			p.publish(events, node, number)
			call := harness.KeyCall{Verb: harness.Acquire, Key: "lock", Owner: fmt.Sprint(number), Node: node}
			if p.lock(locks, call) {
				call.Verb = harness.Release
				p.lock(locks, call)
			}
		}
	})
}

func (p *churnProbes) lock(k *harness.KeyCaller, call harness.KeyCall) (done bool) {
	if !k.Make(&call).Decided() {
		p.c.T.Error(&call)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.calls = append(p.calls, &call)
	return call.Done()
}

// publish publishes an event, and waits until the subscriber has it.
func (p *churnProbes) publish(k *harness.Caller, node int, number int64) {
	data, arrived, began := strconv.FormatInt(number, 10), make(chan struct{}), time.Now()
	p.awaited.Store(data, arrived)
	channel := fmt.Sprint("c", number%churnChannels)
	code, _ := k.Call(link.Request(nil, link.Publish).String("shop").String(channel).String("e").String(data))
	if code != 0 {
		k.T.Errorf("node %d has answered an event with %d", node, code)
		return
	}

	select {
	case <-arrived:
	case <-time.After(harness.ReadyWithin):
		k.T.Errorf("event %s of node %d is lost", data, node)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.slowest = max(p.slowest, time.Since(began))
}

// judge ends the probes. A killed node may have had unsent events, so each voter may tell each channel of its death.
func (p *churnProbes) judge(kills int) {
	for _, stop := range p.stop {
		stop()
	}

	t, missed := p.c.T, int(p.missed.Load())
	t.Logf("%d events, the slowest in %s; %d pusher:missed on %d channels after %d kills; %d calls for the lock",
		p.count.Load(), p.slowest, missed, churnChannels, kills, len(p.calls))
	if missed > kills*churnChannels*voters {
		t.Error("the kills do not explain so many pusher:missed")
	}
	for _, v := range harness.CheckKeys(p.calls) {
		t.Error(v)
	}
}
