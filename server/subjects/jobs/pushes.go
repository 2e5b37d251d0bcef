package jobs

import (
	"encoding/json"
	"errors"
	"unicode/utf8"

	"pogod/internal/attached"
	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue/client"
	"pogod/server/api"
	"pogod/server/call"
)

func (h *jobs) push(c *call.Call, job newJob) (api.Pushed, error) {
	job.options.Origin = call.Origin(c)
	pushed, err := h.Client.PushWith(c.Ctx, c.Name, job.payload, job.options)
	doc := api.Pushed{Queue: c.Name, ID: pushed.ID.String(), Duplicate: pushed.Duplicate, Replaced: pushed.Replaced}
	return doc, call.Refused(c.Subject, err)
}

func (h *jobs) pushMany(c *call.Call, batch newJobs) (api.PushedMany, error) {
	batch.options.Origin = call.Origin(c)
	pushed, err := h.Client.PushMany(c.Ctx, c.Name, batch.payloads, batch.options)
	return api.PushedMany{Queue: c.Name, IDs: pushed.IDs(), Duplicate: pushed.Duplicate}, call.Refused(c.Subject, err)
}

func readBatch(c *call.Call) (newJobs, error) {
	batch, err := readJobs(c.Body)
	switch {
	case errors.Is(err, errManyValues), errors.Is(err, attached.ErrTooMany):
		return batch, call.Refused(c.Subject, client.ErrTooMany)
	case err != nil:
		return batch, call.BadArgument(err)
	}
	return batch, nil
}

func (h *jobs) signal(c *call.Call, signal client.Signal) (api.Signalled, error) {
	signal.Origin = call.Origin(c)
	if signal.Origin.Kind == command.FromAPI { // a signal is often a decision, so name the user of a socket
		signal.Origin = client.TokenOrigin(c.User())
	}

	c.Record("signal", signal.Name, "value_bytes", len(signal.Value)) // never the value, which may be secret
	sent, err := h.Client.Signal(c.Ctx, c.Name, signal)
	if err != nil {
		return api.Signalled{}, call.Refused(c.Subject, h.withChange(c, signal.Job, signal.Version, err))
	}

	c.Record("job", sent.Job.String(), "woken", sent.Woken, "duplicate", sent.Duplicate)
	return api.Signalled{Queue: c.Name, ID: sent.Job.String(), Woken: sent.Woken, Duplicate: sent.Duplicate}, nil
}

var errSignalForm = errors.New(`the body must be an object {"job":"ID","name":"..."} in UTF-8, ` +
	`or have "unique_key" in place of "job", and may have "value", "base64" and "version"`)

// readSignal reads the body of a signal. The client checks its members, as it does for the PHP functions.
func readSignal(body []byte) (client.Signal, error) {
	var doc api.Signal
	if !utf8.Valid(body) || !call.Strictly(body, &doc) {
		return client.Signal{}, errSignalForm
	}
	if jsontext.HasLoneSurrogate(body) {
		return client.Signal{}, call.LoneSurrogate("the body")
	}

	signal := client.Signal{Job: doc.Job, UniqueKey: doc.UniqueKey, Name: doc.Name, Value: doc.Value, Version: doc.Version}
	if !doc.Base64 || doc.Value == nil {
		return signal, nil
	}

	var text string
	if json.Unmarshal(doc.Value, &text) != nil {
		return client.Signal{}, errors.New(`with "base64":true, value must be a string with JSON in base64`)
	}
	value, err := call.Decoded("value", []byte(text), doc.Base64)
	signal.Value = value
	return signal, err
}
