package node

import (
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/server/api"
	"pogod/workers/ahead"
)

const (
	asPod    = `{"worker":"pod"}`
	pollMail = `{"worker":"pod","queues":["mail"]}`
	noOffer  = `"offer":null`
	notHeld  = `"not_held":true`
	isOK     = `"ok":true`
)

// remoteWorker makes the calls of a worker for the queue mail.
type remoteWorker struct{ searchedNode }

func newRemoteWorker(t *testing.T) remoteWorker {
	t.Parallel()
	return remoteWorker{newSearchedNode(t)}
}

func (w remoteWorker) push(body string) { w.expect("POST /queues/mail/jobs", body, `"id"`) }

func (w remoteWorker) offerIn(answer []byte) string {
	w.t.Helper()
	var doc api.Offered
	if err := json.Unmarshal(answer, &doc); err != nil || doc.Offer == nil {
		w.t.Fatalf("no offer in %s", answer)
	}
	return doc.Offer.ID
}

func (w remoteWorker) poll() (offer string) {
	w.t.Helper()
	return w.offerIn(w.expect("POST /offers", `{"worker":"pod","queues":["mail","mail"],"wait":20}`))
}

func (w remoteWorker) accept(offer string, parts ...string) (d api.Delivery) {
	w.t.Helper()
	if err := json.Unmarshal(w.expect("POST /queues/mail/offers/"+offer+"/accept", asPod, parts...), &d); err != nil {
		w.t.Fatal(err)
	}
	return d
}

func (w remoteWorker) call(delivery, verb, body string, parts ...string) []byte {
	w.t.Helper()
	return w.expect("POST /queues/mail/deliveries/"+delivery+"/"+verb, body, parts...)
}

func TestEachWayToEndARemoteAttempt(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"a","max_attempts":9,"backoff":0,"timeout":70}`)
	w.expect("POST /queues/mail/offers/"+w.poll()+"/decline", "", isOK)

	d := w.accept(w.poll(), `"payload":"a","attempts":1`, `"timeout":70`)
	for _, c := range []struct{ verb, body, then string }{
		{"postpone", `{}`, `"attempts":1`},
		{"release", `{"delay":0.01,"payload":"<b>"}`, `"payload":"<b>","attempts":2`},
		{"release", `{"reason":"boom"}`, `"unfinished":{"attempts":1,"reason":"boom"},` +
			`"earlier":[{"outcome":"released","reason":""},{"outcome":"error","reason":"boom"}]`},
		{"release", `{"cause":"abandoned"}`, `"unfinished":{"attempts":2,`},
		{"sleep", `{"name":"nap","delay":0.01}`, `"attempts":4`},
		{"wait", `{"name":"paid","timeout":0.01}`, `"attempts":4`},
	} {
		w.call(d.ID, c.verb, c.body, isOK)
		w.call(d.ID, c.verb, c.body, notHeld)
		d = w.accept(w.poll(), c.then)
	}

	w.call(d.ID, "sleep", `{"name":"nap","delay":60}`, `"suspended":false`)
	w.call(d.ID, "fail", `{"reason":"no such order","output":"tried"}`, isOK)
	w.expect("GET /queues/mail/jobs/"+d.Job, "", `"state":"failed"`, "no such order", "tried", `"remote/pod"`)
	w.expect("GET /queues/mail/jobs/"+d.Job+"/steps", "", `"state":"failed"`, `"name":"nap"`)
	w.expect("POST /offers", pollMail, noOffer)
}

// The wait may be a repeat, whose first try another node has yet to commit. That would take the lease from a handler
// that had gone on.
func TestARemoteWaitSuspendsIfItsSignalCameDuringTheAttempt(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"a","unique_key":"order"}`)
	d := w.accept(w.poll())
	w.expect("POST /queues/mail/signals", `{"unique_key":"order","name":"paid"}`, d.Job)
	w.call(d.ID, "wait", `{"name":"paid"}`, `"suspended":true`)

	d = w.accept(w.poll(), `"attempts":1`)
	w.call(d.ID, "wait", `{"name":"paid"}`, `"suspended":false`, `"result":"true"`)
	w.call(d.ID, "ack", `{}`, isOK)
}

