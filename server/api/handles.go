package api

import (
	"time"

	"pogod/queue/queuejson"
)

// GetHandle lets an application ask what has become of its job.
var GetHandle = get[JobOfHandle](v1+"/handles/{handle}", Readers|App, Route{
	ID: "getHandle", Tag: "queues", Summary: "Get the state, the progress and the result of the job with a handle",
	Description: "It finds the job with the tag `handle:HANDLE`, in any queue, also after a retry. Of several, it " +
		"takes one that has not ended, or else the last that has ended.",
	Query: []Parameter{
		text("wait", "Seconds to wait for the job's end. A node that is busy or stops answers sooner.").
			with("type", "number").between(0, int(LongestCall.Seconds())),
	},
	AppQuery: []string{"wait"}, Timeout: LongestCall + ReadTimeout, Problems: []int{400},
})

// JobOfHandle is the answer of GetHandle.
type JobOfHandle struct {
	// unknown: the job is not pushed yet, or is no longer kept. stopped: it was deleted while it ran.
	State string `json:"state" schema:"enum: [unknown, ready, delayed, reserved, failed, completed, stopped]"`

	Queue    string              `json:"queue,omitempty"`
	ID       string              `json:"id,omitempty"`
	Attempts uint64              `json:"attempts"` // so far, including a running one
	Progress *queuejson.Progress `json:"progress,omitempty"`
	Result   string              `json:"result,omitempty"` // of a completed job: JSON, in a string
	Reason   string              `json:"reason,omitempty"` // of a failed job
	EndedAt  *time.Time          `json:"ended_at,omitempty"`

	// Those for which the job waits, or else the last that it has pushed.
	Children *queuejson.FamilyStatus `json:"children,omitempty"`
}
