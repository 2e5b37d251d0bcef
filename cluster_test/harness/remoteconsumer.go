package harness

import (
	"fmt"
	"math"
	"slices"
	"sync"
	"testing"
	"time"

	jobs "pogod/queue"

	"pogod/internal/testseed"
)

const (
	// noNode is the node of a remote worker in the record. No fault strikes it, so none excuses the loss of a lease.
	noNode = math.MaxInt32

	remoteConsumers = 2                      // of each queue
	remoteRest      = 100 * time.Millisecond // before each poll, and before a call is repeated
	remoteTimeout   = time.Hour              // it outlasts all faults
)

// sharedQueues are those from which the load's remote workers take jobs. They need nodes with FastWay.
var sharedQueues = []string{QueueNow, QueueLater, QueueLate, QueueTight, queueAhead, queueBatched}

// remoteConsumer is a remote worker that writes the same record as a consumer. Only its own calls end its leases.
type remoteConsumer struct {
	consumer
	queue string
	nodes *balancer

	acceptsNext bool      // the cluster lets an ack accept the next job
	next        *Delivery // that the last ack has accepted
}

// startRemoteConsumers numbers their connections from -1 downwards.
func (l *load) startRemoteConsumers(consumers *sync.WaitGroup) {
	for i, queue := range slices.Repeat(sharedQueues, remoteConsumers) {
		k := &remoteConsumer{
			consumer: consumer{l: l, conn: -1 - i, worker: fmt.Sprint("load-", i)},
			queue:    queue,
			nodes:    newBalancer(l.ctx, l.spec.Sockets),
		}
		consumers.Go(k.run) // ended by stop, once its job is settled
	}
}

// run ends with the pushes, so that its polls add nothing to the log while the nodes' last states are compared.
func (k *remoteConsumer) run() {
	k.l.rec.add(Event{What: evDial, Conn: k.conn, Node: noNode})
	for Pause(k.l.pushing, remoteRest) {
		asked := k.l.rec.now()
		for d := k.take(); d != nil; d = k.takeNext() {
			_, d.Lease, _ = jobs.ParseDeliveryID(d.ID)
			k.got(d, asked)
			asked = k.l.rec.now()
			k.handle(d)
		}
	}
}

// takeNext returns the job that the last ack has accepted. Now and then it gives that back, as a worker that rests.
func (k *remoteConsumer) takeNext() *Delivery {
	d := k.next
	k.next = nil
	if d != nil && testseed.N(4) == 0 {
		k.call(d, "release", map[string]any{"cause": "unstarted"})
		return nil
	}
	return d
}

// take returns nil if there was no offer, or if it has gone back.
func (k *remoteConsumer) take() *Delivery {
	poll := map[string]any{"worker": k.worker, "queues": []string{k.queue}, "wait": 1}
	offer := k.nodes.try("/offers", poll, PushTimeout/2).Offer
	if offer == nil {
		return nil
	}
	return k.accept(offer)
}

func (k *remoteConsumer) accept(offer *Offered) *Delivery {
	accept := map[string]any{"worker": k.worker, "timeout": remoteTimeout.Seconds()}
	a := k.nodes.ask("/queues/"+k.queue+"/offers/"+offer.ID+"/accept", accept)
	if !a.isAccepted {
		return nil
	}
	k.acceptsNext = a.AcceptsNext
	return &a.Delivery
}

// handle follows the job's plan, without its pauses. It acks only once, because no node remembers a remote ack.
func (k *remoteConsumer) handle(d *Delivery) {
	switch first := d.Attempts == 1; {
	case d.plan == planFail:
		k.settle(d, Event{Verb: "fail"}, map[string]any{"reason": failReason(d.n)})
	case d.plan == planExhaust, d.plan == planRelease && first:
		k.release(d, 0)
	case d.plan == planPause && first:
		k.release(d, time.Second)
	case d.plan == planForget, d.plan == planLeave && first:
		k.note(d, Event{What: evLeft})
		k.call(d, "release", map[string]any{"cause": "abandoned"})
		k.note(d, Event{What: evAbandoned})
	case d.plan == planStale && first:
		k.release(d, 0)
		k.ackInVain(d)
	default:
		k.l.noteHandled(d)
		k.settle(d, Event{Verb: "ack"}, k.ackBody())
	}
}

func (k *remoteConsumer) ackBody() map[string]any {
	if !k.acceptsNext || k.l.pushing.Err() != nil {
		return map[string]any{}
	}
	return map[string]any{"next": map[string]any{
		"worker": k.worker, "queues": []string{k.queue}, "accept": true, "timeout": remoteTimeout.Seconds(),
	}}
}

func (k *remoteConsumer) release(d *Delivery, delay time.Duration) {
	k.settle(d, Event{Verb: "release", delay: delay.Milliseconds()}, map[string]any{"delay": delay.Seconds()})
}

// settle records all tries as one call. If a repeat finds the lease gone, an earlier try must have been accepted.
func (k *remoteConsumer) settle(d *Delivery, call Event, body map[string]any) {
	call.What = EvSettle
	k.note(d, call)

	a := k.call(d, call.Verb, body)
	a.isAccepted = a.isAccepted || a.NotHeld && a.isRepeat
	k.note(d, Event{What: EvSettled, Verb: call.Verb, Code: a.code()})

	k.next = a.Next
	if a.Offer != nil {
		k.next = k.accept(a.Offer)
	}
}

func (k *remoteConsumer) ackInVain(d *Delivery) {
	k.note(d, Event{What: EvSettle, Verb: "ack"})
	a := k.call(d, "ack", map[string]any{})
	k.note(d, Event{What: EvSettled, Verb: "ack", Code: a.code()})
}

func (k *remoteConsumer) call(d *Delivery, verb string, body map[string]any) workerAnswer {
	return k.nodes.ask("/queues/"+k.queue+"/deliveries/"+d.ID+"/"+verb, body)
}

func (k *remoteConsumer) note(d *Delivery, e Event) {
	e.Conn = k.conn
	e.Job = word(d.Job)
	e.Lease = d.Lease
	k.l.rec.add(e)
}

// RequireRemoteShares fails the test unless remote workers have had jobs of each queue. A short run may lack some.
func (r *Report) RequireRemoteShares(t *testing.T) {
	t.Helper()
	if len(r.remote) < len(sharedQueues) {
		Errorf(t, "of the queues %q, remote workers have had jobs only from these: %v", sharedQueues, r.remote)
	}
}
