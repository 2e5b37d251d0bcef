package faults_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/queuejson"
)

// The steps, sleeps and signals of the story, and how they are checked.

const (
	runningSteps = "steps-running" // the queue of the job that is reserved
	manySteps    = 70
	storySignal  = "approved"
	laterValue   = `"after the upgrade"`
)

// addressee is a job of QueueSteps that gets storySignal after the upgrade.
type addressee struct {
	Job   string `json:"job"`
	Key   string `json:"key,omitempty"`    // the signal names this unique key,
	OldID string `json:"old_id,omitempty"` // or else this id
}

// stepStory is the part of the story that happens in QueueSteps.
type stepStory struct {
	stepVisit
	story *story
}

// steps leaves jobs with steps in every state.
func (s *story) steps() {
	p := stepStory{visitForSteps(s.Node), s}
	defer p.close()

	p.sleepers()
	p.waiters()
	p.failedJobs()
	p.completedJob()
	p.readyJobs()
	p.runningJob()
}

// push takes a unique key, or "".
func (p stepStory) push(payload, key string) (id string) {
	p.t.Helper()
	body := fields{"payload": payload}
	if key != "" {
		body["unique_key"] = key
	}
	return p.story.pushWith(harness.QueueSteps, asJSON(body))
}

// charged pushes a job, and takes it past a step that pushes a child.
func (p stepStory) charged(payload, key string) *stepDelivery {
	p.t.Helper()
	d := p.take(p.push(payload, key))
	p.must(d.keeping("charge", asJSON("of the job that "+payload), "child of the job that "+payload))
	return d
}

func (p stepStory) signal(id, name, value string) {
	p.t.Helper()
	p.must(receiver{queue: harness.QueueSteps, id: id}.signalling(name, value))
}

// keepingAlone is the call for a step that pushes nothing.
func (d *stepDelivery) keepingAlone(step, result string) link.Builder {
	return d.request(link.KeepStep).String(step).String(result).Bytes(nil)
}

// sleepers leaves jobs that go on after storyDelay.
func (p stepStory) sleepers() {
	d := p.charged("sleeps", "sleeper")
	p.suspend(d.suspending(link.Sleep, "nap", storyDelay))
	p.signal(d.Job.String(), "early", `{"during":"the sleep"}`)
	p.story.Keys = append(p.story.Keys,
		takenKey{harness.QueueSteps, `{"payload":"another","unique_key":"sleeper"}`, d.Job.String()})

	d = p.charged("waits in vain", "")
	p.suspend(d.suspending(link.WaitFor, "never sent", storyDelay))

	d = p.charged("has many steps", "")
	p.must(d.keepingAlone("large", asJSON(strings.Repeat("larger than a page ", 300))))
	for i := range manySteps {
		p.must(d.keepingAlone(fmt.Sprint("zoë ", manySteps-i), fmt.Sprint(i))) // not in the order of their names
	}
	p.suspend(d.suspending(link.Sleep, "charge", storyDelay)) // a step has that name too
}

// waiters leaves jobs that only a signal wakes.
func (p stepStory) waiters() {
	d := p.charged("waits under a key", "waiter")
	p.suspend(d.suspending(link.WaitFor, storySignal, queue.Forever))
	p.address(addressee{Job: d.Job.String(), Key: "waiter"})

	first := p.failed(p.charged("waits after a retry", ""))
	d = p.take(p.story.replace(harness.QueueSteps, "failed/"+first+"/retry", ""))
	p.suspend(d.suspending(link.WaitFor, storySignal, queue.Forever))
	p.address(addressee{Job: d.Job.String(), OldID: first})

	// The job that has the key comes before a failed one that had it.
	p.failed(p.charged("has lost its key to a waiter", "taken over"))
	d = p.charged("has taken over a key", "taken over")
	p.suspend(d.suspending(link.WaitFor, storySignal, 24*time.Hour))
	p.address(addressee{Job: d.Job.String(), Key: "taken over"})
}

