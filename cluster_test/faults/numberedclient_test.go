package faults_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/command"
	"pogod/internal/numbered"
)

// answersCompleteAfter is the cluster time from the rise of the level until the table of answers counts as complete.
const answersCompleteAfter = 10 * time.Second

// numberedClient makes one numbered call at a time. It repeats each on any node, also if the first try was answered.
type numberedClient struct {
	load   *numberedLoad
	caller *remoteCaller
	id     int
	number int // of its last call

	counter, count    int           // it begins a new counter when it no longer knows the count
	firstJob, lastJob command.JobID // that it has pushed; their ids tell cluster time
}

func (k *numberedClient) push() {
	payload := fmt.Sprintf("%d-%d", k.id, k.number)
	a := k.ask(posting(jsonObject{"payload": payload}, "queues", harness.QueueNumbered, "jobs"))
	if !a.accepted() {
		return
	}

	k.load.notePush(payload, a.ID)
	k.lastJob, _ = command.ParseJobID(a.ID) // otherwise no job has that id
	if k.firstJob == (command.JobID{}) {
		k.firstJob = k.lastJob
	}
}

func (k *numberedClient) increment() {
	key := fmt.Sprintf("numbered-%d-%d", k.id, k.counter)
	a := k.ask(posting(jsonObject{"key": key, "by": 1}, "kv", "increment"))
	k.count++

	var got struct{ Count int }
	_ = json.Unmarshal([]byte(a.text), &got) // otherwise the count is wrong
	if got.Count == k.count {
		k.load.counted.Add(1)
		return
	}

	if a.accepted() {
		k.load.violate(harness.Miscounted, "increment %d of %s was answered %s", k.count, key, a)
	}
	k.counter++
	k.count = 0
}

// ask returns the answer to a repeat, and judges one that does not accept the call.
func (k *numberedClient) ask(r remoteRequest) remoteAnswer {
	k.number++
	r.call = fmt.Sprintf("%032x %d", k.id, k.number)
	sent := time.Now()
	first := k.caller.try(r, answerWithin)
	a := k.repeat(r, sent)

	isUnknown := strings.Contains(a.text, numbered.ErrForgotten.Error())
	switch {
	case a.accepted():
	case isUnknown && !first.accepted() && k.mayPredateTable(time.Since(sent)):
		k.load.unknown.Add(1)
	default:
		k.load.violate(harness.Protocol, "the numbered call %v was answered %s, and its repeat %s", r, first, a)
	}
	return a
}

func (k *numberedClient) repeat(first remoteRequest, sent time.Time) (a remoteAnswer) {
	again := first
	again.path = "/repeat" + first.path
	for !a.isFinal() && harness.Pause(k.caller.ctx, numberedPace) {
		k.caller.close()
		again.call = fmt.Sprint(first.call, " ", time.Since(sent).Milliseconds())
		a = k.caller.try(again, answerWithin)
	}
	return a
}

// mayPredateTable reports whether a node may have dated a call that took so long before the table was complete. Nothing
// else makes an outcome unknown here: no backup is restored, and so few clients displace no answer.
//
// The level rose before the first job. A node catches up before it dates a repeat, so its time is at least that of the
// last job. From that it takes the call's age, which is at most the time that the call took.
func (k *numberedClient) mayPredateTable(took time.Duration) bool {
	sinceRise := time.Duration(k.lastJob.Millis-k.firstJob.Millis) * time.Millisecond
	return sinceRise-took < answersCompleteAfter
}
