package api

import (
	"errors"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
)

// statuses is the answer of pogo_queue_status.
type statuses[T queue.Status | briefStatus] struct {
	Ready  bool `json:"ready"`
	Queues []T  `json:"queues"`
}

// briefStatus is a status without its limits and waits. Each field hides the one of that name, and is left out.
type briefStatus struct {
	queue.Status

	WaitsFor         struct{} `json:"waits_for,omitzero"`
	Limits           struct{} `json:"limits,omitzero"`
	ConfiguredLimits struct{} `json:"configured_limits,omitzero"`
	OverrideUntil    struct{} `json:"override_until,omitzero"`
	PausedUntil      struct{} `json:"paused_until,omitzero"`
	HeldUntil        struct{} `json:"held_until,omitzero"`
}

// answerStatus falls back to the brief form, in which queue.MaxQueues fit one answer.
func (s *Server) answerStatus(c *link.Conn, ready bool, all []queue.Stats) error {
	full := make([]queue.Status, len(all))
	for i := range all {
		full[i] = all[i].Status(ready)
	}
	err := answerJSON(c, int32(command.Accepted), statuses[queue.Status]{ready, full})
	if !errors.Is(err, link.ErrTooLong) {
		return err
	}

	brief := make([]briefStatus, len(full))
	for i := range full {
		brief[i].Status = full[i]
	}
	return s.accept(c, statuses[briefStatus]{ready, brief})
}
