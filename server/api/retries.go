package api

import (
	"time"

	"pogod/internal/command"
)

// The operations on the failed jobs of one queue, and those that run a job again.
var (
	ListFailed = get[FailedPage](v1+"/queues/{queue}/failed", Readers|App, Route{
		ID: "listFailed", Tag: "queues", Summary: "Get a page of failed jobs, the newest first",
		Query:   withJobFilters(pageLimit, pageCursor),
		Relayed: true, Problems: []int{400, 404},
		GivesAttached: true,
	})
	PurgeFailed = del[Removed](v1+"/queues/{queue}/failed", Operators|App, Route{
		ID: "purgeFailed", Tag: "queues", Summary: "Delete all failed jobs, or those that match",
		Query:   withJobFilters(),
		Timeout: BulkTimeout, Problems: []int{400, 404, 504},
	})
	ListReasons = get[FailedReasons](v1+"/queues/{queue}/failed/reasons", Readers, Route{
		ID: "listReasons", Tag: "queues", Summary: "Count failed jobs by their reasons",
		Query:   withJobFilters(),
		Relayed: true, Problems: []int{400, 404},
	})
	RetryAllFailed = post[Retry, Removed](v1+"/queues/{queue}/failed/retry", Operators, Route{
		ID: "retryAllFailed", Tag: "queues", Summary: "Retry all failed jobs, or those that match",
		Example:      `{"error":"timed out","before":3600}`,
		OptionalBody: true, Timeout: BulkTimeout, Problems: []int{400, 404, 504, 507},
	})
	ForgetFailed = del[Removed](v1+"/queues/{queue}/failed/{job}", Operators|App, Route{
		ID: "forgetFailed", Tag: "queues", Summary: "Delete one failed job",
		Relayed: true, Problems: []int{404, 504},
	})
	RetryFailed = post[Empty, Pushed](v1+"/queues/{queue}/failed/{job}/retry", Operators|App, Route{
		ID: "retryFailed", Tag: "queues", Summary: "Retry one failed job as a new job",
		Description: "A job with steps keeps them, and goes on at the step that failed. Of its children, only " +
			"the failed and the cancelled ones run again.",
		Relayed: true, Problems: []int{404, 409, 504, 507},
	})
	RestartFailed = post[Empty, Pushed](v1+"/queues/{queue}/failed/{job}/restart", Operators|App, Route{
		ID: "restartFailed", Tag: "queues", Summary: "Retry one failed job from the start",
		Description: "The new job does all its steps, sleeps and waits again. It keeps only its signals.",
		Relayed:     true, Problems: []int{404, 409, 504, 507},
	})
	RerunJob = post[Empty, Pushed](v1+"/queues/{queue}/jobs/{job}/rerun", Operators, Route{
		ID: "rerunJob", Tag: "queues", Summary: "Run a completed or stopped job again, as a new job",
		Description: "It gets 409 if the payload was not kept whole, or another job has its unique key. An id that " +
			"was retried gets 404 with newest_id, so a repeated request makes no second job. " +
			"The new job does all its steps again, and keeps only its signals.",
		Success: "Done. The answer has the id of the new job.",
		Relayed: true, Problems: []int{404, 409, 504, 507},
	})
	CorrectJob = post[Correction, Pushed](v1+"/queues/{queue}/jobs/{job}/correct", Admins, Route{
		ID: "correctJob", Tag: "queues", Summary: "Retry a failed, completed or stopped job with a corrected payload",
		Description: "The new job keeps the options. An id that was retried gets 404 with newest_id. It " +
			"cannot be done through an application.",
		Success: "Done. The answer has the id of the new job.",
		Example: `{"payload":"{\"to\":\"ada@example.org\"}"}`,
		Direct:  true, MaxBody: LongBody, Problems: []int{400, 404, 409, 413, 504, 507},
	})
)

// Retry is the body of a retry of many jobs.
//
// A filter. An empty one matches all failed jobs.
type Retry struct {
	Name  string `json:"name,omitempty" schema:"minLength: 1"`  // the job's name
	Tag   string `json:"tag,omitempty" schema:"minLength: 1"`   // one of the job's tags
	Group string `json:"group,omitempty" schema:"minLength: 1"` // the job's group
	Text  string `json:"text,omitempty" schema:"minLength: 1"`  // an exact part of its payload
	Error string `json:"error,omitempty"`                       // an exact part of its reason

	// As the parameter before; a number is the least seconds since it failed, to the millisecond.
	Before float64 `json:"before,omitempty" schema:"type: [number, string]"`

	NameContains string `json:"name_contains,omitempty" schema:"minLength: 1"`
	Reason       string `json:"reason,omitempty" schema:"minLength: 1"` // the key of a group of reasons
	Since        string `json:"since,omitempty" schema:"minLength: 1"`  // as the parameter since
}

// Correction is the body of a retry with another payload.
type Correction struct {
	Payload   string `json:"payload"`
	Base64    bool   `json:"base64,omitempty"`     // the payload is in base64; decoded, it must be UTF-8
	FromStart bool   `json:"from_start,omitempty"` // a failed job does its steps again, as a completed one always does
}

// FailedJob is a job that has failed, as in pogo_queue_failed.
type FailedJob struct {
	ID         string    `json:"id"`
	Queue      string    `json:"queue"`
	OriginalID string    `json:"original_id"` // the first of its chain of retries
	Payload    string    `json:"payload"`
	Reason     string    `json:"reason"`
	FailedAt   time.Time `json:"failed_at"`
	Attempts   uint64    `json:"attempts"`
	Output     string    `json:"output"` // the end of its last attempt's output

	Name   string                `json:"name"`   // the kind of job; "": it has none
	Group  string                `json:"group"`  // "": it has none
	Origin *command.OriginStatus `json:"origin"` // what has pushed it; null: not known
}

// FailedPage is a page of failed jobs, the newest first.
type FailedPage struct {
	Queue      string      `json:"queue"`
	Failed     []FailedJob `json:"failed"`
	NextCursor *string     `json:"next_cursor"` // of the next page; null: there is none
}

// FailedReasons is the answer to GET .../failed/reasons.
type FailedReasons struct {
	Queue   string         `json:"queue"`
	Reasons []FailedReason `json:"reasons"` // the most frequent first
}

// FailedReason is a group of failed jobs whose reasons are alike, as package reason defines it.
type FailedReason struct {
	Reason   string    `json:"reason"` // the first line of the newest; "": all remaining jobs
	Count    uint64    `json:"count"`
	OldestAt time.Time `json:"oldest_at"`
	NewestAt time.Time `json:"newest_at"`
	NewestID string    `json:"newest_id"`
	Key      string    `json:"key"`   // for the filter "reason"; "": all remaining jobs
	Label    string    `json:"label"` // what the reasons share, with ‹…› where they differ
}
