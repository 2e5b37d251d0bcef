package functions

import (
	"errors"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue/queuejson"
)

// briefStatus is a status without its limits, waits, backlog, retention and replacements. Each field hides the one of
// that name.
type briefStatus struct {
	queuejson.Status

	WaitsFor         struct{} `json:"waits_for,omitzero"`
	Limits           struct{} `json:"limits,omitzero"`
	ConfiguredLimits struct{} `json:"configured_limits,omitzero"`
	OverrideUntil    struct{} `json:"override_until,omitzero"`
	PausedUntil      struct{} `json:"paused_until,omitzero"`
	HeldUntil        struct{} `json:"held_until,omitzero"`
	WaitingSince     struct{} `json:"waiting_since,omitzero"`
	Backlog          struct{} `json:"backlog,omitzero"`
	KeepsCompleted   struct{} `json:"keeps_completed,omitzero"`
	CompletedSince   struct{} `json:"completed_since,omitzero"`

	VisibilityTimeout struct{} `json:"visibility_timeout,omitzero"`
	Replaced          struct{} `json:"replaced,omitzero"`
	PausedNames       struct{} `json:"paused_names,omitzero"`
}

// status falls back to the brief form, in which queue.MaxQueues fit one answer.
func (s *Server) status(c *link.Conn, f *link.Fields) error {
	name := f.String()
	if err := f.Done(); err != nil {
		return err
	}

	all, err := s.queue.Stats(s.ctx, name)
	ready := s.ready()
	if err != nil {
		all, ready = nil, false // as when no node is reachable: status has one shape
	}
	if s.QueueOrder != nil {
		SortAs(all, s.QueueOrder())
	}

	doc := struct {
		Ready  bool               `json:"ready"`
		Queues []queuejson.Status `json:"queues"`
	}{ready, make([]queuejson.Status, 0, len(all))}
	for i := range all {
		doc.Queues = append(doc.Queues, queuejson.OfQueue(&all[i], ready))
	}
	if err := answerJSON(c, int32(command.Accepted), doc); !errors.Is(err, link.ErrTooLong) {
		return err
	}
	return s.briefly(c, ready, doc.Queues)
}

func (s *Server) briefly(c *link.Conn, ready bool, all []queuejson.Status) error {
	doc := struct {
		Ready  bool          `json:"ready"`
		Queues []briefStatus `json:"queues"`
	}{ready, make([]briefStatus, len(all))}
	for i := range all {
		doc.Queues[i].Status = all[i]
	}
	return s.accept(c, doc)
}
