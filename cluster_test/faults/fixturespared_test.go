package faults_test

import (
	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/queue"
)

// The families of the story that follow the rules of sparingLevel, and how they are checked.

const (
	needyQueue     = "needy"
	sparedQueue    = "spared"
	orphanedQueue  = "orphaned"
	restartedQueue = "restarted"
)

const sparingQueue = "[queue.spared]\nmax_failed = 1\n"

var ofNeedy = childrenIn(sparedQueue, "is still needed")

func (v stepVisit) fail(d *stepDelivery) {
	v.t.Helper()
	v.must(d.request(link.Fail).String("for good"))
}

// failedFamilies leaves a failed child beyond its queue's max_failed, a parent whose retry from the start has deleted
// its failed child, and a child whose failed parent was deleted.
func (s *story) failedFamilies() {
	v := visitForSteps(s.Node)
	defer v.close()

	s.failWithChild(v, needyQueue, ofNeedy[0])
	s.failed(sparedQueue, "is dropped", "for good")
	s.failed(sparedQueue, "is dropped after the upgrade", "for good")
	s.await(sparedQueue, "trimmed", 1)

	s.failWithChild(v, restartedQueue, childrenIn(orphanedQueue, "is deleted")[0])
	askAPI(s.Node, "POST", "jobs/retry", asJSON(fields{"state": "failed", "queue": restartedQueue, "from_start": true}))
	s.await(orphanedQueue, "failed", 0)

	id := s.push(orphanedQueue, "parent", 0)
	parent := v.takeFrom(orphanedQueue, "parent")
	v.must(parent.pushingChildren(childrenIn(orphanedQueue, "outlives its parent")))
	v.fail(parent)
	askAPI(s.Node, "DELETE", failedPath(orphanedQueue)+"/"+id, "")
}

// failWithChild leaves a parent that has failed because its child has.
func (s *story) failWithChild(v stepVisit, parentQueue string, child newChild) {
	s.push(parentQueue, "parent", 0)
	v.awaitChildren(v.takeFrom(parentQueue, "parent"), []newChild{child}, queue.Forever)
	v.fail(v.takeFrom(child.Queue, child.Payload))
	v.fail(v.takeFrom(parentQueue, "parent"))
}

// sparedChildRunsAgain fails one more job, which must push out the other one. The parent's retry still finds its child.
func (o *opening) sparedChildRunsAgain(n *harness.Node) {
	if _, has := o.Lists[failedPath(sparedQueue)]; !has {
		return
	}
	v := visitForSteps(n)
	defer v.close()

	askAPI(n, "POST", queuePath(sparedQueue)+"/jobs", `{"payload":"fails after the upgrade"}`)
	v.fail(v.takeFrom(sparedQueue, "fails after the upgrade"))
	harness.Eventually(o.T, "a second failed job is dropped", func() bool {
		return askAPI(n, "GET", queuePath(sparedQueue), "").number("trimmed") >= 2
	})
	o.hasAnswer(n, queuePath(sparedQueue), fields{"failed": 2.0, "trimmed": 2.0})

	askAPI(n, "POST", failedPath(needyQueue)+"/retry", "")
	v.awaitChildren(v.takeFrom(needyQueue, "parent"), ofNeedy, queue.Forever)
	v.complete(v.takeFrom(sparedQueue, ofNeedy[0].Payload), laterValue)

	parent := v.takeFrom(needyQueue, "parent")
	v.getsOutcomes(parent, ofNeedy, "completed "+laterValue)
	v.complete(parent, "null")
	o.hasAnswer(n, queuePath(sparedQueue), fields{"failed": 1.0, "trimmed": 2.0})
}
