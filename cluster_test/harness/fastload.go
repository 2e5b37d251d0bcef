package harness

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/internal/link"
	jobs "pogod/queue"
)

// The queues of the fast way, and the worker with work_ahead. Only a node with FastWay has them.
const (
	queueAhead   = "ahead"
	queueBatched = "batched"
	workerAhead  = "ext-ahead"
)

func isFast(queue string) bool { return queue == queueAhead || queue == queueBatched }

const (
	fastConsumers  = 2   // of each queue on each node: so few that jobs wait for them
	fastPush       = 60  // jobs of one push
	maxFastBacklog = 600 // of each queue
	maxBatch       = 40

	// The time between two pushes of a producer: in a burst or without a rate, and otherwise.
	fastBurstPause = 30 * time.Millisecond
	fastPause      = time.Second
)

// startFastWay starts its producers and consumers on every node. Their connections have the numbers from conn.
func (l *load) startFastWay(conn int, producers, consumers *sync.WaitGroup) {
	next := func() (int, *rand.Rand) {
		conn++
		return conn - 1, rand.New(rand.NewPCG(l.spec.Seed, uint64(conn-1)))
	}
	for node := range l.nodes {
		for _, queue := range []string{queueAhead, queueBatched} {
			id, r := next()
			producers.Go(func() { l.produceMany(id, node, queue, r) }) // ended by stop
		}
		for range fastConsumers {
			one, many := &consumer{l: l, node: node, worker: workerAhead}, &consumer{l: l, node: node}
			one.conn, one.rand = next()
			many.conn, many.rand = next()
			consumers.Go(one.run)         // ended by finish
			consumers.Go(many.runBatches) // likewise
		}
	}
}

// produceMany pushes to a queue of the fast way until stop. It waits for its node.
func (l *load) produceMany(conn, node int, queue string, r *rand.Rand) {
	calls := conn // so that the producers begin with different ones
	for l.pushing.Err() == nil {
		c := l.dial(l.pushing, conn, node, 0, link.RoleTool, "load")
		if c == nil {
			return
		}
		for connected := true; connected && l.manyDue(queue); calls++ {
			connected = l.pushMany(c, queue, manyPushers[calls%len(manyPushers)], r)
		}
		c.Close()
	}
}

// manyDue waits until the next push is due; false means that it is time to stop.
func (l *load) manyDue(queue string) bool {
	for since := time.Now(); Pause(l.pushing, fastBurstPause); {
		l.mu.Lock()
		due := l.spec.Rate == 0 || l.isHeld || time.Now().Before(l.burst) || time.Since(since) >= fastPause
		room := l.fastBacklog[queue] < maxFastBacklog
		l.mu.Unlock()
		if due && room {
			return true
		}
	}
	return false
}

// addFastBacklog counts jobs that wait. It is an estimate, which errs towards too few.
func (l *load) addFastBacklog(queue string, n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fastBacklog[queue] = max(0, l.fastBacklog[queue]+n)
}

// fastPlan draws a plan. Nearly all jobs must be short, or none would be reserved ahead.
func fastPlan(r *rand.Rand) Plan {
	rare := []Plan{planRelease, planRelease, planFail, planExhaust, planLeave, planSlow}
	if i := r.IntN(300); i < len(rare) {
		return rare[i]
	}
	return planAck
}

// manyPusher is a call that pushes several jobs.
type manyPusher struct {
	name    string
	request func(queue string, payloads []string) link.Builder
}

var manyPushers = []manyPusher{{"push-many", pushManyRequest}, {"push-each", PushEachRequest}}

func pushManyRequest(queue string, payloads []string) link.Builder {
	return link.Request(nil, link.PushMany).String(queue).Bytes(appendFields(nil, payloads...)).String("")
}

// PushEachRequest is the call of pogo_queue_push_each for payloads without options.
func PushEachRequest(queue string, payloads []string) link.Builder {
	var pushes []byte
	for _, p := range payloads {
		pushes = appendFields(pushes, queue, string(appendFields(nil, p)), "")
	}
	return link.Request(nil, link.PushEach).Bytes(pushes)
}

// pushMany makes one call, which the record has as a push for each job; false means that the connection was lost.
func (l *load) pushMany(c *client, queue string, by manyPusher, r *rand.Rand) bool {
	l.mu.Lock()
	first := l.number + 1
	l.number += fastPush
	l.mu.Unlock()
	l.addFastBacklog(queue, fastPush)

	var payloads []string
	for i := range int64(fastPush) {
		plan := fastPlan(r)
		payloads = append(payloads, payload(first+i, plan, r.IntN(10)))
		l.rec.add(Event{What: evPush, Conn: c.conn, N: first + i, Queue: queue, Plan: plan})
	}
	code, body, ok := l.call(c, by.name, by.request(queue, payloads))

	var answer struct {
		IDs     []string // of push-many
		Results []struct {
			Code int
			ID   string
		} // of push-each
		Message string
	}
	_ = json.Unmarshal(body, &answer) // the checker finds an accepted push without its id
	if code == 5 && strings.Contains(answer.Message, command.ErrNotAccepted.Error()) {
		code = codeWithdrawn
	}
	var last uint64
	for i := range fastPush {
		e := Event{What: evPushed, Conn: c.conn, N: first + int64(i), Code: code, Job: "-"}
		if i < len(answer.IDs) {
			e.Job = word(answer.IDs[i])
		}
		if i < len(answer.Results) {
			e.Code, e.Job = answer.Results[i].Code, word(answer.Results[i].ID)
		}
		if e.Code != 1 {
			l.addFastBacklog(queue, -1)
		}
		last = l.rec.answer(e)
	}
	l.rec.wait(last)

	if !ok {
		l.noteLoss(c, by.name)
	}
	return ok
}

