package faults_test

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"pogod/cluster_test/harness"
)

// The trails of the story, and how they are checked.

const (
	trailsQueue = "trails"
	longTrail   = 102 // retries: more than a trail keeps
)

// detailFields are those of a job that an account's details have.
var detailFields = []string{"id", "queue", "original_id", "steps", "trail", "trail_omitted", "payload_corrected"}

func jobPath(queue, id string) string { return queuePath(queue) + "/jobs/" + id }

// replace makes a call below a queue's path that replaces a job, and returns the new id.
func (s *story) replace(queue, path, body string) (id string) {
	s.T.Helper()
	return askAPI(s.Node, "POST", queuePath(queue)+"/"+path, body).text("id")
}

// trails leaves a failed job with a full trail, and a completed one that was replaced in each way.
func (s *story) trails() {
	fail := func(reason string) (id string) {
		d := s.link.take(trailsQueue)
		s.link.must(1, failFrame(d, reason))
		return d.Job
	}
	complete := func() (id string) {
		d := s.link.take(trailsQueue)
		s.link.must(1, deliveryOf(d).keepingAlone("charge", asJSON(d.Job)))
		s.link.must(1, ackFrame(d))
		return d.Job
	}

	s.push(trailsQueue, "is replaced in each way", 0)
	s.replace(trailsQueue, "jobs/"+fail("a wrong payload")+"/correct", `{"payload":"corrected"}`)
	s.replace(trailsQueue, "jobs/"+complete()+"/rerun", "")
	s.replace(trailsQueue, "failed/"+fail("to be restarted")+"/restart", "")
	s.replace(trailsQueue, "jobs/"+complete()+"/correct", `{"payload":"corrected again","from_start":true}`)
	fail("to be restarted with all others")
	askAPI(s.Node, "POST", "jobs/retry", asJSON(fields{"state": "failed", "queue": trailsQueue, "from_start": true}))
	complete()

	s.push(trailsQueue, "fails again and again", 0)
	for range longTrail {
		s.replace(trailsQueue, "failed/"+fail("again")+"/retry", "")
	}
	fail("for the last time")
}

// detailsOf asks for what the lists leave out of the jobs that have steps or a trail.
func detailsOf(n *harness.Node, lists listings) map[string]fields {
	n.T.Helper()
	details := map[string]fields{}
	for path, jobs := range lists {
		if !strings.Contains(path, "/jobs?") {
			continue
		}
		for _, job := range jobs {
			if job.number("step_count") == 0 && job.text("original_id") == job.text("id") {
				continue
			}

			path := jobPath(job.text("queue"), job.text("id"))
			whole := askAPI(n, "GET", path, "")
			details[path] = fields{}
			for _, name := range detailFields {
				details[path][name] = whole[name]
			}
		}
	}
	return details
}

// oldIDs returns the ids that lead to a job of the account's details: the first, and those of its trail.
func oldIDs(job fields) (ids []string) {
	trail, _ := job["trail"].([]any)
	for _, earlier := range trail {
		ids = append(ids, fields(earlier.(map[string]any)).text("id"))
	}
	if job.number("trail_omitted") > 0 {
		ids = append(ids, job.text("original_id"))
	}
	return ids
}

// hasDetails compares a node's steps and trails with the account. Each old id must lead to its job.
func (o *opening) hasDetails(n *harness.Node) {
	for _, path := range slices.Sorted(maps.Keys(o.Details)) {
		job := o.Details[path]
		for _, difference := range differences(path, job, askAPI(n, "GET", path, "")) {
			o.T.Error(difference)
		}
		for _, old := range oldIDs(job) {
			o.leadsTo(n, job.text("queue"), old, job.text("id"))
		}
	}
}

func (o *opening) leadsTo(n *harness.Node, queue, old, newest string) {
	if got := askAPI(n, "GET", jobPath(queue, old), "").text("id"); got != newest {
		o.T.Errorf("in queue %s, %s leads to %s, not to %s", queue, old, got, newest)
	}
}

// trailsGoOn runs the jobs of trailsQueue once more. Their trails must grow, and an old id must change nothing.
func (o *opening) trailsGoOn(n *harness.Node, want listings) {
	for state, call := range map[string]string{"failed": "failed/ID/retry", "completed": "jobs/ID/rerun"} {
		path := func(id string) string { return queuePath(trailsQueue) + "/" + strings.Replace(call, "ID", id, 1) }
		for _, job := range want[jobsPath(trailsQueue, state)] {
			id, first := job.text("id"), job.text("original_id")
			if status, body := n.Ask("POST", "/api/v1/"+path(first), ""); status != http.StatusNotFound {
				o.T.Errorf("the old id %s was answered %d %s", first, status, body)
			}

			newest := askAPI(n, "POST", path(id), "").text("id")
			o.leadsTo(n, trailsQueue, first, newest)
			o.leadsTo(n, trailsQueue, id, newest)
			before, after := o.Details[jobPath(trailsQueue, id)], askAPI(n, "GET", jobPath(trailsQueue, newest), "")
			if trailLength(after) != trailLength(before)+1 {
				o.T.Errorf("the trail of %s went from %d to %d jobs", first, trailLength(before), trailLength(after))
			}
			askAPI(n, "DELETE", jobPath(trailsQueue, newest), "")
		}
	}
}

func trailLength(job fields) int {
	trail, _ := job["trail"].([]any)
	return len(trail) + int(job.number("trail_omitted"))
}
