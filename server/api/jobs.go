package api

import (
	"time"

	"pogod/internal/link"
	"pogod/queue/queuejson"
)

// The operations on the jobs of one queue.
var (
	ListJobs = get[JobPage](v1+"/queues/{queue}/jobs", Readers|App, Route{
		ID: "listJobs", Tag: "queues", Summary: "Get a page of the jobs in one state",
		Query:   withJobFilters(byState, pageLimit, pageCursor),
		Relayed: true, Timeout: ChangeTimeout, Problems: []int{400, 404},
		GivesAttached: true,
	})
	DeleteJobs = del[Removed](v1+"/queues/{queue}/jobs", Operators|App, Route{
		ID: "deleteJobs", Tag: "queues", Summary: "Delete all waiting jobs, or those that match",
		Description: "With a filter, a job that runs during the deletion may stay.",
		Query:       withJobFilters(byState),
		Timeout:     BulkTimeout, Problems: []int{400, 404, 504},
	})
	CountJobs = get[Removed](v1+"/queues/{queue}/jobs/count", Readers, Route{
		ID: "countJobs", Tag: "queues", Summary: "Count what a deletion would delete",
		Query:   withJobFilters(byState),
		Relayed: true, Timeout: BulkTimeout, Problems: []int{400, 404},
	})
	GetJob = get[JobWithTrail](v1+"/queues/{queue}/jobs/{job}", Readers, Route{
		ID: "getJob", Tag: "queues", Summary: "Get one job in any state, with its trail",
		Description: "For the id of a job that was retried, the answer is the newest job, with its own id.",
		Relayed:     true, Problems: []int{404},
		GivesAttached: true,
	})
	GetJobSteps = get[JobSteps](v1+"/queues/{queue}/jobs/{job}/steps", Readers|App, Route{
		ID: "getJobSteps", Tag: "queues", Summary: "Get the payload and the steps of a job in any state",
		Description:   "For the id of a job that was retried, the answer is about the newest job.",
		Problems:      []int{404},
		GivesAttached: true,
	})
	GetJobOutput = get[JobOutput](v1+"/queues/{queue}/jobs/{job}/output", Readers, Route{
		ID: "getJobOutput", Tag: "queues", Summary: "Get what a running job has printed so far",
		Description: "Any node asks the one that runs the job. If there is nothing to show, `unavailable` says why.",
		Relayed:     true, Timeout: ChangeTimeout, Problems: []int{404},
	})
	GetJobStack = get[JobStack](v1+"/queues/{queue}/jobs/{job}/stack", Readers, Route{
		ID: "getJobStack", Tag: "queues", Summary: "Get the PHP stack of a running job",
		Description: "Any node asks the one that runs the job. If there is nothing to show, `unavailable` says why.",
		Relayed:     true, Timeout: ChangeTimeout, Problems: []int{404},
	})
	DeleteJob = del[Removed](v1+"/queues/{queue}/jobs/{job}", Operators|App, Route{
		ID: "deleteJob", Tag: "queues", Summary: "Delete a job, or ask a running one to stop",
		Description: "That cancels its children that have not ended, and theirs. Those of a failed job go on.",
		Query:       []Parameter{ifVersion}, AppQuery: []string{ifVersion.Name},
		Relayed: true, Problems: []int{400, 404, 409, 504},
	})
	RunJob = post[EarlyRun, Pushed](v1+"/queues/{queue}/jobs/{job}/run", Operators, Route{
		ID: "runJob", Tag: "queues", Summary: "Make a delayed job ready now",
		Description: "That ends its sleep early. A job that waits for its children gets 409, and without " +
			"time_out_waits so does one that waits for a signal.",
		Example: `{"time_out_waits":true}`, OptionalBody: true,
		Success: "The job is ready now, or was ready before. A job in any other state gets 409.",
		Relayed: true, Problems: []int{400, 404, 409, 504},
	})
)

// EarlyRun is the body of RunJob.
type EarlyRun struct {
	TimeOutWaits bool `json:"time_out_waits,omitempty"` // a job that waits for a signal goes on without it

	Version string `json:"version,omitempty"` // the request gets 409 if the job has another
}

// ListedJob is a job with all its details.
type ListedJob = queuejson.JobStatus

// JobPage is a page of the jobs in one state. Ready jobs are in the order of delivery, delayed jobs
// by due time, reserved jobs the oldest first, and the others the newest first.
type JobPage struct {
	Queue      string      `json:"queue"`
	State      string      `json:"state"`
	Jobs       []ListedJob `json:"jobs"`
	NextCursor *string     `json:"next_cursor"` // of the next page; null: there is none
}

// JobWithTrail is the answer to a GET of one job. Its id is not the one that was asked for if that job was retried.
type JobWithTrail struct {
	ListedJob

	// The last 100 jobs that retries have replaced, oldest first. Lists leave out this member, trail_omitted,
	// payload_corrected and steps.
	Trail []queuejson.EarlierJob `json:"trail" schema:"optional"`

	// Jobs before those, which are no longer kept.
	TrailOmitted uint64 `json:"trail_omitted" schema:"optional"`

	// One of the retries had a corrected payload.
	PayloadCorrected bool `json:"payload_corrected" schema:"optional"`

	// Its steps, sleeps and signals, in the order in which they began.
	Steps []queuejson.StepStatus `json:"steps" schema:"optional"`

	// What a completed job has left: JSON, in a string. Lists leave it out.
	Result string `json:"result,omitempty"`
}

// StateWord names a job's state for people, who must not take a stopped job for a completed one.
func StateWord(state string, stopped bool) string {
	if stopped {
		return "stopped"
	}
	return state
}

// Removed is the answer to a deletion.
type Removed struct {
	Queue    string `json:"queue"`
	Count    uint64 `json:"count"`              // jobs that were removed, or would be
	Stopping bool   `json:"stopping,omitempty"` // the one job runs, and was asked to stop
}

// CurrentAttempt begins the documents about what a job does now.
type CurrentAttempt struct {
	Queue       string    `json:"queue"`
	ID          string    `json:"id"`
	Running     bool      `json:"running"` // the job is reserved
	Attempt     uint64    `json:"attempt"` // so far, including a running one
	Node        string    `json:"node"`    // id of the node that runs it; otherwise ""
	At          time.Time `json:"at"`
	Unavailable string    `json:"unavailable"` // why there is nothing to show; otherwise ""
}

// JobOutput is what a running job has printed.
type JobOutput struct {
	CurrentAttempt
	Output string `json:"output"` // the last 8 KiB that this attempt has printed
}

// JobStack is where a running job is.
type JobStack struct {
	CurrentAttempt
	Frames      []link.StackFrame `json:"frames"`      // at most 64, the innermost first
	Cut         bool              `json:"cut"`         // there are more frames, further out
	Approximate bool              `json:"approximate"` // the job may be further on than the first frame says
}

// JobSteps is the part of a JobWithTrail that an application needs, as in the code for a job's failure.
type JobSteps struct {
	ID      string                 `json:"id"`
	State   string                 `json:"state"`
	Version string                 `json:"version"`
	Payload string                 `json:"payload"`
	Steps   []queuejson.StepStatus `json:"steps"`

	Parent *queuejson.ParentStatus `json:"parent,omitempty"` // of a child, while that job is kept

	Handled bool `json:"handled,omitempty"` // a failed child whose parent has gone on without it, or is gone
}
