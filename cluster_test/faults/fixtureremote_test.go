package faults_test

import (
	"time"

	"pogod/cluster_test/harness"
	"pogod/queue"
)

// The remote worker of the story, and how its lease, its locks and its offer are checked.

const (
	storyWorker = "pod-7"
	storyLease  = 12 * time.Hour // outlasts storyDelay
	offersQueue = "offers"
	leaseLock   = "of-a-lease"
	untiedLock  = "untied"
)

// remoteWork is what the remote worker holds.
type remoteWork struct {
	Accepted remoteID `json:"accepted"` // the offer that has led to Delivery
	Delivery remoteID `json:"delivery"`
	Offer    remoteID `json:"offer"` // of another job; it was never accepted

	Output string `json:"output,omitempty"` // that Delivery has reported; no list shows it while that runs
}

// offer polls a queue in which a job is ready.
func (s *story) offer(queue string) remoteID {
	s.T.Helper()
	a := remoteCallerAt(s.Node).must(polling(storyWorker, 20*time.Second, queue))
	if a.Offer == nil {
		s.T.Fatalf("a poll of %s was answered %s", queue, a)
	}
	return *a.Offer
}

// remoteLease leaves a job in its second remote attempt, with a step, a tied lock, and a lock that it has untied.
func (s *story) remoteLease() {
	k := remoteCallerAt(s.Node)
	accept := func(offer remoteID) remoteID {
		return remoteID{offer.Queue, k.must(offer.accepting(storyWorker, storyLease)).ID}
	}

	s.push(harness.QueueRemote, "runs on another machine", 0)
	k.must(s.offer(harness.QueueRemote).declining())
	k.must(accept(s.offer(harness.QueueRemote)).calling("release", jsonObject{}))

	offer := s.offer(harness.QueueRemote)
	id := accept(offer)
	accept(offer) // as after a lost answer
	k.must(id.calling("touch", jsonObject{}))
	k.must(id.calling("steps", jsonObject{"name": "charge", "result": `"from afar"`}))

	k.must(id.locking(leaseLock))
	k.must(id.locking(untiedLock))
	untie := id.untying(untiedLock)
	untie.body["ttl"] = storyLease.Seconds()
	k.must(untie)
	s.Remote = &remoteWork{Accepted: offer, Delivery: id}
}

// remoteReport lets the job of remoteLease say how far it is, and what it has printed.
func (s *story) remoteReport() {
	id := s.Remote.Delivery
	s.Remote.Output = "half way\n"
	remoteCallerAt(s.Node).must(id.calling("report", jsonObject{
		"progress": jsonObject{"done": 412, "total": 500, "message": "Resizing"}, "output": s.Remote.Output,
	}))
	harness.Eventually(s.T, "the report is written", func() bool {
		return askAPI(s.Node, "GET", jobPath(id.Queue, id.job()), "")["progress"] != nil
	})
}

// openOffer leaves an offer. The node takes that back after five seconds, so it is the last part of the story.
func (s *story) openOffer() {
	if s.Remote != nil {
		s.Remote.Offer = s.offer(offersQueue)
	}
}

// requireOffer fails if the offer may be missing from what was saved until now.
func (s *story) requireOffer() {
	s.T.Helper()
	if s.Remote != nil && s.Figures(offersQueue).Reserved != 1 {
		s.T.Fatal("the offer has gone back before it was saved; try again when the machine is less busy")
	}
}

func runsRemotely(job fields) bool {
	_, is := queue.RemoteName(job.text("worker"))
	return is
}

// reportedOutput returns what the cluster knows of the output of a reserved job.
func (o *opening) reportedOutput(job fields) string {
	if o.Remote == nil || job.text("id") != o.Remote.Delivery.job() {
		return ""
	}
	return o.Remote.Output
}

// isRestored reports whether the state has come through a backup, which ends all remote leases.
func (o *opening) isRestored() bool { return o.name == "backup" || o.name == "restored" }

// refusesEndedLeases checks that the offer has ended with its node, and the remote lease with a restore.
func (o *opening) refusesEndedLeases(n *harness.Node) {
	if o.Remote == nil {
		return
	}
	ended := []remoteRequest{o.Remote.Offer.accepting(storyWorker, storyLease)}
	if o.isRestored() {
		ended = append(ended, o.Remote.Delivery.acking())
	}

	for _, request := range ended {
		if a := remoteCallerAt(n).await(request); !a.NotHeld {
			o.T.Errorf("%v was answered %s", request, a)
		}
	}
}

// remoteLeaseGoesOn ends the attempt that has begun under the release. Only its tied lock must end with it.
func (o *opening) remoteLeaseGoesOn(n *harness.Node) {
	if o.Remote == nil || o.isRestored() {
		return
	}
	k := remoteCallerAt(n)
	id := o.Remote.Delivery

	if a := k.must(o.Remote.Accepted.accepting(storyWorker, storyLease)); a.ID != id.ID {
		o.T.Errorf("the repeated accept of %s was answered %s", id.ID, a)
	}
	kept := o.stepsOf(id.Queue, id.job())[0]
	if a := k.must(id.calling("steps", jsonObject{"name": kept.Name, "result": laterValue})); a.Result != *kept.Result {
		o.T.Errorf("the kept step of %s was answered %s", id.ID, a)
	}
	if !isHeld(n, lockPath+leaseLock) {
		o.T.Error("the tied lock has ended before its lease")
	}

	k.must(id.acking())
	o.hasAnswer(n, jobPath(id.Queue, id.job()), fields{"state": "completed", "output": o.Remote.Output})
	if isHeld(n, lockPath+leaseLock) {
		o.T.Error("the tied lock has outlasted its lease")
	}
	if !isHeld(n, lockPath+untiedLock) {
		o.T.Error("the untied lock has ended with the lease")
	}
}
