package outbox

import (
	"context"
	"fmt"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
)

// Calls are the names that AnswerOutbox knows.
var Calls = []string{"check", "look", "push", "sweep", "receipts", "forget"}

// AnswerOutbox answers pogo_outbox with a document for JSON.
func (a *API) AnswerOutbox(ctx context.Context, call string, body []byte, origin command.Origin) (any, error) {
	switch call {
	case "check":
		return a.Check(ctx, body)
	case "look":
		return a.Look(ctx, body)
	case "push":
		return a.Push(ctx, body, origin)
	case "sweep":
		return a.Sweep(ctx, body)
	case "receipts":
		return a.Receipts(ctx, body)
	case "forget":
		return a.Forget(ctx, body)
	}
	return nil, client.OptionError(fmt.Sprintf("unknown call %.40q: the calls are %s", call, strings.Join(Calls, ", ")))
}

// Check answers "check".
func (a *API) Check(ctx context.Context, body []byte) (*Results, error) {
	var args Pushes
	payloads, err := decodeWithPayloads(body, &args)
	if err != nil {
		return nil, err
	}

	list, err := readPushes(args.Pushes, payloads, command.Origin{})
	if err != nil {
		return nil, err
	}
	return list.answer(a.client.Outboxes.Check(ctx, list.valid), nil)
}

// Looked is the answer to "look".
type Looked struct {
	queuejson.Done
	Round    uint64   `json:"round"`
	Sweeper  string   `json:"sweeper"`   // who has the lease; empty if nobody has
	SweptAgo *float64 `json:"swept_ago"` // seconds; null: never
}

// Look has the arguments of "look".
type Look struct {
	Outbox string `json:"outbox" schema:"minLength: 1, maxLength: 256"`
}

// Look answers "look".
func (a *API) Look(ctx context.Context, body []byte) (*Looked, error) {
	var args Look
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	s, err := a.client.Outboxes.Look(ctx, args.Outbox)
	doc := &Looked{Done: queuejson.Succeeded, Round: s.Round}
	if s.IsLeased(s.Now) {
		doc.Sweeper = s.Sweeper
	}
	if s.Sweeper != "" {
		doc.SweptAgo = new(s.SweptAgo(s.Now).Seconds())
	}
	return doc, err
}

// Rows has the arguments of "push".
type Rows struct {
	Outbox string `json:"outbox" schema:"minLength: 1, maxLength: 256"`
	Round  uint64 `json:"round" schema:"minimum: 0"` // from before the rows were read

	// One for each push. A key must be unique among all outboxes.
	Keys []string `json:"keys" schema:"items: {minLength: 1, maxLength: 256}"`

	Pushes []push `json:"pushes" schema:"maxItems: 1000"` // together they may have 15 MiB and 4,000 tags
}

// Push answers "push".
func (a *API) Push(ctx context.Context, body []byte, origin command.Origin) (*Results, error) {
	var args Rows
	payloads, err := decodeWithPayloads(body, &args)
	if err != nil {
		return nil, err
	}
	if len(args.Keys) != len(args.Pushes) {
		return nil, client.OptionError(`"keys" must have one key for each push`)
	}

	list, err := readPushes(args.Pushes, payloads, origin)
	if err != nil {
		return nil, err
	}
	for i, place := range list.places {
		list.valid[i].Row = args.Keys[place]
	}
	return list.answer(a.client.Outboxes.Push(ctx, args.Outbox, args.Round, list.valid))
}

// Swept is the answer to "sweep".
type Swept struct {
	queuejson.Done
	Leased bool `json:"leased"` // false: another sweeper has the outbox, and the report was dropped
}

// Sweep has the arguments of "sweep".
type Sweep struct {
	Outbox  string  `json:"outbox" schema:"minLength: 1, maxLength: 256"`
	Sweeper string  `json:"sweeper" schema:"minLength: 1, maxLength: 256"`
	Waiting uint64  `json:"waiting" schema:"optional, minimum: 0"`
	Refused uint64  `json:"refused" schema:"optional, minimum: 0"`
	Oldest  float64 `json:"oldest" schema:"optional"` // the age of the oldest row, in seconds

	// Why a row was refused. The first 1,000 bytes are kept.
	Refusal string `json:"refusal" schema:"optional"`
}

// Sweep answers "sweep".
func (a *API) Sweep(ctx context.Context, body []byte) (*Swept, error) {
	var args Sweep
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	leased, err := a.client.Outboxes.Sweep(ctx, args.Outbox, args.Sweeper, queue.OutboxReport{
		Waiting: args.Waiting, Refused: args.Refused, Oldest: duration(args.Oldest), Refusal: args.Refusal,
	})
	return &Swept{queuejson.Succeeded, leased}, err
}

// Receipts is the answer to "receipts".
type Receipts struct {
	queuejson.Done
	Keys []string `json:"keys"`
	UpTo uint64   `json:"up_to"` // send it to forget these receipts
	More bool     `json:"more"`  // the page is full
}

// ReceiptsQuery has the arguments of "receipts".
type ReceiptsQuery struct {
	Outbox    string  `json:"outbox" schema:"minLength: 1, maxLength: 256"`
	OlderThan float64 `json:"older_than" schema:"optional"` // seconds
}

// Receipts answers "receipts".
func (a *API) Receipts(ctx context.Context, body []byte) (*Receipts, error) {
	var args ReceiptsQuery
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	old, err := a.client.Outboxes.OldReceipts(ctx, args.Outbox, duration(args.OlderThan))
	doc := &Receipts{Done: queuejson.Succeeded, Keys: make([]string, len(old)), More: len(old) == command.MaxRecords}
	for i, r := range old {
		doc.Keys[i], doc.UpTo = r.Key, r.Place
	}
	return doc, err
}

// Forgotten is the answer to "forget".
type Forgotten struct {
	queuejson.Done
	Count uint64 `json:"count"`
}

// Forget has the arguments of "forget".
type Forget struct {
	Outbox string `json:"outbox" schema:"minLength: 1, maxLength: 256"`
	UpTo   uint64 `json:"up_to" schema:"minimum: 0"`
}

// Forget answers "forget".
func (a *API) Forget(ctx context.Context, body []byte) (*Forgotten, error) {
	var args Forget
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	count, err := a.client.Outboxes.Forget(ctx, args.Outbox, args.UpTo)
	return &Forgotten{queuejson.Succeeded, count}, err
}

// duration keeps seconds between 0 and ten years. An age that two clocks give may be below 0.
func duration(seconds float64) time.Duration {
	return time.Duration(min(max(seconds, 0), command.MaxTime.Seconds()) * float64(time.Second))
}
