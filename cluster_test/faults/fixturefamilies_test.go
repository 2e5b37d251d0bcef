package faults_test

import (
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/storage"
)

// The families of the story beside keptFamily, and how they are checked. A child's key is also its payload.

const (
	eldersQueue    = "elders" // its groups are ordered
	kinQueue       = "kin"
	impatientQueue = "impatient"
	succeededQueue = "succeeded"
	deletedQueue   = "deleted" // it keeps no completed job, so the end of a parent leaves a chore

	keyOfDeleted = `{"payload":"has the key of a deleted job","unique_key":"report"}`
)

const familyQueues = "[queue.elders]\ngroup_concurrency = 1\n[queue.deleted]\nmax_completed = 0\n"

var (
	ofRoot      = childrenIn(kinQueue, "branch")
	ofBranch    = childrenIn(kinQueue, "first leaf", "last leaf")
	ofImpatient = childrenIn(impatientQueue, "is in time", "sleeps", "runs", "has not begun")
	ofSucceeded = childrenIn(succeededQueue, "only child")
)

func childrenIn(queue string, keys ...string) (all []newChild) {
	for _, key := range keys {
		all = append(all, newChild{key, queue, key})
	}
	return all
}

// complete acks a job with a result.
func (v stepVisit) complete(d *stepDelivery, result string) {
	v.t.Helper()
	v.must(d.reporting(jsonObject{"result": result}))
	v.must(d.request(link.Ack))
}

// awaitChildren pushes the children, and lets their parent wait.
func (v stepVisit) awaitChildren(parent *stepDelivery, children []newChild, timeout time.Duration) {
	v.t.Helper()
	v.must(parent.pushingChildren(children))
	v.suspend(parent.suspending(link.AwaitChildren, childrenStep, timeout))
}

// getsOutcomes makes the call of a parent that runs from its top.
func (v stepVisit) getsOutcomes(parent *stepDelivery, children []newChild, want ...string) stepAnswer {
	v.t.Helper()
	a := v.must(parent.pushingChildren(children))

	var got []string
	for _, o := range a.Outcomes {
		got = append(got, strings.TrimSpace(o.State+" "+o.Result+o.Reason))
	}
	if !slices.Equal(got, want) {
		v.t.Fatalf("the job %q has got the outcomes %q, not %q", parent.payload, got, want)
	}
	return a
}

// families leaves parents in every state.
func (s *story) families() {
	v := visitForSteps(s.Node)
	defer v.close()

	s.Family = keepFamily(s.Node)
	s.generations(v)
	s.impatientParent(v)
	s.failedParent(v)
	s.deletedParent()
}

// generations leaves a job that waits for a grandchild, and holds back its ordered group meanwhile.
func (s *story) generations(v stepVisit) {
	s.pushIn(eldersQueue, "a", "root")
	s.pushIn(eldersQueue, "a", "waits behind the root")
	v.awaitChildren(v.takeFrom(eldersQueue, "root"), ofRoot, queue.Forever)
	v.awaitChildren(v.takeFrom(kinQueue, "branch"), ofBranch, 24*time.Hour)
	v.complete(v.takeFrom(kinQueue, "first leaf"), `"before"`)
}

// impatientParent leaves a parent whose wait has timed out. One of its children still runs, and was asked to stop.
func (s *story) impatientParent(v stepVisit) {
	s.push(impatientQueue, "parent", 0)
	parent := v.takeFrom(impatientQueue, "parent")
	v.must(parent.pushingChildren(ofImpatient))

	v.complete(v.takeFrom(impatientQueue, "is in time"), `"before"`)
	v.suspend(v.takeFrom(impatientQueue, "sleeps").suspending(link.Sleep, "nap", storyDelay))
	running := s.hold(impatientQueue, storyLease)
	remoteCallerAt(s.Node).must(running.calling("steps", jsonObject{"name": "charge", "result": "1"}))

	v.suspend(parent.suspending(link.AwaitChildren, childrenStep, time.Millisecond))
	s.await(impatientQueue, "deleted", 1) // its last child
}

// failedParent leaves a parent that has failed after all of its children had completed.
func (s *story) failedParent(v stepVisit) {
	s.push(succeededQueue, "parent", 0)
	v.awaitChildren(v.takeFrom(succeededQueue, "parent"), ofSucceeded, queue.Forever)
	v.complete(v.takeFrom(succeededQueue, "only child"), `"before"`)
	v.must(v.takeFrom(succeededQueue, "parent").request(link.Fail).String("after its children"))
}

