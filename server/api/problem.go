package api

// ProblemType is the Content-Type of a Problem.
const ProblemType = "application/problem+json"

// Problem is the document of every error, as RFC 9457 has it.
type Problem struct {
	Code        *int    `json:"code,omitempty"`
	Count       *uint64 `json:"count,omitempty"`
	Detail      string  `json:"detail"`
	HeldBack    bool    `json:"held_back,omitempty"`
	Index       *int    `json:"index,omitempty"`
	Message     string  `json:"message,omitempty"`
	NewestID    string  `json:"newest_id,omitempty"`
	NotAccepted bool    `json:"not_accepted,omitempty"`
	Outcome     string  `json:"outcome,omitempty"`
	Ready       *bool   `json:"ready,omitempty"`
	Reason      string  `json:"reason,omitempty"`
	Skipped     *uint64 `json:"skipped,omitempty"`
	Status      int     `json:"status"`
	Title       string  `json:"title"`
	Type        string  `json:"type"`
	Until       string  `json:"until,omitempty"`
}
