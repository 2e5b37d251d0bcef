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
		Routine: true, Numbered: true, MaxBody: LongBody, Problems: []int{400, 404, 409, 413, 504, 507},
		TakesAttached: true,
	})
	PushJobs = post[PushMany, PushedMany](v1+"/queues/{queue}/jobs/batch", Operators|App, Route{
		ID: "pushJobs", Tag: "queues", Summary: "Push several jobs in one commit, all or none",
		Example: `{"payloads":["a","b"],"priority":5}`,
		Routine: true, Numbered: true, MaxBody: LongBody, Problems: []int{400, 404, 409, 413, 504, 507},
		TakesAttached: true,
	})
	PushEach = post[outbox.Pushes, outbox.Results](v1+"/pushes", Operators|App, Route{
		ID: "pushEach", Tag: "queues", Summary: "Push jobs to any queues in one commit",
		Description: "A push that is refused does not hold back the others. The status is 200 then too, and " +
			"`results` has its code.",
		Example: `{"pushes":[{"queue":"mail","payload":"a"},{"queue":"sms","payload":"b","options":{"delay":5}}]}`,
		Routine: true, Numbered: true, MaxBody: LongBody, Problems: []int{400, 409, 413, 504},
		TakesAttached: true,
	})
	SignalJob = post[Signal, Signalled](v1+"/queues/{queue}/signals", Operators|App, Route{
		ID: "signalJob", Tag: "queues", Summary: "Send a signal to a job, and wake the job if it waits for it",
		Description: "The first signal of a name counts, so the request may be repeated. It gets 404 if the job is " +
			"done or deleted, 409 with code 7 after the wait has timed out, and 413 if the job would keep more than " +
			"1,000 steps or 1 MiB.",
		Example: `{"unique_key":"order:1234","name":"paid","value":{"amount":1250}}`,
		Relayed: true, Routine: true, Numbered: true, MaxBody: LongBody, Problems: []int{400, 404, 409, 413, 504},
		Success: "The job has the signal.",
	})
)

// Push is the body of a push.
//
// Times are seconds. An option that is left out comes from the queue.
type Push struct {
	Payload string `json:"payload"`                                  // UTF-8; it is delivered as it is
	Base64  bool   `json:"base64,omitempty" schema:"default: false"` // the payload is in base64
	PushOptions
}

// PushMany is Push for several jobs.
//
// Times are seconds. An option that is left out comes from the queue.
type PushMany struct {
	Payloads []string `json:"payloads" schema:"maxItems: 1000"`         // at most 15 MiB together
	Base64   bool     `json:"base64,omitempty" schema:"default: false"` // the payloads are in base64
	PushOptions

	// One for each payload. All options may have 256 KiB.
	Each []OwnOptions `json:"each,omitempty" schema:"maxItems: 1000"`
}

