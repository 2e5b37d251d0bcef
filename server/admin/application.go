package admin

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/valyala/fasthttp"

	"pogod/internal/jsontext"
	"pogod/queue/client"
)

// Application is what the PHP functions do beyond Queues. Its methods are called from many goroutines at once.
type Application interface {
	// PushMany is that of client.Client.
	PushMany(ctx context.Context, name string, payloads [][]byte, o client.PushOptions) (client.Pushed, error)
	// QueuesAsConfigured returns the queues of pogo_queue_status: the one with that name, or all for "".
	QueuesAsConfigured(ctx context.Context, name string) ([]Queue, error)
	// Publish gives an event to all its channels, or with an error to none. code is that of the WebSocket functions.
	Publish(e Event) (code int, err error)
}

// Event is an event for the sockets of an app.
type Event struct {
	App      string
	Channels []string
	Name     string
	Data     []byte // JSON
	Except   string // the id of a socket that does not get it
}

// Published is the answer to an event.
type Published struct {
	App      string `json:"app"`
	Channels int    `json:"channels"` // how many were named
}

// maxChannels bounds the channels of one event. Decoded, each takes many times its bytes.
const maxChannels = 100_000

// publishStatus has the status for the codes of the WebSocket functions that are not temporary.
var publishStatus = map[int]int{
	1: fasthttp.StatusNotFound,
	2: fasthttp.StatusBadRequest,
	3: fasthttp.StatusBadRequest,
	4: fasthttp.StatusRequestEntityTooLarge,
	5: fasthttp.StatusBadRequest,
}

func (s *Server) publish(c *call) (any, error) {
	e, err := readEvent(c.body)
	if err != nil {
		return nil, badArgument(err)
	}

	e.App = c.name
	code, err := s.service.Publish(e)
	if err == nil {
		return Published{e.App, len(e.Channels)}, nil
	}

	p := &problem{status: publishStatus[code], detail: fmt.Sprintf("%s: %v", c.subject, err)}
	if p.status == 0 {
		p.status, p.retryAfter = fasthttp.StatusServiceUnavailable, 1
	}
	return nil, p.withCode(code, err)
}

// eventBody is an Event as it is sent. nil marks a missing value.
type eventBody struct {
	Channels []*string `json:"channels"`
	Event    *string   `json:"event"`
	Data     *string   `json:"data"`
	Except   string    `json:"except"`
	Base64   bool      `json:"base64"`
}

// readEvent reads the body of an event.
func readEvent(body []byte) (e Event, err error) {
	const form = `the body must be an object {"channels":["..."],"event":"...","data":"JSON in a string"} in UTF-8, ` +
		`and may have "except" and "base64"`
	var doc eventBody
	tooMany := fmt.Errorf("an event may have at most %d channels: use several requests", maxChannels)
	if jsontext.HasMoreValues(body, maxChannels+10) { // five members
		return e, tooMany
	}

	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	switch {
	case !utf8.Valid(body) || !json.Valid(body) || d.Decode(&doc) != nil,
		doc.Channels == nil || slices.Contains(doc.Channels, nil) || doc.Event == nil || doc.Data == nil:
		return e, errors.New(form)
	case jsontext.HasLoneSurrogate(body):
		return e, loneSurrogate("the body")
	case len(doc.Channels) > maxChannels:
		return e, tooMany
	}

	e = Event{Name: *doc.Event, Except: doc.Except}
	for _, name := range doc.Channels {
		e.Channels = append(e.Channels, *name)
	}
	e.Data, err = decoded("data", *doc.Data, doc.Base64)
	return e, err
}