func TestAnAckBringsTheNextOfferUnderALimit(t *testing.T) {
	w := newRemoteWorker(t)
	w.expect("POST /queues/mail/jobs/batch", `{"payloads":["a","b"]}`, `"ids"`)
	w.expect("POST /queues/mail/limits", `{"for":3600,"concurrency":1}`, `"concurrency":1`)
	d := w.accept(w.poll())
	w.expect("POST /offers", pollMail, noOffer)

	d = w.accept(w.offerIn(w.call(d.ID, "ack", `{"next":`+pollMail+`}`)), `"payload":"b"`)
	w.call(d.ID, "ack", `{"next":{"worker":"pod","queues":["a b"]}}`, isOK, noOffer)
	w.expect("GET /queues/mail", "", `"acked":2`)

	s, err := w.status.Status(t.Context(), api.StatusOptions{})
	if err != nil || len(s.Times) != 1 || s.Times[0].Run.Count != 2 {
		t.Errorf("the times of the two jobs are missing: %+v, %v", s, err)
	}
}

func TestRepeatedCallsOfARemoteWorkerCountOnce(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"a"}`)
	offer := w.poll()
	d := w.accept(offer)
	w.accept(offer, d.ID, `"attempts":1`)

	const step = `{"name":"s","result":"%d","pushes":[{"queue":"mail","payloads":["x","y"],"options":{"delay":60}}]}`
	w.call(d.ID, "steps", fmt.Sprintf(step, 1), `"result":"1"`)
	w.call(d.ID, "steps", fmt.Sprintf(step, 2), `"result":"1","duplicate":true`)
	w.expect("GET /queues/mail/deliveries/"+d.ID+"/steps", "", `"name":"s"`)
	w.expect("GET /queues/mail", "", `"delayed":2`)

	w.call(d.ID, "touch", "", isOK)
	w.expect("DELETE /queues/mail/jobs/"+d.Job, "")
	w.call(d.ID, "touch", "", notHeld)
}

func TestBadCallsOfARemoteWorkerChangeNothing(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"a"}`)
	for body, says := range map[string]string{
		`{"queues":["mail"]}`:                          "worker is required",
		`{"worker":"a\nb","queues":["mail"]}`:          "without control characters",
		`{"worker":"pod","queues":[]}`:                 "1 to 64 names",
		`{"worker":"pod","queues":"mail"}`:             "1 to 64 names",
		`{"worker":"pod","queues":["mail"],"wait":21}`: "from 0 to 20",
		`{"worker":"pod","queues":["schedule/a"]}`:     `"status":404`,
	} {
		w.expect("POST /offers", body, says)
	}

	offer := w.poll()
	w.call(offer, "release", "", notHeld)
	d := w.accept(offer)
	w.expect("POST /queues/mail/offers/"+offer+"/accept", `{"worker":"other"}`, notHeld)
	w.expect("POST /queues/other/deliveries/"+d.ID+"/ack", "", notHeld)
	w.accept(d.ID, notHeld)
	for _, id := range []string{offer, d.ID, "x"} {
		w.expect("POST /queues/mail/offers/"+id+"/decline", "", notHeld)
	}
	for _, id := range []string{offer, d.Job, d.ID + "0", "1" + d.ID} {
		w.call(id, "ack", "", notHeld)
		w.call(id, "steps", `{"name":"s","result":"1"}`, notHeld)
	}

	for _, c := range []struct{ verb, body, says string }{
		{"ack", `{"reason":"x"}`, "unknown member"},
		{"ack", `{"next":{"worker":"pod","queues":["mail"],"wait":1}}`, "next must be"},
		{"release", `{"delay":-1}`, "delay must be"},
		{"release", `{"delay":1,"cause":"error"}`, "cause must be"},
		{"fail", `{"payload":"` + strings.Repeat("x", 2<<20) + `"}`, `"status":413`},
		{"postpone", `{"hold":"all"}`, "hold must be"},
		{"steps", `{"name":"s","result":"{"}`, "must be JSON"},
		{"steps", `{"name":"s","result":"1","pushes":[{"queue":"mail"}]}`, "push 0: it must have"},
		{"sleep", `{"name":"","delay":1}`, "the name must be"},
	} {
		w.call(d.ID, c.verb, c.body, c.says, `"outcome":"nothing"`)
	}
	w.expect("GET /queues/mail/deliveries/"+d.ID+"/steps", "", `"steps":[]`)
	w.call(d.ID, "ack", "", isOK)
}

