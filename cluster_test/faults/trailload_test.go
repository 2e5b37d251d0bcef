package faults_test

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue/queuejson"
)

// trailLoad is the part of optionLoad that ends one job, and runs it again in each way, also by ids that are old by
// then. Whatever answers are lost, the queue must hold one job, to which its ids lead.
type trailLoad struct {
	options *optionLoad

	mu         sync.Mutex                      // guards the rest
	ran        []command.JobID                 // the jobs that were delivered
	successors map[command.JobID]command.JobID // as far as they were answered
	keptFrom   uint64                          // a job that was replaced at level 3; 0: none is known
	last       command.JobID                   // the job that finishJob has acked
}

// recentIDs is how many of the latest ids are used again, and followed at the end.
const recentIDs = 10

// begin pushes the job, unless it has run.
func (l *trailLoad) begin(k *optionClient) {
	l.mu.Lock()
	begun := len(l.ran) > 0 || l.last.Seq != 0
	l.mu.Unlock()
	if !begun {
		k.push(harness.QueueTrail, `{"idempotency_key":"the one"}`)
	}
}

func (l *trailLoad) turn(k *optionClient) {
	l.begin(k)
	d, reserved := k.reserve(harness.QueueTrail)

	l.mu.Lock()
	if reserved && !slices.Contains(l.ran, d.Job) {
		l.ran = append(l.ran, d.Job)
	}
	recent, mayRerun := l.recent(), l.keptFrom != 0
	l.mu.Unlock()

	switch {
	case reserved && mayRerun && k.IntN(2) == 0:
		k.settle(&d, settlement{end: harness.EndAck})
	case reserved:
		k.settle(&d, settlement{end: harness.EndFail})
	}
	if len(recent) > 0 {
		l.replace(k, recent[k.IntN(len(recent))])
		l.replace(k, recent[len(recent)-1])
	}
}

// recent returns the latest ids, the newest last. mu is held.
func (l *trailLoad) recent() []command.JobID {
	return slices.Clone(l.ran[max(len(l.ran)-recentIDs, 0):])
}

// replace tries one of the ways to run a job again.
func (l *trailLoad) replace(k *optionClient, old command.JobID) {
	var answer struct{ ID string }
	way := k.IntN(3)
	switch way {
	case 0:
		k.ask(link.Request(nil, link.RetryFailed).String(harness.QueueTrail).String(old.String()), &answer)
	case 1:
		l.ask(k, http.MethodPost, old.String()+"/rerun", "", &answer)
	default:
		l.ask(k, http.MethodPost, old.String()+"/correct", `{"payload":"corrected"}`, &answer)
	}
	id, ok := command.ParseJobID(answer.ID)
	if !ok {
		return
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	if other, twice := l.successors[old]; twice {
		l.options.violate(harness.TrailWrong, "job %s was replaced by both %s and %s", old, other, id)
	}
	l.successors[old] = id
	if way > 0 && l.keptFrom == 0 { // those two need level 3
		l.keptFrom = old.Seq
	}
}

// ask calls any node about a job, and returns the status; 0 if there was no answer.
func (l *trailLoad) ask(k *optionClient, method, below, body string, answer any) int {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()

	n := l.options.c.Nodes[k.IntN(len(l.options.c.Nodes))]
	address := "http://localhost/api/v1/queues/" + harness.QueueTrail + "/jobs/" + below
	request, _ := http.NewRequestWithContext(ctx, method, address, strings.NewReader(body)) // it is well-formed
	request.Header.Set("Content-Type", "application/json")
	response, err := n.HTTP.Do(request)
	if err != nil {
		return 0
	}
	defer response.Body.Close()

	if json.NewDecoder(response.Body).Decode(answer) != nil {
		return 0
	}
	return response.StatusCode
}

// finishJob brings the job nearer to being completed under an id that no client has known. So no late call can run it
// again. The clients have ended.
func (l *trailLoad) finishJob(k *optionClient) {
	l.begin(k)
	if n := len(l.ran); n > 0 {
		newest := l.ran[n-1].String()
		k.ask(link.Request(nil, link.RetryFailed).String(harness.QueueTrail).String(newest), nil)
		l.ask(k, http.MethodPost, newest+"/rerun", "", new(any))
	}

	d, ok := k.reserve(harness.QueueTrail)
	switch {
	case ok && slices.Contains(l.ran, d.Job):
		k.ask(settling(link.Fail, &d).String("on purpose"), nil)
	case ok:
		l.last = d.Job
		k.ask(settling(link.Ack, &d), nil)
	}
}

// settled reports whether the job is completed, and its latest ids lead to it. A node may still lag, so ask until it
// says so.
func (l *trailLoad) settled(k *optionClient) bool {
	l.finishJob(k)
	if l.last.Seq == 0 {
		return false
	}

	q, ok := k.status(harness.QueueTrail)
	if !ok || q.Pending+q.Delayed+q.Reserved+q.Failed > 0 || q.Completed != 1 {
		return false
	}

	for _, id := range slices.Concat(l.recent(), l.ran[:min(len(l.ran), 1)]) {
		isKept := l.keptFrom != 0 && (id.Seq >= l.keptFrom || id == l.ran[0])
		var job queuejson.JobStatus
		if isKept && (l.ask(k, http.MethodGet, id.String(), "", &job) != http.StatusOK || job.ID != l.last.String()) {
			return false
		}
	}
	l.options.c.T.Logf("one job was replaced %d times; trails are kept: %v", len(l.successors), l.keptFrom != 0)
	return true
}
