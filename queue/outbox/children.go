package outbox

import (
	"encoding/json"
	"fmt"

	"pogod/queue/client"
)

// FanOut has the arguments of pogo_queue_push_children.
type FanOut struct {
	Name     string     `json:"name" schema:"minLength: 1, maxLength: 256"`
	Children []NewChild `json:"children"` // at most 1,000, with 14 MiB
}

// NewChild is a job of a FanOut.
type NewChild struct {
	Key     string          `json:"key" schema:"maxLength: 256"` // no sibling has it
	Queue   string          `json:"queue"`
	Payload *string         `json:"payload"`
	Options json.RawMessage `json:"options,omitempty"`
}

// ReadFanOut reads a FanOut. It fails as the calls of API do.
func ReadFanOut(body []byte) (client.FanOut, error) {
	var asked FanOut
	if err := decode(body, &asked); err != nil {
		return client.FanOut{}, err
	}
	if asked.Children == nil {
		return client.FanOut{}, client.OptionError(`it must have the list "children"`)
	}

	fan := client.FanOut{Name: asked.Name}
	for _, c := range asked.Children {
		push, err := StepPush{Queue: c.Queue, Payload: c.Payload, Options: c.Options}.read()
		if err != nil {
			return client.FanOut{}, fmt.Errorf("child %.256q: %w", c.Key, err)
		}
		fan.Keys = append(fan.Keys, c.Key)
		fan.Pushes = append(fan.Pushes, push)
	}
	return fan, nil
}