// appendFields adds to a field of fields.
func appendFields(b []byte, fields ...string) []byte {
	for _, f := range fields {
		b = append(binary.LittleEndian.AppendUint32(b, uint32(len(f))), f...)
	}
	return b
}

func intField(n uint64) string { return string(binary.LittleEndian.AppendUint64(nil, n)) }

// ackAsync waits neither for the node nor for the record's disk; false means that the connection was lost.
func (k *consumer) ackAsync(c *client, d *Delivery) bool {
	e := Event{What: EvSettle, Conn: k.conn, Verb: "ack", Job: word(d.Job), Lease: d.Lease}
	k.l.rec.add(e)
	err := c.Send(link.Request(nil, link.AckAsync).Int(int64(d.Lease)))
	if e.What, e.Code = EvSettled, codeOwed; err != nil {
		e.Code = codeNotSent
	}
	k.l.rec.add(e)

	if err != nil {
		k.l.noteLoss(c, "ack")
	}
	return err == nil
}

// keep ends an attempt and holds on to its job, as for a batch; false means that the connection was lost.
func (k *consumer) keep(c *client, d *Delivery) bool {
	code, _, ok := k.l.call(c, "keep", link.Request(nil, link.Keep).Int(int64(d.Lease)))
	if ok && code == 1 {
		_, _, ok = k.l.call(c, "keep", link.Request(nil, link.Wait).String(k.worker).Int(0).Int(0).Int(0))
	}
	if !ok {
		k.l.noteLoss(c, "keep")
	}
	return ok
}

// runBatches takes and settles many jobs at a time, and then some one by one, until finish.
func (k *consumer) runBatches() {
	l := k.l
	for {
		c := l.dial(l.ctx, k.conn, k.node, 0, link.RolePHP, "")
		if c == nil {
			return
		}
		stop := context.AfterFunc(l.ctx, c.Close)
		for connected := true; connected; {
			connected = k.takeBatch(c) && k.takeSingly(c)
		}
		stop()
		l.noteLoss(c, "batch")
	}
}

// takeSingly works as queue:work does, so that its settles ask for the next job. It stops at any point, and leaves that
// job to the next batch or to nobody. False means that the connection was lost.
func (k *consumer) takeSingly(c *client) bool {
	for range k.rand.IntN(6) {
		asked := k.l.rec.now()
		code, body, ok := k.l.call(c, "reserve", link.Request(nil, link.Reserve).String(queueBatched).Int(0))
		if code != 1 || string(body) == "null" {
			return ok
		}

		d := &Delivery{}
		if err := json.Unmarshal(body, d); err != nil {
			panic(fmt.Sprintf("a call for a job was answered %.500q: %v", body, err))
		}
		_, d.Lease, _ = jobs.ParseDeliveryID(d.ID)
		k.got(d, asked)
		if !k.settleMany(c, []*Delivery{d}) {
			return false
		}
	}
	return true
}

// takeBatch asks for one batch, and settles it; false means that the connection was lost.
func (k *consumer) takeBatch(c *client) bool {
	const waitMillis = 2000
	asked, most := k.l.rec.now(), 1+k.rand.Int64N(maxBatch)
	code, body, ok := k.l.call(c, "reserve-many",
		link.Request(nil, link.ReserveMany).String(queueBatched).Int(waitMillis).Int(most))
	if code != 1 {
		return ok && Pause(k.l.ctx, redialPause)
	}

	var batch []*Delivery
	if err := json.Unmarshal(body, &batch); err != nil || len(batch) > int(most) {
		panic(fmt.Sprintf("a call for %d jobs was answered %.500q: %v", most, body, err))
	}
	for _, d := range batch {
		_, d.Lease, _ = jobs.ParseDeliveryID(d.ID)
		k.got(d, asked)
	}
	return len(batch) == 0 || k.settleMany(c, batch)
}

// settleMany makes one call, which the record has as a settling call for each job.
func (k *consumer) settleMany(c *client, batch []*Delivery) bool {
	var list []byte
	events := make([]Event, len(batch))
	for i, d := range batch {
		verb, op, reason := "ack", link.Ack, ""
		switch {
		case d.plan == planFail:
			verb, op, reason = "fail", link.Fail, failReason(d.n)
		case d.plan == planExhaust, d.plan == planRelease && d.Attempts == 1:
			verb, op = "release", link.Release
		}
		list = appendFields(list, intField(uint64(op)), d.Queue, d.ID, intField(0), reason)
		events[i] = Event{What: EvSettle, Conn: k.conn, Verb: verb, Job: word(d.Job), Lease: d.Lease}
		k.l.rec.add(events[i])
	}

	code, body, ok := k.l.call(c, "settle-many", link.Request(nil, link.SettleMany).Bytes(list))
	var answer struct{ Codes []int }
	if ok && (json.Unmarshal(body, &answer) != nil || len(answer.Codes) != len(batch)) {
		panic(fmt.Sprintf("a call that settles %d jobs was answered %.500q", len(batch), body))
	}

	var last uint64
	for i, e := range events {
		if e.What, e.Code = EvSettled, code; ok {
			e.Code = answer.Codes[i]
		}
		last = k.l.rec.answer(e)
	}
	k.answers.add(k.l.rec, last)
	return ok
}
