package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue/client"
)

// Signals is the part of Queues that sends signals to jobs. Its method is that of client.Stepper.
type Signals interface {
	Signal(ctx context.Context, name string, signal client.Signal) (client.Signalled, error)
}

// Signal is the body of a signal. It has either Job or UniqueKey.
type Signal struct {
	Job       string          `json:"job,omitempty"`
	UniqueKey string          `json:"unique_key,omitempty"`
	Name      string          `json:"name"`
	Value     json.RawMessage `json:"value,omitempty"`
	Base64    bool            `json:"base64,omitempty"` // Value is a string with the JSON in base64
}

// Signalled is the answer to a signal.
type Signalled struct {
	Queue     string `json:"queue"`
	ID        string `json:"id"`        // of the job that has it now
	Woken     bool   `json:"woken"`     // the job was waiting for it
	Duplicate bool   `json:"duplicate"` // the job had a signal of that name, and keeps that one
}

// signalAPI has the handler of signals.
type signalAPI struct {
	signals Signals
	nameOf  func(*call) string // who has made a call
}

func (a signalAPI) send(c *call) (any, error) {
	signal, err := readSignal(c.body)
	if err != nil {
		return nil, badArgument(err)
	}
	signal.Origin = c.origin()
	if signal.Origin.Kind == command.FromAPI { // a signal is often a decision, so name the user of a socket
		signal.Origin = client.TokenOrigin(a.nameOf(c))
	}

	c.record("signal", signal.Name, "value_bytes", len(signal.Value)) // never the value, which may be secret
	sent, err := a.signals.Signal(c.ctx, c.name, signal)
	if err != nil {
		return nil, refused(c.subject, err)
	}

	c.record("job", sent.Job.String(), "woken", sent.Woken, "duplicate", sent.Duplicate)
	return Signalled{c.name, sent.Job.String(), sent.Woken, sent.Duplicate}, nil
}

var errSignalForm = errors.New(`the body must be an object {"job":"ID","name":"..."} in UTF-8, ` +
	`or have "unique_key" in place of "job", and may have "value" and "base64"`)

// readSignal reads the body of a signal. The client checks its members, as it does for the PHP functions.
func readSignal(body []byte) (client.Signal, error) {
	var doc Signal
	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	if !utf8.Valid(body) || !json.Valid(body) || d.Decode(&doc) != nil {
		return client.Signal{}, errSignalForm
	}
	if jsontext.HasLoneSurrogate(body) {
		return client.Signal{}, loneSurrogate("the body")
	}

	signal := client.Signal{Job: doc.Job, UniqueKey: doc.UniqueKey, Name: doc.Name, Value: doc.Value}
	if !doc.Base64 || doc.Value == nil {
		return signal, nil
	}

	var text string
	if json.Unmarshal(doc.Value, &text) != nil {
		return client.Signal{}, errors.New(`with "base64":true, value must be a string with JSON in base64`)
	}
	value, err := decoded("value", text, doc.Base64)
	signal.Value = value
	return signal, err
}