// PushOptions describes what client.ParseOptions reads.
//
// Times are seconds. What is left out comes from the queue.
type PushOptions struct {
	// Until the job is ready.
	Delay Span `json:"delay,omitempty"`
	// Higher ones are delivered first.
	Priority uint64 `json:"priority,omitempty" schema:"minimum: 0, maximum: 9"`
	// Attempts until the job has failed.
	MaxAttempts *uint64 `json:"max_attempts,omitempty" schema:"type: integer, minimum: 0, maximum: 1000000"`
	// Crashes until the job has failed.
	MaxCrashes *uint64 `json:"max_crashes,omitempty" schema:"type: integer, minimum: 0, maximum: 1000000"`
	// The wait before each further attempt.
	Backoff any `json:"backoff,omitempty"`
	// Of one attempt.
	Timeout Span `json:"timeout,omitempty" schema:"minimum: 0.001"`
	// In place of timeout, unless the configuration sets the queue's visibility_timeout.
	DefaultTimeout Span `json:"default_timeout,omitempty" schema:"minimum: 0.001"`
	// From the push. It must be longer than delay.
	Expires Span `json:"expires,omitempty" schema:"minimum: 0.001"`

	// Nothing is pushed while another job has this key. Not for several jobs.
	UniqueKey string `json:"unique_key,omitempty" schema:"minLength: 1, maxLength: 256"`
	// How long unique_key holds.
	UniqueFor Span `json:"unique_for,omitempty" schema:"minimum: 0.001"`
	// If another job has the unique_key and has not begun, it gets this payload, name, tags and expiry; debounce also
	// restarts its delay. Otherwise the new job waits for the end of that one. Not with takes_key_from or lock.
	OnDuplicate string `json:"on_duplicate,omitempty" schema:"enum: [replace, debounce]"`
	// The id of a job. If that has the unique_key, the new job takes it over.
	TakesKeyFrom string `json:"takes_key_from,omitempty"`
	// Taken in the same commit, or nothing is pushed. If another push has taken it, this one is a duplicate. Any other
	// holder gives "condition not met" (7). The job's end does not free it. Not for several jobs, nor in a step.
	Lock *JobLock `json:"lock,omitempty"`
	// If pogod itself fails the job, as after a crash, it gets a dead letter, without failed_to in its own queue.
	FailureNotice bool `json:"failure_notice,omitempty"`
	// A push that is repeated with this key pushes nothing, and gets the first answer's ids.
	IdempotencyKey string `json:"idempotency_key,omitempty" schema:"minLength: 1, maxLength: 256"`

	Tags []string `json:"tags,omitempty" schema:"maxItems: 16, items: {minLength: 1, maxLength: 128}"`
	// The kind of job, such as its class.
	Name string `json:"name,omitempty" schema:"minLength: 1, maxLength: 256"`
	// Whose job it is, such as a tenant. The groups of a queue take turns, and may have limits.
	Group GroupName `json:"group,omitempty"`
}

// JobLock is the lock that a push takes.
type JobLock struct {
	Name  string `json:"name"`
	Owner string `json:"owner"`
	TTL   TTL    `json:"ttl,omitempty"`
}

// OwnOptions are the options of one job in a PushMany.
type OwnOptions struct {
	// In place of the shared one.
	Name string `json:"name,omitempty" schema:"minLength: 1, maxLength: 256"`
	// Added to the shared ones, up to 16 in all.
	Tags []string `json:"tags,omitempty" schema:"maxItems: 16, items: {minLength: 1, maxLength: 128}"`
	// In place of the shared one.
	Group GroupName `json:"group,omitempty"`
	// Seconds in place of the shared ones.
	Delay *Span `json:"delay,omitempty" schema:"type: number"`
	// Seconds in place of the shared ones.
	Timeout Span `json:"timeout,omitempty" schema:"minimum: 0.001"`
	// In place of the shared one.
	MaxAttempts *uint64 `json:"max_attempts,omitempty" schema:"type: integer, minimum: 0, maximum: 1000000"`
	// In place of the shared one.
	MaxCrashes *uint64 `json:"max_crashes,omitempty" schema:"type: integer, minimum: 0, maximum: 1000000"`
	// The wait before each further attempt.
	Backoff any `json:"backoff,omitempty"`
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
	Replaced  bool   `json:"replaced,omitempty"`  // no job was added: that one has this payload now
}

// PushedMany is the answer to a push of several jobs.
type PushedMany struct {
	Queue     string   `json:"queue"`
	IDs       []string `json:"ids"`                 // in the order of the payloads
	Duplicate bool     `json:"duplicate,omitempty"` // nothing was pushed: those jobs had the key already
}

// Signal is the body of a signal.
//
// It has either job or unique_key.
type Signal struct {
	Job       string `json:"job,omitempty"`        // its id, or that of a job which it has replaced
	UniqueKey string `json:"unique_key,omitempty"` // of the last job that has had it, also if that has failed

	Name string `json:"name" schema:"minLength: 1"` // at most 256 bytes

	Version string `json:"version,omitempty"` // the request gets 409 if the job has another

	Value  json.RawMessage `json:"value,omitempty"`  // true if it is null or left out
	Base64 bool            `json:"base64,omitempty"` // value is a string with the JSON in base64
}

// Signalled is the answer to a signal.
type Signalled struct {
	Queue     string `json:"queue"`
	ID        string `json:"id"`        // of the job that has the signal
	Woken     bool   `json:"woken"`     // the job was waiting for it
	Duplicate bool   `json:"duplicate"` // the job had a signal of that name, and keeps that one
}
