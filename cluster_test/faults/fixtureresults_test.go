package faults_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"pogod/cluster_test/harness"
)

// The results and the progress of the story, and how they are checked. A job's handle is also its payload.

const (
	largeResults  = "large-results" // has room for two
	briefResults  = "brief-results" // keeps them for less than storyDelay
	progressQueue = "progress"

	storyNewsletters = 5 // two more than harness.QueueResults keeps beside the invoice
)

const resultQueues = `[queue.results]
max_completed = 4
max_completed_bytes = "1MiB"
retain_completed = "720h"
[queue.large-results]
max_completed_bytes = 10000
retain_completed = "0s"
[queue.brief-results]
max_completed_bytes = "2MiB"
retain_completed = "30m"
`

func handlePath(handle string) string { return "handles/" + handle }
func newsletter(number int) string    { return fmt.Sprint("newsletter-", number) }
func largeResult() string             { return asJSON(strings.Repeat("a large result ", 250)) }

func pushWithHandle(n *harness.Node, queue, name, handle string) {
	n.T.Helper()
	push := fields{"payload": handle, "name": name, "tags": []string{"handle:" + handle}}
	askAPI(n, "POST", queuePath(queue)+"/jobs", asJSON(push))
}

// pushWithHandle also makes the handle one of the account's answers.
func (s *story) pushWithHandle(queue, name, handle string) {
	s.T.Helper()
	pushWithHandle(s.Node, queue, name, handle)
	s.Answers[handlePath(handle)] = nil // until askAnswers
}

// results leaves queues that are at their caps of completed jobs, and have dropped some.
func (s *story) results() {
	k := remoteCallerAt(s.Node)
	complete := func(queue, name, handle, result string) {
		s.pushWithHandle(queue, name, handle)
		k.must(s.accepted(queue, storyLease).calling("ack", jsonObject{
			"result": result, "progress": jsonObject{"done": 3, "total": 3, "message": "sent " + handle},
		}))
	}

	complete(harness.QueueResults, "Invoice", "invoice", `{"to":"zoë","cents":12345678901234567890}`)
	for i := range storyNewsletters {
		complete(harness.QueueResults, "Newsletter", newsletter(i), fmt.Sprint(i))
	}
	for i := range 3 {
		complete(largeResults, "Export", fmt.Sprint("export-", i), largeResult())
	}
	complete(briefResults, "Ping", "brief", "true")
}

// progress leaves jobs that have reported it with each call that ends an attempt. All but a failed one are delayed.
func (s *story) progress() {
	k, delay := remoteCallerAt(s.Node), storyDelay.Seconds()
	end := func(call string, body jsonObject) remoteID {
		id := s.accepted(progressQueue, storyLease)
		body["progress"] = jsonObject{"done": 1.5, "total": 4, "message": "before its " + call}
		k.must(id.calling(call, body))
		return id
	}
	pushAndEnd := func(call string, body jsonObject) remoteID {
		s.pushWithHandle(progressQueue, "Upload", "progress-"+call)
		return end(call, body)
	}

	pushAndEnd("postpone", jsonObject{"delay": delay}) // first, because it keeps its place in line
	pushAndEnd("release", jsonObject{"delay": delay, "failed_step": "upload"})
	pushAndEnd("sleep", jsonObject{"name": "nap", "delay": delay})
	pushAndEnd("wait", jsonObject{"name": "never sent", "timeout": delay})

	failed := pushAndEnd("fail", jsonObject{"reason": "once", "failed_step": "charge"})
	s.replace(progressQueue, "failed/"+failed.job()+"/retry", "")
	end("fail", jsonObject{"reason": "twice", "failed_step": "refund"})
}

// askAnswers renews the answers about handles, and adds the children of each step that has some.
func (s *story) askAnswers() {
	for path, job := range s.Details {
		steps, _ := job["steps"].([]any)
		if slices.ContainsFunc(steps, func(step any) bool { return step.(map[string]any)["kind"] == "children" }) {
			s.Answers[path+"/children?results=1&name="+childrenStep] = nil
		}
	}
	for path := range s.Answers {
		s.Answers[path] = askAPI(s.Node, "GET", path, "")
	}
}

// hasAnswers compares what a node says of handles and children with the account.
func (o *opening) hasAnswers(n *harness.Node) {
	for _, path := range slices.Sorted(maps.Keys(o.Answers)) {
		o.hasAnswer(n, path, o.Answers[path])
	}
}

func (o *opening) hasAnswer(n *harness.Node, path string, want fields) {
	o.T.Helper()
	for _, difference := range differences(path, want, askAPI(n, "GET", path, "")) {
		o.T.Error(difference)
	}
}

// resultsMakeRoom completes one more job at each cap, after storyDelay, when no result is fresh. The oldest of its own
// name must go, and no other.
func (o *opening) resultsMakeRoom(n *harness.Node) {
	if o.Answers == nil {
		return
	}
	v := visitForSteps(n)
	defer v.close()

	for _, c := range []struct{ queue, name, result, goes, stays string }{
		{harness.QueueResults, "Newsletter", laterValue, newsletter(2), "invoice"},
		{largeResults, "Export", largeResult(), "export-1", "export-2"},
	} {
		handle := "new-in-" + c.queue
		pushWithHandle(n, c.queue, c.name, handle)
		v.complete(v.takeFrom(c.queue, handle), c.result)

		o.hasAnswer(n, handlePath(handle), fields{"state": "completed", "result": c.result})
		o.hasAnswer(n, handlePath(c.stays), o.Answers[handlePath(c.stays)])
		o.hasDropped(n, c.queue, c.goes)
	}
}

// resultsAge checks, after storyDelay, that each queue follows its own retain_completed.
func (o *opening) resultsAge(n *harness.Node) {
	if o.Answers == nil {
		return
	}
	harness.Eventually(o.T, "the brief result is dropped", func() bool {
		return askAPI(n, "GET", queuePath(briefResults), "").number("completed") == 0
	})
	o.hasDropped(n, briefResults, "brief")
	o.hasAnswer(n, handlePath("invoice"), o.Answers[handlePath("invoice")])
}

// hasDropped checks that a job which the release has kept is the newest one that its queue has dropped.
func (o *opening) hasDropped(n *harness.Node, queue, handle string) {
	o.T.Helper()
	o.hasAnswer(n, handlePath(handle), fields{"state": "unknown"})
	o.hasAnswer(n, queuePath(queue), fields{"completed_since": o.Answers[handlePath(handle)].text("ended_at")})
}
