package outbox

import (
	"context"
	"fmt"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
)

// Calls are the names that AnswerOutbox knows.
var Calls = []string{"check", "look", "push", "sweep", "receipts", "forget"}

// AnswerOutbox answers pogo_outbox with a document for JSON.
func (a *API) AnswerOutbox(ctx context.Context, call string, body []byte, origin command.Origin) (any, error) {
	switch call {
	case "check":
		return a.check(ctx, body)
	case "look":
		return a.look(ctx, body)
	case "push":
		return a.push(ctx, body, origin)
	case "sweep":
		return a.sweep(ctx, body)
	case "receipts":
		return a.receipts(ctx, body)
	case "forget":
		return a.forget(ctx, body)
	}
	return nil, client.OptionError(fmt.Sprintf("unknown call %.40q: the calls are %s", call, strings.Join(Calls, ", ")))
}

// Done begins the answer to a call that has succeeded.
type Done struct {
	OK   bool         `json:"ok"`
	Code command.Code `json:"code"`
}

var done = Done{true, command.Accepted}

func (a *API) check(ctx context.Context, body []byte) (*Results, error) {
	var args struct {
		Pushes []push `json:"pushes"`
	}
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	list, err := readPushes(args.Pushes, command.Origin{})
	if err != nil {
		return nil, err
	}
	return list.answer(a.client.Outboxes.Check(ctx, list.valid), nil)
}

// Looked is the answer to "look".
type Looked struct {
	Done
	Round    uint64   `json:"round"`
	Sweeper  string   `json:"sweeper"`   // who has the outbox now, or ""
	SweptAgo *float64 `json:"swept_ago"` // seconds; null: never
}

func (a *API) look(ctx context.Context, body []byte) (*Looked, error) {
	var args struct {
		Outbox string `json:"outbox"`
	}
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	s, err := a.client.Outboxes.Look(ctx, args.Outbox)
	doc := &Looked{Done: done, Round: s.Round}
	if s.IsLeased(s.Now) {
		doc.Sweeper = s.Sweeper
	}
	if s.Sweeper != "" {
		doc.SweptAgo = new(s.SweptAgo(s.Now).Seconds())
	}
	return doc, err
}

func (a *API) push(ctx context.Context, body []byte, origin command.Origin) (*Results, error) {
	var args struct {
		Outbox string   `json:"outbox"`
		Round  uint64   `json:"round"`
		Keys   []string `json:"keys"`
		Pushes []push   `json:"pushes"`
	}
	if err := decode(body, &args); err != nil {
		return nil, err
	}
	if len(args.Keys) != len(args.Pushes) {
		return nil, client.OptionError(`"keys" must have one key for each push`)
	}

	list, err := readPushes(args.Pushes, origin)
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
	Done
	Leased bool `json:"leased"` // false: another sweeper has the outbox
}

func (a *API) sweep(ctx context.Context, body []byte) (*Swept, error) {
	var args struct {
		Outbox  string  `json:"outbox"`
		Sweeper string  `json:"sweeper"`
		Waiting uint64  `json:"waiting"`
		Refused uint64  `json:"refused"`
		Oldest  float64 `json:"oldest"`
		Refusal string  `json:"refusal"`
	}
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	leased, err := a.client.Outboxes.Sweep(ctx, args.Outbox, args.Sweeper, queue.OutboxReport{
		Waiting: args.Waiting, Refused: args.Refused, Oldest: duration(args.Oldest), Refusal: args.Refusal,
	})
	return &Swept{done, leased}, err
}

// Receipts is the answer to "receipts".
type Receipts struct {
	Done
	Keys []string `json:"keys"`
	UpTo uint64   `json:"up_to"` // for "forget"
	More bool     `json:"more"`  // the page is full
}

func (a *API) receipts(ctx context.Context, body []byte) (*Receipts, error) {
	var args struct {
		Outbox    string  `json:"outbox"`
		OlderThan float64 `json:"older_than"`
	}
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	old, err := a.client.Outboxes.OldReceipts(ctx, args.Outbox, duration(args.OlderThan))
	doc := &Receipts{Done: done, Keys: make([]string, len(old)), More: len(old) == command.MaxRecords}
	for i, r := range old {
		doc.Keys[i], doc.UpTo = r.Key, r.Place
	}
	return doc, err
}

// Forgotten is the answer to "forget".
type Forgotten struct {
	Done
	Count uint64 `json:"count"`
}

func (a *API) forget(ctx context.Context, body []byte) (*Forgotten, error) {
	var args struct {
		Outbox string `json:"outbox"`
		UpTo   uint64 `json:"up_to"`
	}
	if err := decode(body, &args); err != nil {
		return nil, err
	}

	count, err := a.client.Outboxes.Forget(ctx, args.Outbox, args.UpTo)
	return &Forgotten{done, count}, err
}

// duration keeps seconds between 0 and ten years. An age that two clocks give may be below 0.
func duration(seconds float64) time.Duration {
	return time.Duration(min(max(seconds, 0), command.MaxTime.Seconds()) * float64(time.Second))
}
