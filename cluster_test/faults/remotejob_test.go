package faults_test

import (
	"slices"
	"time"

	"pogod/cluster_test/harness"
)

// awaitOffer polls until a job of QueueRemote is offered.
func awaitOffer(k *remoteCaller) remoteID { return awaitOfferFrom(harness.QueueRemote, k) }

func awaitOfferFrom(queue string, k *remoteCaller) remoteID {
	var offer *remoteID
	harness.Eventually(k.nodes[0].T, "a job is offered", func() bool {
		offer = k.must(polling("test", time.Second, queue)).Offer
		return offer != nil
	})
	return *offer
}

// takeRemote polls through one caller and accepts through another. On a busy machine an offer may be gone by then.
func takeRemote(polls, accepts *remoteCaller, timeout time.Duration) (id remoteID, got remoteAnswer) {
	return takeRemoteFrom(harness.QueueRemote, polls, accepts, timeout)
}

func takeRemoteFrom(queue string, polls, accepts *remoteCaller, timeout time.Duration) (id remoteID, got remoteAnswer) {
	harness.Until(polls.nodes[0].T, func() bool {
		got = accepts.await(awaitOfferFrom(queue, polls).accepting("test", timeout))
		return got.accepted()
	}, func() string { return "an accept is answered " + got.String() })
	return remoteID{queue, got.ID}, got
}

// runningRemoteJob is a job that a remote worker runs under a tied lock.
type runningRemoteJob struct {
	remoteID
	name  string // its payload, and the name of its lock
	fence uint64
}

func startRemoteJob(n *harness.Node, name string, timeout time.Duration) runningRemoteJob {
	hasAtLeast(n, remoteLevel)
	k := remoteCallerAt(n)
	k.must(pushingRemote(name))
	id, _ := takeRemote(k, k, timeout)
	return runningRemoteJob{id, name, k.must(id.locking(name)).Fence}
}

// startRemoteJobFarAhead first uses up more numbers than the start of a restored cluster does.
func startRemoteJobFarAhead(n *harness.Node) runningRemoteJob {
	k, owner := remoteCallerAt(n), remoteID{ID: "ahead"}
	payloads := slices.Repeat([]string{"x"}, 1000)
	k.must(posting(jsonObject{"payloads": payloads}, "queues", harness.QueueNow, "jobs/batch"))
	for range 20 {
		k.await(posting(jsonObject{"name": "ahead", "owner": owner.ID}, "locks", "acquire"))
		k.await(owner.unlocking("ahead"))
	}
	return startRemoteJob(n, "ahead", longTimeout)
}

// isRestoredOn checks a job that ran during the backup. unsaved began after the backup, and its worker may still run.
func (j runningRemoteJob) isRestoredOn(n *harness.Node, unsaved runningRemoteJob) {
	t, k := n.T, remoteCallerAt(n)
	t.Helper()
	refusesOldLeases := func() {
		for _, old := range []runningRemoteJob{j, unsaved} {
			if a := k.await(old.acking()); !a.NotHeld {
				t.Errorf("after the restore, the ack of the job %q was answered %s", old.name, a)
			}
		}
	}

	refusesOldLeases()
	if is := n.Figures(j.Queue); is.Pending != 1 || is.Reserved != 0 {
		t.Fatalf("after the restore, the job of a remote worker is not ready: %+v", is)
	}

	id, got := takeRemote(k, k, longTimeout)
	if id.job() != j.job() || id.parsed().Lease <= unsaved.parsed().Lease {
		t.Errorf("after the deliveries %s and %s, and the restore, came %s", j.ID, unsaved.ID, got)
	}
	if fence := k.must(id.locking(j.name)).Fence; fence <= unsaved.fence {
		t.Errorf("after fence %d and the restore came fence %d", unsaved.fence, fence)
	}
	refusesOldLeases()
	k.must(id.acking())
}
