package queuejson

import (
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// Awaited is the sleep, the signal or the children for which a job is delayed. The job's due_at says until when.
type Awaited struct {
	Kind string `json:"kind"` // sleep, signal or children
	Name string `json:"name"`
}

func awaitedBy(j *queue.Job) *Awaited {
	if j.Awaits.Name == "" {
		return nil
	}
	return &Awaited{j.Awaits.Kind.String(), j.Awaits.Name}
}

// StepStatus is a queue.Step in JSON.
type StepStatus struct {
	Kind      string     `json:"kind"` // step, sleep, signal or children; the last two include their wait
	Name      string     `json:"name"`
	Attempt   uint64     `json:"attempt"`    // 0: a signal that came before any wait
	StartedAt *time.Time `json:"started_at"` // of a sleep or a wait
	Until     *time.Time `json:"until"`      // its planned end; null also for a wait without a time-out
	EndedAt   *time.Time `json:"ended_at"`   // null: it has not ended
	TimedOut  bool       `json:"timed_out"`

	// The result, or the value of the signal. It is JSON in a string, so that no reader changes its numbers.
	Result *string `json:"result"`

	SentBy      *command.OriginStatus `json:"sent_by"` // who has sent a signal, in the form of a job's origin
	Pushed      []PushedJob           `json:"pushed"`  // the first 20 jobs that the step has pushed
	PushedCount uint64                `json:"pushed_count"`

	// The places, counted from 0, of the step's jobs that were dropped because an earlier job had the key.
	Duplicates []int `json:"duplicates,omitempty"`

	Children *FamilyStatus `json:"children,omitempty"` // not among the steps of a delivery
}

// PushedJob is a queue.PushedJob in JSON.
type PushedJob struct {
	Queue     string `json:"queue"`
	ID        string `json:"id"`
	Duplicate bool   `json:"duplicate,omitempty"` // nothing was pushed: this earlier job had the key
}

// OfSteps turns the steps of a job into their JSON.
func OfSteps(steps []queue.Step) []StepStatus {
	all := make([]StepStatus, len(steps))
	for i := range steps {
		all[i] = ofStep(&steps[i])
	}
	return all
}

func ofStep(step *queue.Step) StepStatus {
	s := StepStatus{
		Kind: step.Kind.String(), Name: step.Name, Attempt: step.Attempt,
		StartedAt: Moment(step.StartedAt), EndedAt: Moment(step.EndedAt), TimedOut: step.TimedOut(),
		SentBy: command.StatusOfOrigin(step.SentBy), Pushed: []PushedJob{}, PushedCount: step.PushedCount,
		Duplicates: step.Duplicates(), Children: OfFamily(step.Family),
	}
	if step.StartedAt != 0 && step.Lasts < queue.Forever {
		s.Until = Moment(step.StartedAt + step.Lasts.Milliseconds())
	}
	if step.Family != nil {
		s.TimedOut = step.Family.TimedOut
	}
	if step.Result != "" {
		s.Result = &step.Result
	}

	for _, job := range step.Pushed {
		s.Pushed = append(s.Pushed, PushedJob{job.Queue, job.ID.String(), job.Duplicate})
	}
	return s
}
