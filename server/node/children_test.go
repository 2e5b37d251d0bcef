package node

import (
	"encoding/json"
	"strings"
	"testing"

	"pogod/server/api"
)

const fanOut = `{"name":"a/b c","children":[{"key":"good","queue":"mail","payload":"1"},
	{"key":"bad","queue":"mail","payload":"2"},{"key":"lost","queue":"mail","payload":"3"},
	{"key":"slow","queue":"other","payload":"4"}]}`

const ofStep = "/children?name=a%2Fb+c"

// waitingParent returns a job with a completed child, two failed ones of which one is gone, and an open one.
func (w remoteWorker) waitingParent() (id string) {
	w.push(`{"payload":"parent"}`)
	d := w.accept(w.poll())
	w.call(d.ID, "children", fanOut, `"stage":"open","total":4`)
	w.call(d.ID, "join", `{"name":"a/b c"}`, `"suspended":true`)

	w.call(w.accept(w.poll(), `"child":true`).ID, "ack", `{"result":"7"}`, isOK)
	w.call(w.accept(w.poll()).ID, "fail", `{"reason":"torn"}`, isOK)
	lost := w.accept(w.poll())
	w.call(lost.ID, "fail", `{"reason":"wet"}`, isOK)
	w.expect("DELETE /queues/mail/failed/"+lost.Job, "", `"count":1`)
	return d.Job
}

func TestARemoteParentGetsItsOutcomes(t *testing.T) {
	w := newRemoteWorker(t)
	w.waitingParent()
	w.expect("DELETE /queues/other/jobs", "", `"count":1`)

	d := w.accept(w.poll(), `"payload":"parent"`)
	ended := []string{`"stage":"ended"`, `"result":"7"`, `"reason":"wet"`, `"state":"cancelled"`}
	w.call(d.ID, "children", fanOut, ended...)
	w.expect("GET /queues/mail/deliveries/"+d.ID+ofStep, "", ended...)
	w.expect("POST /queues/mail/jobs/"+d.Job+"/children/retry", `{"name":"a/b c"}`, `"status":409`, "no longer waits")

	w.call(d.ID, "fail", `{"reason":"children"}`, isOK)
	w.call(d.ID, "children", fanOut, notHeld)
	w.expect("POST /queues/mail/failed/"+d.Job+"/retry", "", `"id"`)
	w.expect("GET /queues/mail/deliveries/"+w.accept(w.poll()).ID+ofStep, "", `"retried"`, `"gone":["lost","slow"]`)
	w.expect("GET /queues/mail/jobs/"+d.Job+ofStep, "", `"total":4`)
}

func TestRefusedChildrenAreNotPushed(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"parent"}`)
	d := w.accept(w.poll())

	w.call(d.ID, "children", strings.Replace(fanOut, "bad", "good", 1), `"status":400`, "two children")
	w.call(d.ID, "children", `{"children":[]}`, `"status":400`)
	w.call(d.ID, "children", `[]`, `"status":400`)
	w.call(d.ID, "join", `{"name":"a/b c"}`, `"status":409`, "no children")
	w.expect("GET /queues/mail/deliveries/"+d.ID+"/children", "", `"status":400`)
	w.expect("GET /queues/mail/deliveries/"+d.ID+ofStep, "", `"stage":"new"`)
	w.expect("POST /offers", pollMail, noOffer)
}

func TestTheListOfChildren(t *testing.T) {
	w := newRemoteWorker(t)
	job := "/queues/mail/jobs/" + w.waitingParent()

	for query, want := range map[string]string{
		"":                           "bad failed torn lost wet slow ready good completed",
		"&offset=1&limit=2":          "lost wet slow ready",
		"&offset=1000":               "",
		"&state=completed&results=1": "good completed 7",
	} {
		var page api.ChildPage
		err := json.Unmarshal(w.expect("GET "+job+ofStep+query, "", `"total":4`), &page)
		var words []string
		for _, c := range page.Children {
			words = append(words, strings.Fields(c.Key+" "+c.JobState+" "+c.Reason+" "+c.Result)...)
		}
		if got := strings.Join(words, " "); err != nil || got != want {
			t.Errorf("%q lists %q, %v", query, got, err)
		}
	}

	for _, query := range []string{"&state=ready", "&limit=0", "&offset=-1", "&results=x", "&name=b", "&stat=open"} {
		w.expect("GET "+job+ofStep+query, "", `"status":400`)
	}
	w.expect("GET "+job+"/children", "", `"status":400`)
	w.expect("GET "+job+"/children?name=other", "", `"status":404`)
	w.expect("GET /queues/mail/jobs/1-1"+ofStep, "", `"status":404`)

	w.expect("POST "+job+"/children/retry", `{"name":"a/b c"}`, `"count":1`)
	w.expect("POST "+job+"/children/retry", `{"name":"a/b c"}`, `"count":0`)
	w.expect("GET "+job+ofStep, "", `"open":2,"completed":1,"failed":1`)
}

func TestListsAndSearchesHaveRelatives(t *testing.T) {
	w := newRemoteWorker(t)
	parent := `"parent":{"queue":"mail","id":"` + w.waitingParent() + `","step":"a/b c"`

	for _, list := range []string{"GET /queues/mail/jobs", "GET /jobs"} {
		w.expect(list+"?state=delayed", "", `"children":{"total":4,"open":1,"completed":1,"failed":2`)
		w.expect(list+"?state=failed", "", parent)
		w.expect(list+"?state=completed", "", parent)
	}
	w.expect("GET /queues/other/jobs", "", parent)
}

func TestAParentIsNotRunEarly(t *testing.T) {
	w := newRemoteWorker(t)
	w.expect("POST /queues/mail/jobs/"+w.waitingParent()+"/run", "", `"status":409`, "waits for its children")
	w.push(`{"payload":"later","delay":600}`)
	w.expect("POST /jobs/run", `{"state":"delayed"}`, `"count":1`, `"skipped":1`, `"next_cursor":null`)
}
