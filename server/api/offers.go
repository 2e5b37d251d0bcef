package api

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"pogod/queue/queuejson"
)

// The operations with which a remote worker gets a job.
var (
	PollOffer = post[Poll, Offered](v1+"/offers", Operators|App, ofWorker(Route{
		ID: "pollOffer", Summary: "Wait for a job",
		Description: "An offer has no payload. Accept it within 5 s, or it goes back without costing an attempt. " +
			"`offer` is null if no job may run when the wait is over. A node that cannot tell answers 503. " +
			"All calls of workers may be repeated on any node.",
		Example: `{"worker":"pod-1:42","queues":["high","low"],"wait":20}`,
		MaxBody: pollBody, Problems: []int{400, 404},
	}))
	AcceptOffer = post[Accept, Delivery](offerPath+"/accept", Operators|App, ofWorker(Route{
		ID: "acceptOffer", Summary: "Accept an offer, and begin its attempt",
		Description: "The worker then has the job until 15 s after its time-out, whatever happens to the nodes. " +
			"A repeat by the same worker gets the same delivery. After 409, poll again.",
		Example: `{"worker":"pod-1:42"}`, Problems: []int{400, 404, 409, 504, 507},
		LongAnswer:    true,
		GivesAttached: true,
	}))
	DeclineOffer = post[Empty, queuejson.Done](offerPath+"/decline", Operators|App, ofWorker(Route{
		ID: "declineOffer", Summary: "Give an offer back at once", Problems: []int{400, 409, 504},
	}))
)

const offerPath = v1 + "/queues/{queue}/offers/{offer}"

// The limits of a remote worker's calls.
const (
	LongestCall = 20 * time.Second // less than what proxies commonly allow for an answer

	pollBody      = 64 << 10
	maxPollQueues = 64
	maxWorkerName = 128
)

// ofWorker completes a route that remote workers use.
func ofWorker(r Route) Route {
	r.Tag, r.Timeout = "workers", LongestCall
	r.OfWorker, r.Routine = true, true
	return r
}

// Poll asks for an offer.
type Poll struct {
	Worker WorkerName `json:"worker"`
	Queues QueueOrder `json:"queues"`         // a job comes from the first that has one; "a*" is a pattern
	Wait   PollWait   `json:"wait,omitempty"` // seconds

	Release ReleaseName `json:"release,omitempty"`
}

// Offered is the answer to a poll, and to a call that settles.
type Offered struct {
	queuejson.Done
	Offer *Offer `json:"offer"`
}

// Offer is a job that a worker may accept.
type Offer struct {
	Queue string `json:"queue"`
	ID    string `json:"id"`
}

// Accept is the body of AcceptOffer.
type Accept struct {
	Worker WorkerName `json:"worker"`
	// Seconds for the attempt of a job that has no time-out of its own. By default they come from its queue.
	Timeout Span `json:"timeout,omitempty"`
	// A job with a time-out of a year or more may come as renewed.
	Renews bool `json:"renews,omitempty"`
}

// Delivery is one attempt of a job, as its remote worker gets it.
type Delivery struct {
	queuejson.Message
	Name    string  `json:"name,omitempty"` // the kind of job, such as its class
	Timeout float64 `json:"timeout"`        // seconds; the worker must settle, touch or stop within them
	// Its lease lasts only 45 seconds from each touch. So touch it every 10, unless the worker is a child of
	// `pogod work`.
	IsRenewed bool `json:"renewed,omitempty"`
	// The job has no attempt left after this one.
	IsLast bool `json:"last_attempt,omitempty"`
	// Always true: its ack may have next.accept.
	AcceptsNext bool `json:"accepts_next,omitempty"`
	// Always true: it may report, and settle with progress, result and failed_step.
	TakesReports bool `json:"takes_reports,omitempty"`
}

// WorkerName names a remote worker.
//
// Give each process its own name, such as its host and its id.
type WorkerName string

// Check implements Limited.
func (v WorkerName) Check() (form string, ok bool) {
	ok = v != "" && len(v) <= maxWorkerName && !strings.ContainsFunc(string(v), isControl)
	return fmt.Sprintf("a name of 1 to %d bytes, without control characters", maxWorkerName), ok
}

func isControl(r rune) bool {
	return unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control)
}

// Bounds implements Bounded.
func (WorkerName) Bounds() map[string]any {
	return map[string]any{"minLength": 1, "maxLength": maxWorkerName}
}

// QueueOrder has the queues of a poll.
type QueueOrder []string

// Check implements Limited.
func (v QueueOrder) Check() (form string, ok bool) {
	ok = len(v) > 0 && len(v) <= maxPollQueues && !slices.Contains(v, "")
	return fmt.Sprintf("a list of 1 to %d names of queues", maxPollQueues), ok
}

// Bounds implements Bounded.
func (QueueOrder) Bounds() map[string]any {
	return map[string]any{"minItems": 1, "maxItems": maxPollQueues}
}

// PollWait is how long a poll waits for a job.
type PollWait float64

// Check implements Limited.
func (v PollWait) Check() (form string, ok bool) {
	return fmt.Sprintf("seconds, from 0 to %g", LongestCall.Seconds()), v >= 0 && float64(v) <= LongestCall.Seconds()
}

// Bounds implements Bounded.
func (PollWait) Bounds() map[string]any { return upTo(int(LongestCall.Seconds())) }