func (p stepStory) address(a addressee) { p.story.Addressees = append(p.story.Addressees, a) }

func (p stepStory) failed(d *stepDelivery) (id string) {
	p.t.Helper()
	p.story.link.must(1, d.request(link.Fail).String("the card was declined"))
	return d.Job.String()
}

// failedJobs leaves failed jobs that had unique keys.
func (p stepStory) failedJobs() {
	d := p.charged("is past each kind of step", "failed")
	id := d.Job.String()
	p.suspend(d.suspending(link.Sleep, "short", time.Millisecond))
	p.suspend(p.take(id).suspending(link.WaitFor, "timed out", time.Millisecond))
	p.suspend(p.take(id).suspending(link.WaitFor, "on time", queue.Forever))
	askAPI(p.story.Node, "POST", "queues/steps/signals", asJSON(fields{"job": id, "name": "on time", "value": 7}))
	p.failed(p.take(id))
	p.signal(id, "early", `"while it was failed"`)
	p.address(addressee{Job: id, Key: "failed"})

	p.failed(p.charged("has failed first", "failed twice"))
	p.address(addressee{Job: p.failed(p.charged("has failed last", "failed twice")), Key: "failed twice"})
}

// completedJob leaves a job that ended well, after one with the same key had failed.
func (p stepStory) completedJob() {
	p.failed(p.charged("has lost its key to a job that is done", "done"))
	d := p.charged("is done", "done")
	p.signal(d.Job.String(), "early", `"while it ran"`)
	p.story.link.must(1, d.request(link.Ack))
}

// readyJobs leaves a job that was woken, and one that has a signal before its first attempt.
func (p stepStory) readyJobs() {
	d := p.charged("was woken", "")
	p.suspend(d.suspending(link.WaitFor, "go", queue.Forever))
	p.signal(d.Job.String(), "go", "true")

	p.signal(p.push("has not run yet", ""), "early", `"before its first attempt"`)
}

func (p stepStory) runningJob() {
	id := p.story.push(runningSteps, "is cut off after a step", 0)
	taken := p.story.holder.take(runningSteps)
	p.story.holder.must(1, deliveryOf(taken).keeping("charge", `"before the cut"`, "child of the job that is cut off"))
	p.must(receiver{queue: runningSteps, id: id}.signalling("early", `"while it ran"`))
}

// lateDuplicate leaves a step with duplicates beyond the 20 jobs that it lists.
func (s *story) lateDuplicate() {
	var pushes []byte
	for range 22 {
		for _, field := range []string{"fan-out", string(appendField(nil, "child")), `{"unique_key":"only child"}`} {
			pushes = appendField(pushes, field)
		}
	}

	d := s.running("fan-out", "pushes one child many times")
	s.link.must(1, deliveryOf(d).request(link.KeepStep).String("fan out").String("null").Bytes(pushes))
	s.link.must(1, releaseFrame(d, 0))
}

func deliveryOf(taken *harness.Delivery) *stepDelivery {
	d := &stepDelivery{Delivery: queue.Delivery{Queue: taken.Queue}}
	d.Job, d.Lease, _ = queue.ParseDeliveryID(taken.ID) // parseTaken has read it
	return d
}

// stepsOf returns the steps that the release has listed for a job.
func (o *opening) stepsOf(queue, id string) (steps []queuejson.StepStatus) {
	if err := json.Unmarshal([]byte(asJSON(o.Details[jobPath(queue, id)]["steps"])), &steps); err != nil {
		o.T.Fatal(err)
	}
	return steps
}

// resumes checks that an attempt gets past the steps that the release has listed for its job.
func (o *opening) resumes(n *harness.Node, taken *harness.Delivery) {
	steps := o.stepsOf(taken.Queue, taken.Job)
	if len(steps) == 0 {
		return
	}
	v := visitForSteps(n)
	defer v.close()
	v.goPast(deliveryOf(taken), steps)
}

