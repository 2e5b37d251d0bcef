package faults_test

import (
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/queue"
)

// The consumers of the loads of limits and of options take some of their turns as remote workers. So both kinds of
// worker meet in each of those queues, and the same checks judge them.

// remoteTurns is one in how many turns is remote.
const remoteTurns = 4

// taken is a delivery as its consumer gets it. Its ID is "" if there was none.
type taken struct {
	ID, Payload, Group string
	Attempts           int
}

// settlement is a call that ends an attempt.
type settlement struct {
	end   harness.Ending
	delay time.Duration // of a release, in whole seconds, or of a postponement
	holds string        // of a postponement
}

// asRemote makes the client a remote worker until end is called. It polls n, and repeats a call on any node.
func (k *optionClient) asRemote(c *harness.Cluster, n *harness.Node) (end func()) {
	k.remote = &remoteCaller{ctx: c.T.Context(), nodes: c.Nodes, via: atSocket}
	k.polled = n
	return func() {
		k.remote.close()
		k.remote = nil
	}
}

// take asks for a job. A remote worker lets its offer wait for so long as it hesitates.
func (k *optionClient) take(name string, wait, hesitates time.Duration) (got taken) {
	if k.remote == nil {
		k.ask(link.Request(nil, link.Reserve).String(name).Int(wait.Milliseconds()), &got)
		return got
	}

	k.remote.close()
	k.remote.transport = atSocket.transportTo(k.polled)
	offer := k.remote.try(polling("consumer", wait, name), wait+answerWithin).Offer
	if offer == nil {
		return got
	}
	harness.Pause(k.remote.ctx, hesitates)
	if k.IntN(10) == 0 {
		k.remote.askImpatiently(offer.declining())
		return got
	}

	a := k.remote.askImpatiently(offer.accepting("consumer", 0))
	return taken{a.ID, a.Payload, a.Group, a.Attempts}
}

// settle reports whether the call is known to be accepted.
func (k *optionClient) settle(d *queue.Delivery, s settlement) bool {
	if k.remote == nil {
		return k.ask(s.frame(d), nil)
	}
	a := k.remote.askImpatiently(remoteID{d.Queue, d.ID()}.calling(string(s.end), s.body()))
	return a.accepted()
}

func (s settlement) frame(d *queue.Delivery) link.Builder {
	switch s.end {
	case harness.EndRelease:
		return settling(link.Release, d).Int(int64(s.delay / time.Second))
	case harness.EndPostpone:
		return settling(link.Postpone, d).Int(s.delay.Milliseconds()).String(s.holds)
	case harness.EndFail:
		return settling(link.Fail, d).String("on purpose")
	}
	return settling(link.Ack, d)
}

func (s settlement) body() jsonObject {
	switch s.end {
	case harness.EndRelease:
		return jsonObject{"delay": s.delay.Seconds()}
	case harness.EndPostpone:
		return jsonObject{"delay": s.delay.Seconds(), "hold": s.holds}
	case harness.EndFail:
		return jsonObject{"reason": "on purpose"}
	}
	return jsonObject{}
}
