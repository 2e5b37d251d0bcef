package faults_test

import (
	"fmt"
	"time"

	"pogod/cluster_test/harness"
)

const (
	// No lease runs out within 30 s of an election. So many jobs wait for each such calm.
	overdueJobs = 8

	// signLateAck is one that a short run may lack.
	signLateAck = "late acks that counted"
)

func declareOverdueQueue(n *harness.Node) {
	n.PHP += fmt.Sprintf(stepSection+"max_crashes = 0\n", harness.QueueOverdue)
}

// lateAcker is a remote worker that acks a job only when that is offered again, which proves that its lease has run
// out. Its queue has no other worker, so each ack must count, however late it is.
type lateAcker struct {
	load   *remoteLoad
	caller *remoteCaller

	pushed  int
	waiting map[string]bool     // the jobs that it has yet to accept
	running map[string]remoteID // the deliveries that it has yet to ack, by job
}

// startLateAcker needs nodes with declareOverdueQueue.
func (l *remoteLoad) startLateAcker() {
	w := &lateAcker{load: l, caller: l.caller(atPort), waiting: map[string]bool{}, running: map[string]remoteID{}}
	l.slowSigns = append(l.slowSigns, signLateAck)
	l.workers.Go(w.work) // ended by windDown, once its jobs are acked
}

func (w *lateAcker) work() {
	defer w.caller.close()
	for harness.Pause(w.load.rough, repeatAfter) {
		if len(w.waiting)+len(w.running) < overdueJobs {
			w.push()
		}
		w.poll()
	}

	for len(w.waiting) > 0 && harness.Pause(w.load.ctx, repeatAfter) {
		w.poll()
	}
	for _, id := range w.running {
		w.ack(id)
	}
}

func (w *lateAcker) push() {
	w.pushed++
	key := fmt.Sprint("overdue ", w.pushed)
	request := posting(jsonObject{"payload": key, "idempotency_key": key}, "queues", harness.QueueOverdue, "jobs")
	if a := w.caller.ask(request); a.accepted() {
		w.waiting[a.ID] = true
	} else {
		w.load.unexpected(request, a)
	}
}

func (w *lateAcker) poll() {
	offer := w.caller.try(polling("late", time.Second, harness.QueueOverdue), time.Second+answerWithin).Offer
	w.caller.close()
	if offer == nil {
		return
	}

	switch id, runs := w.running[offer.job()]; {
	case !runs:
		w.accept(*offer)
	case offer.parsed().Lease > id.parsed().Lease: // a node that lags may make an older offer
		w.ackLate(id, *offer)
	}
}

func (w *lateAcker) accept(offer remoteID) {
	request := offer.accepting("late", shortTimeout)
	got := w.caller.ask(request)
	if got.NotHeld {
		return
	}
	if !got.accepted() {
		w.load.unexpected(request, got)
		return
	}

	if !w.waiting[offer.job()] {
		w.load.violate(harness.Repeated, "a job came after its late ack: %s", got)
	}
	delete(w.waiting, offer.job())
	w.running[offer.job()] = remoteID{offer.Queue, got.ID}
}

// ackLate lets every second ack meet a job that waits, and the others its offer.
func (w *lateAcker) ackLate(id, offer remoteID) {
	if w.load.turn(signLateAck, 2) == 0 {
		w.caller.ask(offer.declining())
	}
	if a := w.ack(id); a.accepted() {
		w.load.count(signLateAck)
	}
	w.accept(offer) // it must be gone
}

func (w *lateAcker) ack(id remoteID) remoteAnswer {
	delete(w.running, id.job())
	a := w.caller.ask(id.acking())
	if !a.hasSettled() {
		w.load.unexpected(id.acking(), a)
	}
	return a
}
