package api

import (
	"encoding/json"

	"pogod/queue/outbox"
)

// The operations that push jobs, and send signals to them.
var (
	PushJob = post[Push, Pushed](v1+"/queues/{queue}/jobs", Operators|App, Route{
		ID: "pushJob", Tag: "queues", Summary: "Push a job",
		Example: `{"payload":"{\"to\":\"ada@example.org\"}","delay":1.5,"tags":["welcome"]}`,
		Routine: true, MaxBody: LongBody, Problems: []int{400, 404, 413, 504, 507},
	})
	PushJobs = post[PushMany, PushedMany](v1+"/queues/{queue}/jobs/batch", Operators|App, Route{
		ID: "pushJobs", Tag: "queues", Summary: "Push several jobs in one commit, all or none",
		Example: `{"payloads":["a","b"],"priority":5}`,
		Routine: true, MaxBody: LongBody, Problems: []int{400, 404, 413, 504, 507},
	})
	PushEach = post[outbox.Pushes, outbox.Results](v1+"/pushes", Operators|App, Route{
		ID: "pushEach", Tag: "queues", Summary: "Push jobs to any queues in one commit",
		Description: "A push that is refused does not hold back the others. The status is 200 then too, and " +
			"`results` has its code.",
		Example: `{"pushes":[{"queue":"mail","payload":"a"},{"queue":"sms","payload":"b",` +
			`"options":{"delay":5}}]}`,
		Routine: true, MaxBody: LongBody, Problems: []int{400, 413, 504}, Success: "The answer.",
	})
	SignalJob = post[Signal, Signalled](v1+"/queues/{queue}/signals", Operators|App, Route{
		ID: "signalJob", Tag: "queues", Summary: "Send a signal to a job, and wake the job if it waits for it",
		Description: "The first signal of a name counts, so the request may be repeated. It gets 404 if the job is " +
			"done or deleted, 409 with code 7 after the wait has timed out, and 413 if the job would keep more than " +
			"1,000 steps or 1 MiB. It needs feature level 3.",
		Example: `{"unique_key":"order:1234","name":"paid","value":{"amount":1250}}`,
		Relayed: true, Routine: true, MaxBody: LongBody, Problems: []int{400, 404, 409, 413, 504},
		Success: "The job has the signal.",
	})
)

// Push is the body of a push. Its other members are options, which client.ParseOptions reads.
type Push struct {
	Payload string `json:"payload"`
	Base64  bool   `json:"base64,omitempty"`
}

// PushMany is Push for several jobs.
type PushMany struct {
	Payloads []string `json:"payloads"`
	Base64   bool     `json:"base64,omitempty"`
}

// MaxPush is room for the longest payload as a JSON string, and common options.
const MaxPush = 16<<20 + ShortBody

// OriginHeader is where Pogod\Client names the page or script that pushes, percent-encoded; see queue.ParseOrigin.
const OriginHeader = "Pogod-Origin"

// Pushed is the answer to a push and to a retry.
type Pushed struct {
	Queue     string `json:"queue"`
	ID        string `json:"id"`                  // of the new job
	Duplicate bool   `json:"duplicate,omitempty"` // nothing was pushed: that job had the key already
}

// PushedMany is the answer to a push of several jobs.
type PushedMany struct {
	Queue     string   `json:"queue"`
	IDs       []string `json:"ids"`                 // in the order of the payloads
	Duplicate bool     `json:"duplicate,omitempty"` // nothing was pushed: those jobs had the key already
}

// Signal is the body of a signal. It has either Job or UniqueKey.
type Signal struct {
	Job       string          `json:"job,omitempty"`
	UniqueKey string          `json:"unique_key,omitempty"`
	Name      string          `json:"name"`
	Value     json.RawMessage `json:"value,omitempty"`
	Base64    bool            `json:"base64,omitempty"` // Value is a string with the JSON in base64
}

// Signalled is the answer to a signal.
type Signalled struct {
	Queue     string `json:"queue"`
	ID        string `json:"id"`        // of the job that has it now
	Woken     bool   `json:"woken"`     // the job was waiting for it
	Duplicate bool   `json:"duplicate"` // the job had a signal of that name, and keeps that one
}
