// Package outbox reads and answers the JSON of pogo_outbox, and of pogo_queue_push_each, which its push extends.
// The link and the HTTP API share it. php/stubs/pogo-outbox.php describes the documents.
// It also reads the pushes that a step sends over HTTP.
package outbox

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"unicode/utf8"

	"pogod/internal/attached"
	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue"
	"pogod/queue/client"
)

// API answers the calls. Its errors are those of package client, and an OptionError for a body that it cannot read.
type API struct{ client *client.Client }

// New returns the API of a node's client.
func New(c *client.Client) *API { return &API{c} }

// Results is the answer to several pushes. If one of them was refused, Code and Message are about the first such one.
type Results struct {
	OK      bool         `json:"ok"`               // all pushes are accepted
	Code    command.Code `json:"code"`             // the result code of the first push that is refused, or 1
	Message string       `json:"message,omitzero"` // about that push
	Results []Result     `json:"results"`          // in the order of the pushes
}

// Result is the answer to one of several pushes.
type Result struct {
	OK        bool         `json:"ok"`
	ID        string       `json:"id,omitzero"`
	Duplicate bool         `json:"duplicate,omitzero"`
	Replaced  bool         `json:"replaced,omitzero"`
	Code      command.Code `json:"code"`
	Message   string       `json:"message,omitzero"`
	Invalid   bool         `json:"invalid,omitzero"`    // an option or the payload is wrong, so no repeat can help
	LacksLock bool         `json:"lacks_lock,omitzero"` // the lock of the option "lock" cannot be taken
}

// Pushes has the arguments of pogo_queue_push_each, and of "check".
type Pushes struct {
	Pushes []push `json:"pushes" schema:"maxItems: 1000"` // together they may have 15 MiB and 4,000 tags
}

// push is an entry of "pushes".
type push struct {
	Queue   *string         `json:"queue"`
	Payload *string         `json:"payload"` // UTF-8; it is delivered as it is
	Options json.RawMessage `json:"options" schema:"optional"`
}

// payload returns its own, or else the next attached one.
func (p push) payload(payloads *attached.Payloads) (_ []byte, ok bool) {
	if p.Payload == nil {
		return payloads.Take()
	}
	return []byte(*p.Payload), true
}

// Push is a push whose options are still to be read.
type Push struct {
	Queue   string
	Payload []byte
	Options []byte // JSON
}

// AnswerPushEach is AnswerPushes for a body of JSON.
func (a *API) AnswerPushEach(ctx context.Context, body []byte, origin command.Origin) (*Results, error) {
	var args Pushes
	payloads, err := decodeWithPayloads(body, &args)
	if err != nil {
		return nil, err
	}

	list, err := readPushes(args.Pushes, payloads, origin)
	if err != nil {
		return nil, err
	}
	return list.answer(a.client.PushEach(ctx, list.valid))
}

// AnswerPushes answers pogo_queue_push_each.
func (a *API) AnswerPushes(ctx context.Context, pushes []Push, origin command.Origin) (*Results, error) {
	list, err := listOf(pushes, origin)
	if err != nil {
		return nil, err
	}
	return list.answer(a.client.PushEach(ctx, list.valid))
}

// maxValues bounds the keys and values of a body. Decoded, each takes many times its bytes.
const maxValues = 200 * command.MaxRecords

const errNotUTF8 = client.OptionError(`the arguments must be UTF-8, without a lone \ud800`)

// decodeWithPayloads is decode for a body that may have attached payloads.
func decodeWithPayloads(body []byte, into any) (*attached.Payloads, error) {
	doc, payloads, err := attached.Split(body, command.MaxRecords)
	switch {
	case errors.Is(err, attached.ErrTooMany):
		return nil, client.ErrTooMany
	case err != nil:
		return nil, client.OptionError(err.Error())
	case !utf8.Valid(body[len(doc):]):
		return nil, errNotUTF8
	}
	return &payloads, decode(doc, into)
}

