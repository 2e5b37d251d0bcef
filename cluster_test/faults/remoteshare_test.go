package faults_test

import (
	"time"

	"pogod/cluster_test/harness"
)

const (
	workersOfShare = 2

	// signTakenFrom is followed by the name of a queue. A short run may lack it.
	signTakenFrom = "jobs taken from queue "
)

// remoteShare is a queue of another load, whose consumers only note each job and ack it.
type remoteShare struct {
	queue  string
	note   func(stepDelivery)
	isHeld func() bool // no job is to be taken now; nil: never
}

// share lets remote workers compete with the consumers of children, of rows and of the jobs of schedules.
func (l *remoteLoad) share(rows *outboxLoad, fills *backfillLoad) {
	shares := []remoteShare{
		{queue: harness.QueueChildren, note: l.stepped.noteChild},
		{queue: harness.QueueRows, note: rows.judge.noteJob},
	}
	for _, b := range fills.operators {
		shares = append(shares, remoteShare{queue: b.name, note: b.noteJob, isHeld: b.holding.Load})
	}

	for _, s := range shares {
		l.slowSigns = append(l.slowSigns, signTakenFrom+s.queue)
		for range workersOfShare {
			l.workers.Go(func() { s.work(l) }) // ended by finish, once its job is acked
		}
	}
}

func (s remoteShare) work(l *remoteLoad) {
	k := l.caller(atSocket)
	for harness.Pause(l.working, repeatAfter) {
		if s.isHeld == nil || !s.isHeld() {
			s.takeJob(l, k)
			k.close()
		}
	}
}

// takeJob asks for a lease that outlasts all faults, so no job comes back before it was noted.
func (s remoteShare) takeJob(l *remoteLoad, k *remoteCaller) {
	offer := k.try(polling("sharer", time.Second, s.queue), time.Second+answerWithin).Offer
	if offer == nil {
		return
	}
	accept := offer.accepting("sharer", longTimeout)
	got := k.askImpatiently(accept)
	if got.NotHeld {
		return
	}
	if !got.accepted() {
		l.unexpected(accept, got)
		return
	}

	id := remoteID{s.queue, got.ID}
	s.note(stepDelivery{id.parsed(), got.Payload, got.Attempts})
	l.count(signTakenFrom + s.queue)

	if a := k.askImpatiently(id.acking()); !a.hasSettled() {
		l.unexpected(id.acking(), a)
	}
}
