//go:build upgrade

package faults_test

import (
	"net/http"
	"strings"
	"sync"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
)

// earlyRemoteJob is a job that a release has pushed, and that waits for a remote worker.
type earlyRemoteJob struct{ id string }

const earlyLock = "of an early remote job"

func pushForRemote(n *harness.Node) earlyRemoteJob {
	k := n.Caller(link.RoleTool, "test")
	defer k.C.Close()
	return earlyRemoteJob{k.MustPush(harness.QueueRemote, "early").ID}
}

// isRefusedOn checks a node of this version before the level has risen.
func (j earlyRemoteJob) isRefusedOn(n *harness.Node) {
	n.T.Helper()
	var calls sync.WaitGroup // all at once, because each refusal waits for a commit
	id, next := remoteID{harness.QueueRemote, j.id + ":1"}, jsonObject{"worker": "early", "queues": remoteQueues}
	for _, request := range []remoteRequest{
		polling("early", 0, id.Queue), polling("early", 20*time.Second, id.Queue),
		id.accepting("early", time.Minute), id.declining(), id.freeing("early"),
		id.calling("ack", jsonObject{"next": next}), id.calling("release", jsonObject{}),
		id.calling("fail", jsonObject{}), id.calling("postpone", jsonObject{}), id.calling("touch", jsonObject{}),
		id.calling("steps", nil), id.calling("steps", jsonObject{"name": "a", "result": "1"}),
		id.calling("sleep", jsonObject{"name": "a", "delay": 1}), id.calling("wait", jsonObject{"name": "a"}),
		id.locking(earlyLock), id.untying(earlyLock),
	} {
		calls.Go(func() { // ended by the answer
			k := remoteCallerAt(n)
			k.via = atOwnSocket // where the operator's call is allowed too
			defer k.close()

			a := k.await(request)
			namesLevel := strings.Contains(a.text, "feature level 4")
			if a.status != http.StatusServiceUnavailable || !a.HeldBack || !namesLevel {
				n.T.Errorf("before the level has risen, %v was answered %s", request, a)
			}
		})
	}
	calls.Wait()

	if is := n.Figures(id.Queue); is.Pending != 1 || is.ReservedTotal != 0 {
		n.T.Errorf("refused calls have changed the queue: %+v", is)
	}
}

// runsOn runs the job once the level has risen. The nodes take turns with its calls.
func (j earlyRemoteJob) runsOn(nodes ...*harness.Node) {
	t, turn := nodes[0].T, 0
	t.Helper()
	next := func() *remoteCaller {
		turn++
		return remoteCallerAt(nodes[turn%len(nodes)])
	}

	id, got := takeRemote(next(), next(), longTimeout)
	if id.job() != j.id || got.Payload != "early" || got.Attempts != 1 {
		t.Errorf("job %s was delivered as %s", j.id, got)
	}
	next().must(id.locking(earlyLock))
	next().must(id.calling("touch", jsonObject{}))
	next().must(id.calling("steps", jsonObject{"name": "a", "result": "1"}))
	next().await(id.acking())

	if a := next().await(askingForHolder(earlyLock)); a.Code != command.Unmet {
		t.Errorf("after the ack, its lock is %s", a)
	}
	if is := nodes[0].Figures(id.Queue); is.Acked != 1 || is.Waiting() != 0 {
		t.Errorf("after the ack, its queue is %+v", is)
	}
}

// deliversAgain waits until a remote worker has got one more job.
func (l *remoteLoad) deliversAgain() {
	l.c.T.Helper()
	before := l.signsSoFar()[signDelivered]
	harness.Eventually(l.c.T, "a remote worker gets a job", func() bool {
		return l.signsSoFar()[signDelivered] > before
	})
}

// keptLease is a remote attempt with a tied lock, which lasts while nodes change their version.
type keptLease struct {
	remoteID
	fence uint64
}

const keptLeaseLock = "of a kept lease"

func declareLeaseQueue(n *harness.Node) { n.PHP += "\n[queue." + harness.QueueKeptLease + "]\n" }

func keepLease(n *harness.Node) *keptLease {
	n.T.Helper()
	n.Done("push", harness.QueueKeptLease, "outlasts the upgrade")
	k := remoteCallerAt(n)
	id, _ := takeRemoteFrom(harness.QueueKeptLease, k, k, longTimeout)
	return &keptLease{id, k.must(id.locking(keptLeaseLock)).Fence}
}

// isOn checks that a node takes the calls of the attempt, and that the lock is still the same.
func (l *keptLease) isOn(n *harness.Node) {
	n.T.Helper()
	k := remoteCallerAt(n)
	defer k.close()

	k.must(l.calling("touch", jsonObject{}))
	if a := k.must(askingForHolder(keptLeaseLock)); a.Lock.Fence != l.fence || !a.Lock.Tied {
		n.T.Errorf("the tied lock with fence %d is %s", l.fence, a)
	}
}

// endsOn acks the job, which must free its lock.
func (l *keptLease) endsOn(n *harness.Node) {
	n.T.Helper()
	k := remoteCallerAt(n)
	k.await(l.acking())

	if a := k.await(askingForHolder(keptLeaseLock)); a.Code != command.Unmet {
		n.T.Errorf("after the ack, its lock is %s", a)
	}
	if is := n.Figures(l.Queue); is.Acked != 1 || is.Waiting() != 0 {
		n.T.Errorf("after the ack, its queue is %+v", is)
	}
}
