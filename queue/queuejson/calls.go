package queuejson

import (
	"pogod/internal/command"
	"pogod/queue"
)

// What a worker gets, over the link and over HTTP.

// Done begins the answer to a call that has succeeded.
type Done struct {
	OK   bool         `json:"ok" schema:"const: true"`
	Code command.Code `json:"code" schema:"const: 1"`
}

// Succeeded is the only value of Done.
var Succeeded = Done{true, command.Accepted}

// Message is a delivery. The extension reads the first two fields by their places.
type Message struct {
	ID       string `json:"id"` // of the delivery; all calls about this attempt name it
	Queue    string `json:"queue"`
	Payload  string `json:"payload"`
	Attempts uint64 `json:"attempts"`          // including this one
	Job      string `json:"job"`               // its id, which is the same in each attempt
	Retried  bool   `json:"retried,omitempty"` // the job was made from one that had ended
	Child    bool   `json:"child,omitempty"`   // a parent may wait for its outcome
	Group    string `json:"group,omitempty"`

	Unfinished queue.Unfinished `json:"unfinished,omitzero"` // the last attempts, if no handler has settled them
	// The job's last attempts, at most ten and the oldest first. Those that it has postponed are left out.
	Earlier []EarlierAttempt `json:"earlier,omitempty"`
}

// DeliveryName names a delivery.
type DeliveryName struct {
	Queue string `json:"queue"`
	ID    string `json:"id"`
}

// EarlierAttempt says how an attempt before a delivery has ended.
type EarlierAttempt struct {
	Outcome string `json:"outcome"` // as in the job's history
	Reason  string `json:"reason"`  // likewise
}

// OfDelivery returns the message of a delivery.
func OfDelivery(d *queue.Delivery, payload string) Message {
	return Message{
		d.ID(), d.Queue, payload, d.Attempts, d.Job.String(), d.Retried, d.IsChild, d.Group, d.Unfinished, earlier(d),
	}
}

func earlier(d *queue.Delivery) (all []EarlierAttempt) {
	for i := range d.History {
		if a := &d.History[i]; d.Attempts > 1 && a.Outcome != queue.Postponed {
			all = append(all, EarlierAttempt{a.Outcome.String(), a.Reason})
		}
	}
	return all
}

// ListedSteps is the JSON of pogo_queue_steps.
type ListedSteps struct {
	Done
	Steps    []StepStatus `json:"steps"`
	MaxSteps int          `json:"max_steps"` // so that a handler need not begin one that would be refused
}

// OfListedSteps returns the answer with the steps of a job.
func OfListedSteps(steps []queue.Step) ListedSteps {
	return ListedSteps{Succeeded, OfSteps(steps), queue.MaxSteps}
}

// KeptStep is the JSON of pogo_queue_step.
type KeptStep struct {
	Done
	Result    string `json:"result"`             // the JSON that the job keeps
	Duplicate bool   `json:"duplicate,omitzero"` // the job had this step already, so nothing was pushed
}

// OfKeptStep returns the answer to a step with that result. earlier is the step that the job had already, or nil.
func OfKeptStep(result []byte, earlier *queue.Step) KeptStep {
	if earlier != nil {
		return KeptStep{Succeeded, earlier.Result, true}
	}
	return KeptStep{Succeeded, string(result), false}
}

// Suspension is the JSON of pogo_queue_sleep and pogo_queue_wait_for.
type Suspension struct {
	Done
	Suspended bool    `json:"suspended"` // the delivery is settled, and the handler must end
	Result    *string `json:"result"`    // the JSON of the signal that has come
}

// OfSuspension returns the answer to a sleep or a wait. ended is its step if that is over, or nil.
func OfSuspension(ended *queue.Step) Suspension {
	doc := Suspension{Done: Succeeded, Suspended: ended == nil}
	if ended != nil && ended.Result != "" {
		doc.Result = &ended.Result
	}
	return doc
}
