package wshub

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"
)

// The HTTP API answers for the cluster: each node counts its own sockets, and the one that was asked adds up.

// answerWithin is how long other nodes have for their answers.
const answerWithin = 2 * time.Second

// question is what each node is asked.
type question struct {
	Channels  []string `json:",omitempty"`
	Prefix    *string  `json:",omitempty"` // all channels with subscribers whose names have this prefix
	Users     bool     `json:",omitempty"` // with their members
	Cache     bool     `json:",omitempty"` // with their last events
	Terminate string   `json:",omitempty"` // a user whose sockets are to be closed
}

// census is the answer of one node, or of all.
type census struct {
	Connections int64
	Channels    map[string]channelCensus
	unanswered  []string // names of nodes
}

type channelCensus struct {
	Subscribers int        `json:"s,omitempty"`
	Users       []string   `json:"u,omitempty"` // sorted
	Cache       *cacheInfo `json:"c,omitempty"`
}

type cacheInfo struct {
	Data string `json:"data"`
	TTL  int    `json:"ttl"` // seconds
}

// ask asks all nodes.
func (a *app) ask(q question) census {
	m := a.hub.mesh
	if !a.hub.clustered() {
		return a.ownCensus(q)
	}

	body, _ := json.Marshal(q) // of strings
	answers := map[string]chan []byte{}
	for _, p := range m.view.Load().peers {
		ticket, answer := m.tickets.Add(1), make(chan []byte, 1)
		m.questions.Store(ticket, answer)
		defer m.questions.Delete(ticket)
		p.send(&packet{verb: sayQuestion, app: a.ID, ticket: ticket, body: body})
		answers[p.node] = answer
	}

	all := a.ownCensus(q)
	ctx, cancel := context.WithTimeout(context.Background(), answerWithin)
	defer cancel()
	for node, name := range m.Others() {
		var one census
		if answers[node] == nil || json.Unmarshal(receive(ctx, answers[node]), &one) != nil {
			all.unanswered = append(all.unanswered, cmp.Or(name, node))
		}
		all.add(one)
	}
	slices.Sort(all.unanswered)
	return all
}

// receive returns an answer that is there or comes in time, else nil.
func receive(ctx context.Context, answer chan []byte) []byte {
	if len(answer) > 0 {
		return <-answer
	}
	select {
	case body := <-answer:
		return body
	case <-ctx.Done():
		return nil
	}
}

// answer answers a peer's question on a new goroutine, because listing all channels would hold up the reader.
func (m *mesh) answer(p *peer, k *packet) error {
	var q question
	if err := json.Unmarshal(k.body, &q); err != nil {
		return err
	}

	a, ticket := m.hub.apps[k.app], k.ticket
	m.running.Go(func() { // one for each signed request; ended by the peer's end at the latest
		var own census
		p.awaitSpace()
		if a != nil {
			own = a.ownCensus(q)
		}
		body, _ := json.Marshal(own) // of strings and numbers
		p.offer(&packet{verb: sayAnswer, ticket: ticket, body: body})
	})
	return nil
}

func (m *mesh) answered(k *packet) {
	if answer, waits := m.questions.LoadAndDelete(k.ticket); waits {
		answer.(chan []byte) <- bytes.Clone(k.body)
	}
}

func (c *census) add(other census) {
	c.Connections += other.Connections
	for name, theirs := range other.Channels {
		sum := c.Channels[name]
		sum.Subscribers += theirs.Subscribers
		sum.Users = append(sum.Users, theirs.Users...)
		slices.Sort(sum.Users)
		sum.Users = slices.Compact(sum.Users)
		sum.Cache = cmp.Or(sum.Cache, theirs.Cache)
		c.Channels[name] = sum
	}
}

func (a *app) ownCensus(q question) census {
	if q.Terminate != "" {
		a.hub.terminate(a, q.Terminate)
	}

	own := census{Connections: a.connections.Load(), Channels: map[string]channelCensus{}}
	for _, name := range q.Channels {
		c := a.enter(name)
		own.Channels[name] = c.census(q)
		c.leave()
	}
	if q.Prefix == nil {
		return own
	}

	for _, c := range a.appendChannels(nil) {
		if c.internal() || !strings.HasPrefix(c.name, *q.Prefix) {
			continue
		}
		if one := c.census(q); one.Subscribers > 0 || one.Cache != nil {
			own.Channels[c.name] = one
		}
	}
	return own
}

func (c *channel) census(q question) channelCensus {
	c.mu.Lock()
	defer c.mu.Unlock()

	one := channelCensus{Subscribers: c.subscribers}
	for id, m := range c.members {
		if q.Users && m.here() {
			one.Users = append(one.Users, id)
		}
	}
	slices.Sort(one.Users)

	cache := &c.app.hub.cache
	if last := cache.last(c); q.Cache && last != nil && c.source == nil { // the home has the newest
		one.Cache = &cacheInfo{TTL: int(cache.ttl(last) / time.Second)}
		_ = json.Unmarshal(payload(last.frame), one.Cache) // takes its "data"
	}
	return one
}
