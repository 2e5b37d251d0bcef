package faults_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/queue"
)

// The remote attempts of the story whose ends follow the rules of childrenLevel, and how they are checked.

const (
	chainQueue     = "chain"
	givenBackQueue = "given-back"
	replacedQueue  = "replaced" // also the name of its schedule
	expiredQueue   = "expired-wait"
	lateHandle     = "late-after-the-upgrade"
)

const replacingSchedule = `[queue.replaced]
[[schedule]]
name = "replaced"
every = "1s"
queue = "replaced"
payload = "replaces a remote job"
overlap = "replace"
`

// accepted takes the next job of a queue as the remote worker.
func (s *story) accepted(queue string, timeout time.Duration) remoteID {
	s.T.Helper()
	return remoteID{queue, remoteCallerAt(s.Node).must(s.offer(queue).accepting(storyWorker, timeout)).ID}
}

// hold is accepted for an attempt that the release does not see end.
func (s *story) hold(queue string, timeout time.Duration) remoteID {
	s.T.Helper()
	s.Held[queue] = s.accepted(queue, timeout)
	return s.Held[queue]
}

// endHeld releases the job that the remote worker holds in a queue, unless a restore has ended that attempt.
func (o *opening) endHeld(n *harness.Node, queue string, release jsonObject) remoteID {
	id := o.Held[queue]
	if !o.isRestored() {
		remoteCallerAt(n).must(id.calling("release", release))
	}
	return id
}

// leaveOutRestoredQueues takes the queues out of the account in which a restore does more than interrupt a job. Their
// own checks say what must become of each job.
func (o *opening) leaveOutRestoredQueues() {
	if o.Held == nil || !o.isRestored() {
		return
	}
	for _, name := range []string{impatientQueue, deletedQueue, givenBackQueue, replacedQueue} {
		prefix := queuePath(name) + "/"
		maps.DeleteFunc(o.Lists, func(path string, _ []fields) bool { return strings.HasPrefix(path, prefix) })
		for _, byPath := range []map[string]fields{o.Details, o.Answers} {
			maps.DeleteFunc(byPath, func(path string, _ fields) bool { return strings.HasPrefix(path, prefix) })
		}
		keepOnlyName(o.Lists["queues"], "queue", name)
	}

	keepOnlyName(o.Lists["schedules"], "name", replacedQueue)
	delete(o.Lists, scheduleRunsPath(replacedQueue))
}

func keepOnlyName(list []fields, field, name string) {
	i := slices.IndexFunc(list, func(item fields) bool { return item.text(field) == name })
	list[i] = fields{field: name}
}

// shortLeases begins two attempts whose leases run out. That takes half a minute, so the story goes on meanwhile.
// lateAcks takes the first, and the second stays for today's node.
func (s *story) shortLeases() (first remoteID) {
	s.pushWithHandle(harness.QueueOverdue, "Slow", "late-before-the-upgrade")
	s.pushWithHandle(harness.QueueOverdue, "Slow", lateHandle)
	first = s.accepted(harness.QueueOverdue, time.Second)
	s.hold(harness.QueueOverdue, time.Second)
	return first
}

// lateAcks leaves a job that a late ack has completed, and one that waits for such an ack.
func (s *story) lateAcks(first remoteID) {
	s.await(harness.QueueOverdue, "pending", 2)
	remoteCallerAt(s.Node).must(first.calling("ack", jsonObject{"result": `"late"`}))
}

// heldJobs leaves remote attempts on whose ends other jobs depend.
func (s *story) heldJobs() {
	s.acceptedByAck()

	for _, job := range []string{"a1", "a2", "b1"} {
		s.pushIn(givenBackQueue, job[:1], job)
	}
	s.hold(givenBackQueue, storyLease)

	k := remoteCallerAt(s.Node)
	s.Held[replacedQueue], _ = takeRemoteFrom(replacedQueue, k, k, storyLease) // an offer may be replaced too
	s.await(replacedQueue, "delayed", 1)
	askAPI(s.Node, "POST", "schedules/"+replacedQueue+"/pause", "")
}

