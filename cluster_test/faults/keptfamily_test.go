package faults_test

import (
	"slices"

	"pogod/cluster_test/harness"
	"pogod/internal/link"
	"pogod/queue"
)

// keptFamily is a parent that has to outlast what a test does to a cluster. It waits, with a child in each state.
// No other job may be in its queue.
type keptFamily struct {
	Parent string `json:"parent"`
}

// keptChildren have the states in which they are kept as their keys and payloads.
func keptChildren() (all []newChild) {
	for _, state := range []string{"completed", "failed", "cancelled", "open"} {
		all = append(all, newChild{state, harness.QueueFamilies, state})
	}
	return all
}

func keepFamily(n *harness.Node) *keptFamily {
	n.T.Helper()
	v := visitForSteps(n)
	defer v.close()
	k := &keptFamily{v.must(pushingOnce(harness.QueueFamilies, "parent", "parent", 0)).ID}
	k.beginOn(n)
	return k
}

func (v stepVisit) takeRelative(payload string) *stepDelivery {
	v.t.Helper()
	return v.takeFrom(harness.QueueFamilies, payload)
}

// takeFrom reserves the next job of a queue, which must have that payload.
func (v stepVisit) takeFrom(queue, payload string) *stepDelivery {
	v.t.Helper()
	var d stepDelivery
	harness.Eventually(v.t, payload+" is delivered", func() (ok bool) {
		d, ok = v.reserve(queue)
		return ok
	})
	if d.payload != payload {
		v.t.Fatalf("%q is delivered, and not %q", d.payload, payload)
	}
	return &d
}

// beginOn makes its calls over the link.
func (k *keptFamily) beginOn(n *harness.Node) {
	n.T.Helper()
	v := visitForSteps(n)
	defer v.close()

	d := v.takeRelative("parent")
	if a := v.must(d.request(link.Offspring).String(childrenStep)); a.Stage != queue.StageNew {
		n.T.Fatalf("the job has children already: %+v", a)
	}
	v.must(d.reporting(jsonObject{"progress": jsonObject{"done": 1}}))
	v.must(d.pushingChildren(keptChildren()))
	v.suspend(d.suspending(link.AwaitChildren, childrenStep, queue.Forever))

	linkFamily{v.stepCaller, v.takeRelative("completed")}.complete(`"before"`)
	linkFamily{v.stepCaller, v.takeRelative("failed")}.fail("on purpose", "")
	d = v.takeRelative("cancelled")
	v.suspend(d.suspending(link.Sleep, "nap", keptFor))
	v.must(link.Request(nil, link.Delete).String(d.Queue).String(d.Job.String()))
}

// isOn checks that a node has the parent as it was.
func (k *keptFamily) isOn(n *harness.Node) {
	n.T.Helper()
	n.Figures(harness.QueueFamilies) // and so the node has applied it all
	job := askAPI(n, "GET", jobPath(harness.QueueFamilies, k.Parent), "")

	const want = `["delayed",{"done":1},{"cancelled":1,"completed":1,"failed":1,"open":1,"total":4}]`
	if got := asJSON([]any{job["state"], job["progress"], job["children"]}); got != want {
		n.T.Errorf("the parent has %s, want %s", got, want)
	}
}

// endOn makes its calls over HTTP. The last child wakes the parent, whose retry then runs two children again.
func (k *keptFamily) endOn(n *harness.Node) {
	n.T.Helper()
	k.isOn(n)
	caller := remoteCallerAt(n)
	next := func() remoteFamily {
		id, _ := takeRemoteFrom(harness.QueueFamilies, caller, caller, longTimeout)
		return remoteFamily{caller, id}
	}
	parentWith := func(want ...string) remoteFamily {
		parent := next()
		var got []string
		for _, o := range parent.pushChildren(keptChildren()).Outcomes {
			got = append(got, o.State+" "+o.Result+o.Reason)
		}
		if !slices.Equal(got, want) {
			n.T.Fatalf("the parent has got %q, want %q", got, want)
		}
		return parent
	}

	next().complete(`"after"`)
	parentWith(`completed "before"`, "failed on purpose", "cancelled ", `completed "after"`).
		fail("for its children", "")
	askAPI(n, "POST", failedPath(harness.QueueFamilies)+"/"+k.Parent+"/retry", "")

	parentWith().join(queue.Forever)
	next().complete(`"again"`)
	next().complete(`"again"`)
	parentWith(`completed "before"`, `completed "again"`, `completed "again"`, `completed "after"`).complete("null")

	if is := n.Figures(harness.QueueFamilies); is.Enqueued != 8 || is.Acked != 5 || is.Waiting()+is.Failed != 0 {
		n.T.Errorf("five jobs have completed, three of them in place of another, and their queue is %+v", is)
	}
}
