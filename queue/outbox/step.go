package outbox

import (
	"encoding/json"
	"fmt"

	"pogod/internal/lists"
	"pogod/queue/client"
)

// FinishedStep has the arguments of pogo_queue_step.
type FinishedStep struct {
	Name   string `json:"name" schema:"minLength: 1, maxLength: 256"`
	Result string `json:"result"` // JSON, as text

	// They are pushed in the commit that keeps the step, or not at all. Together they may have 1,000 jobs and 14 MiB.
	Pushes []StepPush `json:"pushes,omitempty"`
}

// StepPush is a push of a FinishedStep.
//
// It has either payload or payloads.
type StepPush struct {
	Queue    string          `json:"queue"`
	Payload  *string         `json:"payload,omitempty"`
	Payloads []string        `json:"payloads,omitempty"`
	Options  json.RawMessage `json:"options,omitempty"`
}

// ReadStep reads a FinishedStep. It fails as the calls of API do.
func ReadStep(body []byte) (client.Work, error) {
	var step FinishedStep
	if err := decode(body, &step); err != nil {
		return client.Work{}, err
	}

	work := client.Work{Name: step.Name, Result: []byte(step.Result)}
	for i, p := range step.Pushes {
		push, err := p.read()
		if err != nil {
			return client.Work{}, fmt.Errorf("push %d: %w", i, err)
		}
		work.Pushes = append(work.Pushes, push)
	}
	return work, nil
}

func (p StepPush) read() (client.StepPush, error) {
	if p.Queue == "" || (p.Payload == nil) == (p.Payloads == nil) {
		return client.StepPush{}, client.OptionError(`it must have "queue", and either "payload" or "payloads"`)
	}
	if p.Payload != nil {
		p.Payloads = []string{*p.Payload}
	}

	options, err := client.ReadOptions(p.Options)
	payloads := lists.Map(p.Payloads, func(text string) []byte { return []byte(text) })
	return client.StepPush{Queue: p.Queue, Payloads: payloads, Options: options}, err
}
