package harness

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"time"

	"pogod/internal/link"
)

// Delivery is what a consumer holds.
type Delivery struct {
	ID       string `json:"id"`
	Queue    string `json:"queue"`
	Payload  string `json:"payload"`
	Attempts int    `json:"attempts"`
	Job      string `json:"job"`
	Ahead    bool   `json:"ahead"`

	Lease uint64 `json:"-"`
	n     int64
	plan  Plan
	dark  bool
}

// consumer is one thread of a worker.
type consumer struct {
	l       *load
	conn    int
	node    int
	worker  string
	rand    *rand.Rand
	answers ahead
}

// run takes deliveries until finish.
func (k *consumer) run() {
	var held *Delivery // when the last connection was lost
	for {
		c := k.l.dial(k.l.ctx, k.conn, k.node, 0, link.RoleWorker, k.worker)
		if c == nil {
			return
		}
		// A lease that ended with its node must not settle anything. One that came in the
		// dark may be given again.
		if held == nil || held.dark || k.rand.IntN(2) == 0 || k.settle(c, held, "ack", 0) {
			held = k.take(c)
		}
	}
}

// take handles one delivery after the other until the connection is lost, and returns
// what was held then.
func (k *consumer) take(c *client) *Delivery {
	l := k.l
	stop := context.AfterFunc(l.ctx, c.Close) // the node never ends a Next by itself
	defer stop()
	for {
		asked := l.rec.now()
		code, body, ok := l.call(c, "next", link.Request(nil, link.Next).String(k.worker))
		if !ok || code != 1 {
			l.noteLoss(c, "next")
			return nil
		}
		d := &Delivery{}
		lease, msg, err := link.ParseDelivery(body)
		if err == nil {
			err = json.Unmarshal(msg, d)
		}
		if err != nil {
			fmt.Fprintf(os.Stderr, "a delivery that cannot be read: %q: %v\n", body, err)
		}
		d.Lease = lease
		k.got(d, asked)
		if !k.handle(c, d) {
			return d
		}
	}
}

// got reads the plan of a delivery, and records that it came.
func (k *consumer) got(d *Delivery, asked int64) {
	l := k.l
	var ok bool
	d.n, d.plan, ok = ParsePayload(d.Payload)
	if !ok {
		fmt.Fprintf(os.Stderr, "a payload that was never pushed: %.200q\n", d.Payload)
		d.n = -1
	}
	l.rec.add(Event{
		What: EvGot, Conn: k.conn, N: d.n, Queue: word(d.Queue), Job: word(d.Job), Lease: d.Lease,
		Attempts: d.Attempts, Asked: asked,
	})

	if isFast(d.Queue) {
		l.addFastBacklog(d.Queue, -1)
	}
	l.mu.Lock()
	if l.jobs[d.n] == seenAccepted {
		l.backlog--
	}
	l.jobs[d.n] |= seenDelivered
	d.dark = l.dark
	l.cond.Broadcast()
	l.mu.Unlock()
}

// leaseGrace is how long after an attempt's time-out its lease is lost at the latest.
const leaseGrace = 5 * time.Second

// handle does with a delivery what its job's plan says; false means that the
// connection was lost meanwhile.
func (k *consumer) handle(c *client, d *Delivery) bool {
	l, first := k.l, d.Attempts == 1
	switch {
	case d.plan == planFail:
		return k.settle(c, d, "fail", 0)
	case d.plan == planExhaust, d.plan == planRelease && first:
		return k.settle(c, d, "release", 0)
	case d.plan == planPause && first:
		return k.settle(c, d, "release", time.Second)
	case d.plan == planForget, d.plan == planLeave && first:
		l.rec.add(Event{What: evLeft, Conn: k.conn, Job: word(d.Job), Lease: d.Lease})
		return true
	case d.plan == planStale && first:
		return k.settle(c, d, "release", 0) && k.settle(c, d, "ack", 0)
	case d.plan == planTwice:
		if !k.settle(c, d, "ack", 0) {
			return false
		}
	case d.plan == planSlow:
		Pause(l.ctx, time.Duration(k.rand.IntN(60))*time.Millisecond)
	case d.plan == planLong:
		Pause(l.ctx, time.Duration(1000+k.rand.IntN(7000))*time.Millisecond)
	case d.plan == planLate && first:
		hold := QueueRules[QueueLate].timeout + time.Duration(k.rand.IntN(300))*time.Millisecond
		if k.rand.IntN(2) == 0 {
			hold += leaseGrace
		}
		Pause(l.ctx, hold)
	case d.plan == planLate && l.spec.Overlap:
		Pause(l.ctx, QueueRules[QueueLate].timeout-50*time.Millisecond)
	}
	l.noteHandled(d)
	if d.plan == planSlow && k.worker == workerAhead {
		return k.keep(c, d) && k.settle(c, d, "ack", 0)
	}
	if d.Ahead {
		return k.ackAsync(c, d)
	}
	return k.settle(c, d, "ack", 0)
}

// settle makes one settling call; false means that the connection was lost.
func (k *consumer) settle(c *client, d *Delivery, verb string, delay time.Duration) bool {
	l := k.l
	var f link.Builder
	switch asFramework := k.worker == workerAhead && d.n%2 == 0; {
	case verb == "release" && asFramework:
		f = link.Request(nil, link.ReleaseAs).String(d.Queue).String(d.ID).
			String(payload(d.n, d.plan, k.rand.IntN(10))).String("").Int(delay.Milliseconds())
	case verb == "fail" && asFramework:
		f = link.Request(nil, link.FailAs).String(d.Queue).String(d.ID).String(d.Payload).String(failReason(d.n))
	case verb == "ack":
		f = link.Request(nil, link.Ack).String(d.Queue).String(d.ID)
	case verb == "release":
		f = link.Request(nil, link.Release).String(d.Queue).String(d.ID).Int(int64(delay / time.Second))
	case verb == "fail":
		f = link.Request(nil, link.Fail).String(d.Queue).String(d.ID).String(failReason(d.n))
	}
	e := Event{What: EvSettle, Conn: k.conn, Verb: verb, Job: word(d.Job), Lease: d.Lease, delay: delay.Milliseconds()}
	l.rec.add(e)
	code, _, ok := l.call(c, verb, f)
	e.What, e.Code = EvSettled, code
	k.answers.add(l.rec, l.rec.answer(e))
	if !ok {
		l.noteLoss(c, verb)
	}
	return ok
}

// noteHandled makes room for another push of planLate, if the delivery has that plan.
func (l *load) noteHandled(d *Delivery) {
	if d.plan == planLate {
		l.mu.Lock()
		l.late = max(0, l.late-1)
		l.mu.Unlock()
	}
}

// mayBeLate takes one of the few pushes of planLate, whose jobs hold a consumer for
// seconds.
func (l *load) mayBeLate() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.late >= l.spec.Late {
		return false
	}
	l.late++
	return true
}