// goPast makes the calls of a handler that runs from its top. Each must get the result that is kept, and a new step
// must come after the others. If a step pushes its child again, that job is left over in the end.
func (v stepVisit) goPast(d *stepDelivery, steps []queuejson.StepStatus) {
	v.t.Helper()
	var names []string
	for _, step := range steps {
		names = append(names, step.Kind+" "+step.Name)
		a := v.must(map[string]link.Builder{
			"step":   d.keeping(step.Name, `"once more"`, "pushed once more"),
			"sleep":  d.suspending(link.Sleep, step.Name, storyDelay),
			"signal": d.suspending(link.WaitFor, step.Name, storyDelay),
		}[step.Kind])

		want := ""
		if step.Result != nil {
			want = *step.Result
		}
		if a.Suspended || a.Result != want {
			v.t.Fatalf("job %s is past the %s %q with %.80q, but got %.200v", d.Job, step.Kind, step.Name, want, a)
		}
	}

	v.must(d.keepingAlone("new", laterValue))
	var listed []string
	for _, step := range v.must(d.request(link.Steps)).Steps {
		listed = append(listed, step.Kind+" "+step.Name)
	}
	if want := append(names, "step new"); !slices.Equal(listed, want) {
		v.t.Errorf("job %s has the steps %q, not %q", d.Job, listed, want)
	}
}

// signalsArrive signals each addressee, and takes it to its end. No other job of QueueSteps may be ready.
func (o *opening) signalsArrive(n *harness.Node, want listings) {
	if o.Addressees == nil {
		return
	}
	v := visitForSteps(n)
	defer v.close()
	delayed := jobsPath(harness.QueueSteps, "delayed")

	for _, to := range o.Addressees {
		steps := o.stepsOf(harness.QueueSteps, to.Job)
		v.keepsFirstSignals(to.Job, steps)
		a := v.must(receiver{harness.QueueSteps, to.OldID, to.Key}.signalling(storySignal, laterValue))
		if a.ID != to.Job || a.Duplicate {
			o.T.Fatalf("the signal for %+v was answered %+v", to, a)
		}

		id := to.Job
		if waits := slices.IndexFunc(want[delayed], hasID(id)); waits >= 0 {
			want[delayed] = slices.Delete(want[delayed], waits, waits+1)
			steps = steps[:len(steps)-1] // the wait, which now has a result
		} else {
			id = askAPI(n, "POST", failedPath(harness.QueueSteps)+"/"+id+"/retry", "").text("id")
		}

		d := v.take(id)
		v.goPast(d, append(steps, queuejson.StepStatus{Kind: "signal", Name: storySignal, Result: new(laterValue)}))
		if code, _ := v.call(d.request(link.Ack)); code != command.Accepted {
			o.T.Fatalf("the ack of job %s was answered %d", id, code)
		}
	}
}

// reusedKeyLeadsNowhere checks that a signal does not reach the failed job whose key a later job has had.
func (o *opening) reusedKeyLeadsNowhere(n *harness.Node) {
	if o.Addressees == nil || o.level() < remoteLevel {
		return
	}
	v := visitForSteps(n)
	defer v.close()
	if a := v.ask(receiver{queue: harness.QueueSteps, key: "done"}.signalling(storySignal, laterValue)); !a.Gone {
		o.T.Errorf("the signal for a job that is done was answered %+v", a)
	}
}

func hasID(id string) func(fields) bool {
	return func(job fields) bool { return job.text("id") == id }
}

// keepsFirstSignals checks that a job takes no signal that it has, and none whose wait has timed out.
func (v stepVisit) keepsFirstSignals(id string, steps []queuejson.StepStatus) {
	v.t.Helper()
	for _, step := range steps {
		if step.Kind != "signal" || step.EndedAt == nil {
			continue
		}
		a := v.ask(receiver{queue: harness.QueueSteps, id: id}.signalling(step.Name, laterValue))
		if isLate := a.Code == command.Unmet; isLate != step.TimedOut || a.Duplicate == step.TimedOut {
			v.t.Errorf("job %s has %s, and another such signal was answered %+v", id, asJSON(step), a)
		}
	}
}
