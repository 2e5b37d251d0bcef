package mesh

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"pogod/wshub"
)

// answerWithin is how long other nodes have for their answers.
const answerWithin = 2 * time.Second

// Ask asks all nodes.
func (m *Mesh) Ask(a *wshub.LiveApp, q wshub.Question) wshub.Census {
	body, _ := json.Marshal(q) // of strings
	answers := map[string]chan []byte{}
	for _, p := range m.view.Load().peers {
		ticket, answer := m.tickets.Add(1), make(chan []byte, 1)
		m.questions.Store(ticket, answer)
		defer m.questions.Delete(ticket)
		p.send(&packet{verb: sayQuestion, app: a.ID, ticket: ticket, body: body})
		answers[p.node] = answer
	}

	all := a.OwnCensus(q)
	ctx, cancel := context.WithTimeout(context.Background(), answerWithin)
	defer cancel()
	for node, name := range m.Others() {
		var one wshub.Census
		if answers[node] == nil || json.Unmarshal(receive(ctx, answers[node]), &one) != nil {
			all.Unanswered = append(all.Unanswered, cmp.Or(name, node))
		}
		all.Add(one)
	}
	slices.Sort(all.Unanswered)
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
func (m *Mesh) answer(p *peer, k *packet) error {
	var q wshub.Question
	if err := json.Unmarshal(k.body, &q); err != nil {
		return err
	}

	a, ticket := m.apps[k.app], k.ticket
	m.running.Go(func() { // one for each signed request; ended by the peer's end at the latest
		var own wshub.Census
		p.awaitSpace()
		if a != nil {
			own = a.OwnCensus(q)
		}
		body, _ := json.Marshal(own) // of strings and numbers
		p.offer(&packet{verb: sayAnswer, ticket: ticket, body: body})
	})
	return nil
}

func (m *Mesh) answered(k *packet) {
	if answer, waits := m.questions.LoadAndDelete(k.ticket); waits {
		answer.(chan []byte) <- bytes.Clone(k.body)
	}
}
