package faults_test

import (
	"fmt"
	"strconv"
	"testing"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/testseed"
)

const (
	keptResults = 20

	signResult   = "results read by their handles"
	signProgress = "progress read by a handle"
)

// declareResultQueue sets no limit of age, because a fault may set a clock a year ahead.
func declareResultQueue(n *harness.Node) {
	const keys = "max_crashes = 0\nmax_completed = %d\nmax_completed_bytes = '1MiB'\nretain_completed = '0s'\n"
	n.PHP += fmt.Sprintf(stepSection+keys, harness.QueueResults, keptResults)
}

// resultWorker pushes jobs with handles, runs them one by one, and asks any node for them. The newest must be kept.
type resultWorker struct {
	load   *remoteLoad
	caller *remoteCaller

	results []string // of the jobs that are completed, by their numbers
}

// startResultWorker needs nodes with declareResultQueue.
func (l *remoteLoad) startResultWorker() {
	w := &resultWorker{load: l, caller: l.caller(atPort)}
	l.slowSigns = append(l.slowSigns, signResult, signProgress)
	l.workers.Go(func() { // ended by windDown, once its job is completed
		defer w.caller.close()
		for harness.Pause(l.rough, repeatAfter) {
			w.turn()
		}
	})
}

func (w *resultWorker) turn() {
	number := len(w.results)
	w.push(number)

	result := ""
	for w.load.ctx.Err() == nil && w.ask(number).State != "completed" {
		if id, ok := w.take(); ok {
			result = w.run(id, number)
		}
	}
	w.results = append(w.results, result)

	for _, kept := range []int{number, max(number-testseed.N(keptResults-1), 0)} {
		w.judge(kept)
	}
}

func (w *resultWorker) push(number int) {
	tag := fmt.Sprint("handle:", number)
	body := jsonObject{"payload": tag, "idempotency_key": tag, "tags": []string{tag}, "name": "newsletter"}
	request := posting(body, "queues", harness.QueueResults, "jobs")
	if a := w.caller.ask(request); !a.accepted() {
		w.load.unexpected(request, a)
	}
}

func (w *resultWorker) take() (id remoteID, ok bool) {
	offer := w.caller.try(polling("results", time.Second, harness.QueueResults), time.Second+answerWithin).Offer
	if offer == nil {
		return id, false
	}
	got := w.caller.ask(offer.accepting("results", time.Minute))
	return remoteID{offer.Queue, got.ID}, got.accepted()
}

// run returns the result that it has sent, which names the attempt.
func (w *resultWorker) run(id remoteID, number int) string {
	w.caller.ask(id.calling("report", jsonObject{"progress": jsonObject{"done": 1}, "output": "half way"}))
	if number%3 == 0 && w.caller.ask(askingForJob(number, 0.5)).Progress != nil {
		w.load.count(signProgress)
	}

	w.caller.close() // the report may still wait in its node
	result := strconv.Quote(id.ID)
	w.caller.ask(id.calling("ack", jsonObject{"progress": jsonObject{"done": 2}, "result": result}))
	return result
}

// ask is for a job that was pushed, and must still be kept.
func (w *resultWorker) ask(number int) remoteAnswer {
	w.caller.close()
	a := w.caller.ask(askingForJob(number, 0))
	if a.State == "unknown" {
		w.load.violate(harness.ResultLost, "job %d of %d is not known", number, len(w.results))
	}
	return a
}

// judge passes over a node that lags, and still has the job as running.
func (w *resultWorker) judge(number int) {
	a := w.ask(number)
	if a.State != "completed" {
		return
	}
	if a.Result != w.results[number] || a.Progress == nil || a.Progress.Done != 2 {
		w.load.violate(harness.ResultLost, "job %d has left %s, and is %s", number, w.results[number], a)
	}
	w.load.count(signResult)
}

func askingForJob(number int, wait float64) remoteRequest {
	return remoteRequest{path: fmt.Sprintf("/handles/%d?wait=%g", number, wait)}
}

// TestControlResultDropped takes a node that stores only some results.
func TestControlResultDropped(t *testing.T) {
	t.Parallel()
	stepped := startStepLoad(nodesForRemote(t, 1, "result-dropped"), 1, stepPace, []string{harness.QueueSteps})
	l := startRemoteLoad(stepped, remotePace, remoteQueues)
	l.startResultWorker()
	awaitViolation(t, harness.ResultLost, l.violations)
}