func ackingForNext(id remoteID) remoteRequest {
	return id.calling("ack", jsonObject{"next": jsonObject{
		"worker": storyWorker, "queues": []string{id.Queue}, "accept": true, "timeout": storyLease.Seconds(),
	}})
}

// acceptedByAck leaves an attempt that has had no offer. The account has the delivery before it.
func (s *story) acceptedByAck() {
	s.push(chainQueue, "is acked", 0)
	s.push(chainQueue, "comes with that ack", 0)
	if a := remoteCallerAt(s.Node).must(ackingForNext(s.hold(chainQueue, storyLease))); a.Delivery == nil {
		s.T.Fatalf("the ack has accepted no job: %s", a)
	}
}

// reorderedSignal leaves a job whose signal is listed after a step that is newer than the wait for it.
func (s *story) reorderedSignal() {
	id := s.pushWith(expiredQueue, `{"payload":"expires in its wait","expires":5}`)
	s.link.must(1, deliveryOf(s.link.take(expiredQueue)).suspending(link.WaitFor, "paid", queue.Forever))
	s.await(expiredQueue, "failed", 1)
	id = s.replace(expiredQueue, "failed/"+id+"/retry", "")

	k, retry := remoteCallerAt(s.Node), s.accepted(expiredQueue, storyLease)
	k.must(retry.calling("steps", jsonObject{"name": "remind", "result": "1"}))
	askAPI(s.Node, "POST", queuePath(expiredQueue)+"/signals", asJSON(fields{"job": id, "name": "paid", "value": 1}))
	k.must(retry.calling("fail", jsonObject{"reason": "after its signal"}))

	want := fields{"steps": []any{map[string]any{"name": "remind"}, map[string]any{"name": "paid"}}}
	if differ := differences("the job", want, askAPI(s.Node, "GET", jobPath(expiredQueue, id), "")); differ != nil {
		s.T.Fatal(differ)
	}
}

// heldJobsGoOn ends the attempts of shortLeases and heldJobs.
func (o *opening) heldJobsGoOn(n *harness.Node, want listings) {
	if o.Held == nil {
		return
	}
	v := visitForSteps(n)
	defer v.close()

	if o.isRestored() { // their jobs are ready, like any other
		o.refusesLateAck(n)
	} else {
		o.takesLateAck(n)
		o.ackKeepsItsNextJob(n)
		want.leaveOutWaiting(harness.QueueOverdue)
	}

	o.groupGetsItsTurn(n, v)
	o.endHeld(n, replacedQueue, jsonObject{})
	v.complete(v.takeFrom(replacedQueue, "replaces a remote job"), "null")
	want.leaveOutWaiting(givenBackQueue, replacedQueue)
}

func (o *opening) refusesLateAck(n *harness.Node) {
	if a := remoteCallerAt(n).await(o.Held[harness.QueueOverdue].acking()); !a.NotHeld {
		o.T.Errorf("after a restore, the late ack was answered %s", a)
	}
}

func (o *opening) takesLateAck(n *harness.Node) {
	remoteCallerAt(n).must(o.Held[harness.QueueOverdue].calling("ack", jsonObject{"result": laterValue}))
	o.hasAnswer(n, handlePath(lateHandle), fields{"state": "completed", "result": laterValue, "attempts": 1.0})
}

// ackKeepsItsNextJob repeats the ack, as after a lost answer.
func (o *opening) ackKeepsItsNextJob(n *harness.Node) {
	k := remoteCallerAt(n)
	a := k.await(ackingForNext(o.Held[chainQueue]))
	if a.Delivery == nil || a.Delivery.Attempts != 1 {
		o.T.Fatalf("the repeated ack was answered %s", a)
	}
	k.must(remoteID{chainQueue, a.Delivery.ID}.acking())
}

// groupGetsItsTurn gives a job back unstarted, so its group is first again. An interruption has spent that turn.
func (o *opening) groupGetsItsTurn(n *harness.Node, v stepVisit) {
	o.endHeld(n, givenBackQueue, jsonObject{"cause": "unstarted"})

	turns := []string{"a1", "b1", "a2"}
	if o.isRestored() {
		turns = []string{"b1", "a1", "a2"}
	}
	for _, job := range turns {
		v.must(v.takeFrom(givenBackQueue, job).request(link.Ack))
	}
}
