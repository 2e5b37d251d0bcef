package queuejson

import (
	"time"

	"pogod/queue"
)

// EarlierJob is a queue.EarlierJob in JSON.
type EarlierJob struct {
	ID        string          `json:"id"`
	PushedAt  time.Time       `json:"pushed_at"`
	EndedAt   time.Time       `json:"ended_at"`
	Outcome   string          `json:"outcome"`   // failed, acked or stopped
	Reason    string          `json:"reason"`    // the first 256 bytes of why it failed
	Attempts  uint64          `json:"attempts"`  // also those that history lacks
	Corrected bool            `json:"corrected"` // the job that replaced it got a corrected payload
	History   []AttemptStatus `json:"history"`   // a trail keeps its first error and its last 20 attempts
}

// OfTrail turns the jobs of a trail into their JSON.
func OfTrail(t *queue.Trail) []EarlierJob {
	all := make([]EarlierJob, 0, len(t.Earlier))
	for _, e := range t.Earlier {
		all = append(all, EarlierJob{
			ID: e.ID.String(), PushedAt: utc(e.ID.Millis), EndedAt: utc(e.EndedAt), Outcome: e.Outcome.String(),
			Reason: e.Reason, Attempts: e.Attempts, Corrected: e.Corrected, History: ofAttempts(e.History),
		})
	}
	return all
}
