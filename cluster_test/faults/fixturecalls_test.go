package faults_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"pogod/cluster_test/harness"
	"pogod/internal/numbered"
)

// The numbered calls of the story, and how they are checked.

// answeredCall is the last call of a client. Its number is lastNumber.
type answeredCall struct {
	Client int        `json:"client"`
	Path   string     `json:"path"`
	Body   jsonObject `json:"body"`
	Origin string     `json:"origin,omitempty"`
	Answer fields     `json:"answer"`
}

const (
	numberedPath = "/queues/" + harness.QueueNumbered
	lastNumber   = 7

	// An unknown client has first sent its call so long before the account was made. The table was complete by then.
	lostBefore    = 5 * time.Second
	unknownClient = 99
)

func numberedPush(client int, payload string) answeredCall {
	return answeredCall{Client: client, Path: numberedPath + "/jobs", Body: jsonObject{"payload": payload}}
}

func (c answeredCall) request(number int) remoteRequest {
	return remoteRequest{path: c.Path, body: c.Body, origin: c.Origin, call: fmt.Sprintf("%032x %d", c.Client, number)}
}

func (c answeredCall) repeat(number int, age time.Duration) remoteRequest {
	r := c.request(number)
	r.path = "/repeat" + r.path
	r.call += fmt.Sprint(" ", age.Milliseconds())
	return r
}

func answerOf(n *harness.Node, r remoteRequest) (doc fields) {
	n.T.Helper()
	k := remoteCallerAt(n)
	defer k.close()

	a := k.await(r)
	if err := json.Unmarshal([]byte(a.text), &doc); err != nil || a.status/100 != 2 {
		n.T.Fatalf("%v was answered %s: %v", r, a, err)
	}
	return doc
}

// numberedCalls leaves answers to pages and to a job. Each call would get another answer if it were made anew.
func (s *story) numberedCalls() {
	askAPI(s.Node, "POST", "kv/set", `{"key":"taken","value":"for a moment"}`)
	signalled := s.push(harness.QueueNumbered, "gets a numbered signal", 0)

	s.Calls = []answeredCall{
		numberedPush(1, "is pushed once"),
		{Client: 2, Path: numberedPath + "/jobs/batch", Body: jsonObject{"payloads": []string{"one", "two"}}},
		{Client: 3, Path: numberedPath + "/signals", Body: jsonObject{"job": signalled, "name": "early", "value": 1}},
		{Client: 4, Path: "/kv/increment", Body: jsonObject{"key": "of a page", "by": 3}},
		{Client: 5, Path: "/kv/increment", Body: jsonObject{"key": "of a job", "by": 4}, Origin: "job%20mail%201-2"},
		{Client: 6, Path: "/kv/add", Body: jsonObject{"key": "taken", "value": "refused"}},
		{Client: 7, Path: "/locks/acquire", Body: jsonObject{"name": "numbered", "owner": "gus"}},
	}
	for i, c := range s.Calls {
		s.Calls[i].Answer = answerOf(s.Node, c.request(lastNumber))
		delete(s.Calls[i].Answer, "clock") // a repeat has its own
	}
	askAPI(s.Node, "POST", "kv/delete", `{"key":"taken"}`)
}

// callsTakeEffectOnce repeats each call, when its jobs are done and storyDelay has passed.
func (o *opening) callsTakeEffectOnce(n *harness.Node) {
	if o.Calls == nil {
		return
	}
	jobs := n.Figures(harness.QueueNumbered).Enqueued
	age := time.Since(o.At) + o.skew + lostBefore // by the nodes' clocks

	for _, c := range o.Calls {
		got := answerOf(n, c.repeat(lastNumber, age))
		for _, difference := range differences("the repeat of "+c.Path, c.Answer, got) {
			o.T.Error(difference)
		}
	}
	o.refusesCall(n, numberedPush(1, "is overtaken").request(lastNumber-1), numbered.ErrOutdated)

	o.hasAnswer(n, queuePath(harness.QueueNumbered), fields{"enqueued": float64(jobs)})
	o.hasAnswer(n, valuePath+"of+a+page", fields{"value": "3"})
	o.hasAnswer(n, valuePath+"of+a+job", fields{"value": "4"})
	o.hasAnswer(n, valuePath+"taken", fields{"ok": false})
	o.lostCallIsJudged(n, age)
}

// lostCallIsJudged repeats a call that has never reached the release. A restored table cannot know that.
func (o *opening) lostCallIsJudged(n *harness.Node, age time.Duration) {
	lost := numberedPush(unknownClient, "was lost on its way").repeat(1, age)
	if o.isRestored() {
		o.refusesCall(n, lost, numbered.ErrForgotten)
		return
	}
	askAPI(n, "DELETE", jobPath(harness.QueueNumbered, answerOf(n, lost).text("id")), "")
}

func (o *opening) refusesCall(n *harness.Node, r remoteRequest, why error) {
	o.T.Helper()
	if a := remoteCallerAt(n).await(r); a.status != http.StatusConflict || !strings.Contains(a.text, why.Error()) {
		o.T.Errorf("%v was answered %s, not that %v", r, a, why)
	}
}
