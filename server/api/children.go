package api

import (
	"time"

	"pogod/queue/outbox"
	"pogod/queue/queuejson"
)

// The operations with which a remote worker runs child jobs.
var (
	PushChildren = post[outbox.FanOut, queuejson.Offspring](deliveryPath+"/children", Operators|App, ofWorker(Route{
		ID: "pushChildren", Summary: "Push the children of a step, or get their outcomes",
		Description: "Call it in each attempt: only the first call of a name pushes. Unless the stage is `ended`, wait " +
			"for the children. After a retry of the job, it runs those again that have not completed.",
		Example: `{"name":"resize","children":[{"key":"a.jpg","queue":"images","payload":"a.jpg"}]}`,
		MaxBody: LongBody, Problems: []int{400, 404, 409, 413, 504, 507},
	}))
	GetOffspring = get[queuejson.Offspring](deliveryPath+"/children", Readers|App, ofWorker(Route{
		ID: "getOffspring", Summary: "Say how far the children of a step are, and push nothing",
		Query: []Parameter{stepName}, AppQuery: []string{"name"}, Problems: []int{400, 409, 504},
	}))
	AwaitChildren = post[Await, queuejson.Suspension](deliveryPath+"/join", Operators|App, ofDelivery(Route{
		ID: "awaitChildren", Summary: "Let a job wait for the children of a step",
		Description: "It always ends the attempt. The time-out cancels the children that have not ended.",
		Example:     `{"name":"resize","timeout":3600}`, MaxBody: outputBody,
	}))
)

// The operations on the children of a job in any state.
var (
	ListChildren = get[ChildPage](v1+"/queues/{queue}/jobs/{job}/children", Readers, Route{
		ID: "listChildren", Tag: "queues", Summary: "Get the children of a job's step, as they are now",
		Description: "For the id of a job that was retried, the answer is about the newest job.",
		Query: []Parameter{
			stepName,
			text("state", "Only children in this state.").oneOf("failed", "cancelled", "open", "completed"),
			limit("The most children in the answer.", 1000),
			number("offset", "How many children to skip.").with("minimum", 0).orElse(0),
			flag("results", "Adds their results, which may have 4 MiB in total."),
		},
		Relayed: true, Problems: []int{400, 404},
	})
	RetryChildren = post[ChildrenRetry, Removed](v1+"/queues/{queue}/jobs/{job}/children/retry", Operators, Route{
		ID: "retryChildren", Tag: "queues", Summary: "Retry the failed children for which a job still waits",
		Description: "A child stays failed if it has no failed job, or another job has its unique key. Once the " +
			"wait has ended, the answer is 409: retry the parent then.",
		Example: `{"name":"resize"}`,
		Relayed: true, Timeout: BulkTimeout, Problems: []int{400, 404, 409, 504, 507},
	})
)

var stepName = text("name", "The name of the step.").required("resize")

// ChildPage has children of one step: the failed ones first, then the cancelled, the open and the completed ones.
type ChildPage struct {
	Queue    string                 `json:"queue"`  // of the parent
	Counts   queuejson.FamilyStatus `json:"counts"` // of all its children, whatever the query
	Children []ListedChild          `json:"children"`
}

// ListedChild is a child, and what has become of its job.
type ListedChild struct {
	queuejson.ChildStatus
	JobState string `json:"job_state"` // "": no job has this id any more

	StartedAt *time.Time `json:"started_at,omitempty"` // of the first attempt that its job keeps
	EndedAt   *time.Time `json:"ended_at,omitempty"`   // when its job failed or was completed
}

// ChildrenRetry is the body of RetryChildren.
type ChildrenRetry struct {
	Name string `json:"name" schema:"minLength: 1, maxLength: 256"` // of the step
}