// deletedParent leaves a parent that still runs, though it has lost its child and its unique key.
func (s *story) deletedParent() {
	id := s.pushWith(deletedQueue, `{"payload":"is deleted while it runs","unique_key":"report"}`)
	parent := s.hold(deletedQueue, storyLease)
	remoteCallerAt(s.Node).must(parent.pushingChildren(childrenIn(deletedQueue, "is cancelled")))

	askAPI(s.Node, "DELETE", jobPath(deletedQueue, id), "")
	s.await(deletedQueue, "deleted", 1)
	s.keyed(deletedQueue, keyOfDeleted)
	s.await(deletedQueue, "pending", 1)
}

// familiesGoOn takes all parents and their children to their ends. No child may be pushed again.
func (o *opening) familiesGoOn(n *harness.Node, want listings) {
	if o.Family == nil {
		return
	}
	v := visitForSteps(n)
	defer v.close()

	o.Family.endOn(n)
	v.generationsGoOn()
	o.impatientParentGoesOn(n, v)
	o.failedParentGoesOn(n, v)
	o.deletedParentEnds(n, v)
	want.leaveOutWaiting(harness.QueueFamilies, eldersQueue, kinQueue, impatientQueue, succeededQueue, deletedQueue)

	for name, jobs := range map[string]float64{kinQueue: 3, impatientQueue: 5, succeededQueue: 3, deletedQueue: 3} {
		if got := askAPI(n, "GET", queuePath(name), "").number("enqueued"); got != jobs {
			o.T.Errorf("queue %s has had %v jobs, not %v", name, got, jobs)
		}
	}
}

func (v stepVisit) generationsGoOn() {
	v.complete(v.takeFrom(kinQueue, "last leaf"), laterValue)

	branch := v.takeFrom(kinQueue, "branch")
	v.getsOutcomes(branch, ofBranch, `completed "before"`, "completed "+laterValue)
	v.complete(branch, `"both leaves"`)

	root := v.takeFrom(eldersQueue, "root")
	v.getsOutcomes(root, ofRoot, `completed "both leaves"`)
	v.complete(root, "null")
	v.complete(v.takeFrom(eldersQueue, "waits behind the root"), "null")
}

// impatientParentGoesOn checks that a child which ends after the time-out fails, and that its outcome stays.
func (o *opening) impatientParentGoesOn(n *harness.Node, v stepVisit) {
	running := o.endHeld(n, impatientQueue, jsonObject{})
	job := askAPI(n, "GET", jobPath(impatientQueue, running.job()), "")
	if job.text("state") != "failed" || !strings.Contains(job.text("reason"), "its parent's wait has timed out") {
		o.T.Errorf("the child that was asked to stop is %v", job)
	}

	parent := v.takeFrom(impatientQueue, "parent")
	a := v.getsOutcomes(parent, ofImpatient, `completed "before"`, "cancelled", "cancelled", "cancelled")
	if !a.TimedOut {
		o.T.Errorf("the wait has timed out, but the parent has got %+v", a)
	}
	v.complete(parent, "null")
}

func (o *opening) failedParentGoesOn(n *harness.Node, v stepVisit) {
	askAPI(n, "POST", failedPath(succeededQueue)+"/retry", "")
	parent := v.takeFrom(succeededQueue, "parent")
	v.getsOutcomes(parent, ofSucceeded, `completed "before"`)
	v.complete(parent, "null")
}

// deletedParentEnds checks that the parent does not come back, and does not free the key of another job.
func (o *opening) deletedParentEnds(n *harness.Node, v stepVisit) {
	o.endHeld(n, deletedQueue, jsonObject{})
	if got := askAPI(n, "POST", queuePath(deletedQueue)+"/jobs", keyOfDeleted); got["duplicate"] != true {
		o.T.Errorf("after the end of the deleted job, a push with its key was answered %v", got)
	}
	v.complete(v.takeFrom(deletedQueue, "has the key of a deleted job"), "null")
}

// choresOf counts the chores in the data file of a node that does not run. The API does not show them.
func choresOf(n *harness.Node) (count int) {
	n.T.Helper()
	store, err := storage.Open(filepath.Join(n.Dir, dataFile))
	if err != nil {
		n.T.Fatal(err)
	}
	defer store.Close()

	err = store.View(func(tx *storage.Tx) error {
		return tx.Each([]byte("family-chores"), func(_, _ []byte) error {
			count++
			return nil
		})
	})
	if err != nil {
		n.T.Fatal(err)
	}
	return count
}

// requireChore is for a restored directory. A node does its chores at once, so only that can have one: the restore has
// ended the deleted parent.
func (s *story) requireChore() {
	s.T.Helper()
	if s.Family != nil && choresOf(s.Node) == 0 {
		s.T.Fatal("the restore has left no chore")
	}
}

// hasNoChores stops a node.
func (o *opening) hasNoChores(n *harness.Node) {
	if o.Family == nil {
		return
	}
	n.Kill() // the lists have committed its data file
	if left := choresOf(n); left > 0 {
		o.T.Errorf("%d chores are left", left)
	}
}