func TestFreeingAJobFreesItsTiedLocks(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"a","max_attempts":1}`)
	d := w.accept(w.poll())
	tied := func(name string) string { return fmt.Sprintf(`{"name":%q,"owner":"me","delivery":%q}`, name, d.ID) }
	w.expect("POST /locks/acquire", tied("ends"), `"tied":true`)
	w.expect("POST /locks/acquire", tied("stays"), `"tied":true`)
	w.expect("POST /locks/refresh", `{"name":"stays","owner":"me","ttl":600,"untie":"`+d.ID+`"}`, isOK)

	free := "POST /queues/mail/jobs/" + d.Job + "/free"
	w.expect(free, `{"worker":"other"}`, `"status":409`)
	w.expect("GET /locks/holder?name=ends", "", isOK)
	w.expect(free, "", `"worker":"pod"`)
	w.expect(free, "", "no remote worker runs it")
	w.expect("POST /queues/mail/jobs/1-1/free", "", `"status":404`)

	w.expect("GET /locks/holder?name=ends", "", `"code":7`)
	w.expect("GET /locks/holder?name=stays", "", isOK)
	w.expect("POST /locks/acquire", tied("late"), notHeld)
	w.call(d.ID, "ack", "", notHeld)
	w.accept(w.poll(), `"attempts":2`)
}

func TestAnOfferThatNobodyAcceptsCostsNoAttempt(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"a","max_attempts":1}`)
	began := time.Now()
	ignored, next := w.poll(), w.poll()
	if took := time.Since(began); took < ahead.OfferLasts {
		t.Errorf("it went back after %s", took)
	}
	w.accept(ignored, notHeld)
	w.accept(next, `"attempts":1`)
}

// Behind a balancer, all workers and all probes have one address.
func TestPollsLeaveRoomForOtherCalls(t *testing.T) {
	w := newRemoteWorker(t)
	w.push(`{"payload":"a","delay":3600}`)
	var conns []net.Conn
	for i := range 600 {
		conn, err := net.Dial("tcp", w.admin.tcp.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		conns = append(conns, conn)

		body := fmt.Sprintf(`{"worker":"pod-%d","queues":["mail"],"wait":20}`, i)
		_, _ = fmt.Fprintf(conn, "POST /api/v1/offers HTTP/1.1\r\nHost: localhost\r\n"+
			"Content-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", len(body), body)
		if len(conns)%100 == 0 {
			until(t, "all workers poll", func() bool { return len(w.remote.Pollers()) >= len(conns) })
		}
	}
	w.expect("GET /queues/mail", "", `"delayed":1`)

	for _, conn := range conns { // workers that have gone must not keep a job from one that has not
		_ = conn.Close()
	}
	w.push(`{"payload":"b"}`)
	w.accept(w.poll(), `"attempts":1`)
}

func TestIdlePushersLeaveRoomForOthers(t *testing.T) {
	w := newRemoteWorker(t)
	address := "http://" + w.admin.tcp.Addr().String() + api.PushJobs.At("mail")
	for i := range 600 {
		process := http.Client{Transport: &http.Transport{}}
		defer process.CloseIdleConnections()
		req, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(`{"payloads":[]}`))
		req.Header.Set("Content-Type", "application/json")

		r, err := process.Do(req)
		if err != nil {
			t.Fatalf("process %d: %v", i, err)
		}
		answer, _ := io.ReadAll(r.Body)
		_ = r.Body.Close()
		if r.StatusCode != http.StatusOK {
			t.Fatalf("process %d: %s", i, answer)
		}
	}
}