func decode(body []byte, into any) error {
	if jsontext.HasMoreValues(body, maxValues) {
		return client.ErrTooMany
	}

	d := json.NewDecoder(bytes.NewReader(body))
	d.DisallowUnknownFields()
	err := d.Decode(into)
	wrongType, isWrongType := errors.AsType[*json.UnmarshalTypeError](err)
	switch {
	case isWrongType:
		return client.OptionError(fmt.Sprintf("%q cannot be a JSON %.20s", wrongType.Field, wrongType.Value))
	case err != nil:
		return client.OptionError(fmt.Sprintf("the arguments cannot be read: %.200s", err))
	case len(bytes.TrimSpace(body[d.InputOffset():])) > 0:
		return client.OptionError("the arguments must be one JSON object")
	case !utf8.Valid(body) || jsontext.HasLoneSurrogate(body): // the decoder has replaced those
		return errNotUTF8
	}
	return nil
}

// pushList has the pushes of a call. One with a wrong option must not hold back the others.
type pushList struct {
	outcomes []client.Outcome // of all; so far only the errors of wrong options
	valid    []client.OnePush
	places   []int // of the valid ones among all
}

func readPushes(entries []push, payloads *attached.Payloads, origin command.Origin) (*pushList, error) {
	all := make([]Push, len(entries))
	for i, p := range entries {
		payload, hasPayload := p.payload(payloads)
		if p.Queue == nil || !hasPayload {
			return nil, client.OptionError(fmt.Sprintf(`push %d must have the strings "queue" and "payload"`, i))
		}
		all[i] = Push{*p.Queue, payload, p.Options}
	}

	if err := payloads.End(); err != nil {
		return nil, client.OptionError(err.Error())
	}
	return listOf(all, origin)
}

func listOf(all []Push, origin command.Origin) (*pushList, error) {
	if len(all) > command.MaxRecords {
		return nil, client.ErrTooMany
	}

	list := &pushList{outcomes: make([]client.Outcome, len(all)), valid: make([]client.OnePush, 0, len(all))}
	var options client.PushOptions
	var wrong error
	for i, p := range all {
		if i == 0 || !bytes.Equal(p.Options, all[i-1].Options) { // the jobs of a loop mostly have the same
			options, wrong = client.ReadOptions(p.Options)
			options.Origin = origin
		}

		list.outcomes[i].Err = wrong
		if wrong == nil {
			list.valid = append(list.valid, client.OnePush{Queue: p.Queue, Payload: p.Payload, Options: options})
			list.places = append(list.places, i)
		}
	}
	return list, nil
}

// answer takes the outcomes of the valid pushes, or the error of them all.
func (l *pushList) answer(outcomes []client.Outcome, err error) (*Results, error) {
	if err != nil {
		return nil, err
	}
	for i, place := range l.places {
		l.outcomes[place] = outcomes[i]
	}

	doc := &Results{OK: true, Code: command.Accepted, Results: make([]Result, len(l.outcomes))}
	for i, outcome := range l.outcomes {
		r := resultOf(outcome)
		doc.Results[i] = r
		if doc.OK && !r.OK {
			doc.OK = false
			doc.Code, doc.Message = r.Code, fmt.Sprintf("push %d: %s", i, r.Message)
		}
	}
	return doc, nil
}

func resultOf(o client.Outcome) Result {
	r := Result{OK: o.Err == nil, Duplicate: o.Duplicate, Replaced: o.Replaced, Code: client.Code(o.Err)}
	if o.Count > 0 {
		r.ID = o.ID.String()
	}
	if o.Err != nil {
		r.Message = o.Err.Error()
		_, isWrongOption := errors.AsType[client.OptionError](o.Err)
		r.Invalid = isWrongOption || errors.Is(o.Err, queue.ErrPayloadNotUTF8)
		r.LacksLock = errors.Is(o.Err, queue.ErrLacksLock)
	}
	return r
}
