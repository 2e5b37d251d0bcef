package api

// ProblemType is the Content-Type of a Problem.
const ProblemType = "application/problem+json"

// Problem is the answer to a request that has failed.
//
// An error, as in RFC 9457.
type Problem struct {
	// The result code of the PHP function; -1 for an invalid argument. Absent if the request was refused before that.
	Code *int `json:"code,omitempty"`

	Count    *uint64 `json:"count,omitempty"`     // how many jobs or values were changed before the error
	Detail   string  `json:"detail"`              // what happened, and what to do
	HeldBack bool    `json:"held_back,omitempty"` // the cluster's feature level does not have this yet
	Index    *int    `json:"index,omitempty"`     // the payload that was refused, from 0
	Message  string  `json:"message,omitempty"`   // the message of the PHP function
	NewestID string  `json:"newest_id,omitempty"` // the job that has replaced the one that a change has named

	// The change, or the rest of a partial one, has certainly not happened.
	NotAccepted bool `json:"not_accepted,omitempty"`

	// The offer or the delivery has ended, or is not that of a remote worker.
	NotHeld bool `json:"not_held,omitempty"`

	// The push had the type for attached payloads, and the node knows that form.
	KnowsAttached bool `json:"knows_attached,omitempty"`

	// What has become of a change that the role app may ask for. unknown: it may be done, now or later. partial: count
	// jobs or values were deleted.
	Outcome string `json:"outcome,omitempty" schema:"enum: [nothing, unknown, partial]"`

	// The outcome is unknown only because of the call's earlier tries.
	RepeatDidNothing bool `json:"repeat_did_nothing,omitempty"`

	Ready   *bool   `json:"ready,omitempty" schema:"const: false"` // only from /readyz
	Reason  string  `json:"reason,omitempty"`                      // only from /readyz
	Skipped *uint64 `json:"skipped,omitempty"`                     // only from a change below /api/v1/jobs
	Status  int     `json:"status"`
	Title   string  `json:"title"`
	Type    string  `json:"type" schema:"const: 'about:blank'"`
	Until   string  `json:"until,omitempty"` // only from a change below /api/v1/jobs: send it when you try again
}
