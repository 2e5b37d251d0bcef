package node

import (
	"encoding/json"
	"strings"
	"testing"

	"pogod/internal/await"
	"pogod/server/api"
)

const acceptNext = `{"next":{"worker":"pod","queues":["urgent","mail"],"accept":true,"timeout":7200}}`

// ackForNext returns the delivery that the ack has accepted, or nil.
func (w remoteWorker) ackForNext(delivery string, parts ...string) *api.Delivery {
	w.t.Helper()
	var answer api.Acked
	if err := json.Unmarshal(w.call(delivery, "ack", acceptNext, parts...), &answer); err != nil {
		w.t.Fatal(err)
	}
	return answer.Delivery
}

func TestAnAckAcceptsTheNextJobOnce(t *testing.T) {
	w := newRemoteWorker(t)
	w.expect("POST /queues/mail/jobs/batch", `{"payloads":["a","b","c"]}`, `"ids"`)
	offer := w.poll()
	a := w.accept(offer, `"accepts_next":true`)
	w.ackForNext(offer, notHeld)

	b := w.ackForNext(a.ID, `"payload":"b","attempts":1`, `"timeout":7200`, noOffer)
	w.ackForNext(a.ID, b.ID, `"payload":"b","attempts":1`)
	w.call(a.ID, "ack", strings.Replace(acceptNext, "pod", "other", 1), notHeld)

	w.call(b.ID, "release", `{"cause":"unstarted","payload":"x"}`, "keeps its payload")
	w.call(b.ID, "release", `{"cause":"unstarted"}`, isOK)
	w.ackForNext(a.ID, notHeld)

	again := w.accept(w.poll(), `"payload":"b","attempts":1`)
	w.expect("POST /queues/urgent/jobs", `{"payload":"first"}`, `"id"`)
	w.ackForNext(again.ID, `"queue":"urgent"`, `"payload":"first"`)
}

func TestAnAckLeavesSomeJobsToOffers(t *testing.T) {
	for name, job := range map[string]string{
		"a shorter lease": `{"payload":"b","timeout":1}`,
		"large":           `{"payload":"b` + strings.Repeat(" ", 64<<10) + `"}`,
	} {
		t.Run(name, func(t *testing.T) {
			w := newRemoteWorker(t)
			w.push(`{"payload":"a"}`)
			w.push(job)
			w.push(`{"payload":"c"}`)

			if next := w.ackForNext(w.accept(w.poll()).ID, isOK); next != nil {
				t.Fatalf("the ack has accepted %.10q", next.Payload)
			}
			w.accept(w.poll(), `"payload":"b`, `"attempts":1`)
		})
	}
}

// The leader then decides between this worker and those that wait.
func TestAnAckGetsOnlyAnOfferUnderALimit(t *testing.T) {
	w := newRemoteWorker(t)
	w.expect("POST /queues/mail/jobs/batch", `{"payloads":["a","b"]}`, `"ids"`)
	w.expect("POST /queues/mail/limits", `{"for":3600,"concurrency":1}`, `"concurrency":1`)

	w.accept(w.offerIn(w.call(w.accept(w.poll()).ID, "ack", acceptNext)), `"payload":"b"`)
}

// The next job's lease would end sooner, and without an offer the worker would need a poll too.
func TestAnAckGetsAnOfferAfterALongerLease(t *testing.T) {
	w := newRemoteWorker(t)
	w.expect("POST /queues/mail/jobs/batch", `{"payloads":["a","b"]}`, `"ids"`)
	d := w.accept(w.poll())
	w.call(d.ID, "touch", `{"timeout":9000}`, isOK)

	w.accept(w.offerIn(w.call(d.ID, "ack", acceptNext)), `"payload":"b"`)
}

func TestARepeatedAckHandsOutOnlyWhatMayStillBegin(t *testing.T) {
	w := newRemoteWorker(t)
	begin := func(job string) (acked string, next *api.Delivery) {
		w.push(`{"payload":"a"}`)
		acked = w.accept(w.poll(), `"payload":"a"`).ID
		w.push(job)
		return acked, w.ackForNext(acked, `"payload":"b"`)
	}
	withdrawn := func(acked string) string {
		return "POST /queues/mail/offers/" + w.offerIn(w.call(acked, "ack", acceptNext))
	}

	acked, next := begin(`{"payload":"b"}`)
	w.expect("DELETE /queues/mail/jobs/"+next.Job, "", `"count":1`)
	w.expect(withdrawn(acked)+"/decline", "{}", isOK)
	w.ackForNext(acked, notHeld)

	acked, next = begin(`{"payload":"b","max_attempts":1}`)
	w.expect("POST /queues/mail/pause", "{}", `"paused":true`)
	offer := withdrawn(acked)
	w.call(next.ID, "touch", "{}", isOK) // that repeat may be a late one, and the job may be running
	w.expect(offer+"/accept", `{"worker":"pod"}`, notHeld)
	w.expect("POST /queues/mail/resume", "{}", `"paused":false`)
	w.call(w.accept(w.poll(), `"payload":"b","attempts":1`, `"last_attempt":true`).ID, "ack", "{}", isOK)

	acked, _ = begin(`{"payload":"b","expires":2}`)
	await.Until(t, "it has expired", func() bool { return w.ackForNext(acked, isOK) == nil })
	w.expect(withdrawn(acked)+"/accept", `{"worker":"pod"}`, notHeld)
}
