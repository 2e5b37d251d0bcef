package queuejson

import (
	"encoding/json"
	"fmt"

	"pogod/queue"
)

const maxProgressMessage = 1 << 10

// Progress is how far a job has come.
type Progress struct {
	Done    float64  `json:"done" schema:"minimum: 0"`
	Total   *float64 `json:"total,omitempty" schema:"minimum: 0"` // absent if the job does not know it
	Message string   `json:"message,omitempty"`                   // at most 1,024 bytes
}

// Check says whether the value is allowed. form completes the message "progress must be ...".
func (p Progress) Check() (form string, ok bool) {
	ok = p.Done >= 0 && (p.Total == nil || *p.Total >= 0) && len(p.Message) <= maxProgressMessage
	return fmt.Sprintf("an object with done, which may have total (both numbers from 0) and message (at most %d bytes)",
		maxProgressMessage), ok
}

// Encode returns what a job keeps. It is "" for nil.
func (p *Progress) Encode() string {
	if p == nil {
		return ""
	}
	b, _ := appendWhole(nil, p) // its numbers have come from JSON
	return string(b)
}

// ProgressOf returns nil if the job has reported none.
func ProgressOf(j *queue.Job) (p *Progress) {
	if j.Progress == "" || json.Unmarshal([]byte(j.Progress), &p) != nil {
		return nil
	}
	return p
}
