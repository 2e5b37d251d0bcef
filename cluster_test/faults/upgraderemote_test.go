//go:build upgrade

package faults_test

import (
	"pogod/cluster_test/harness"
	"pogod/internal/command"
)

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
