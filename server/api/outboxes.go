package api

import (
	"time"

	"pogod/queue/outbox"
)

// The operations on outboxes. A name may have slashes, so it is in the body.
var (
	ListOutboxes = get[OutboxList](v1+"/outboxes", Readers, Route{
		ID: "listOutboxes", Tag: "outboxes", Summary: "List the outboxes, with what their sweepers have reported",
		Description: "It has all of them, which are at most 10,000. With many, it may be up to 5 seconds old.",
	})
	RemoveOutbox = post[OutboxRemoval, RemovedOutbox](v1+"/outboxes/remove", Operators, Route{
		ID: "removeOutbox", Tag: "outboxes", Summary: "Forget an outbox and its receipts",
		Description: "The status is 409 if it has had a sweep or a push in the last 15 seconds. A row that was " +
			"pushed and is still in its table would be pushed again.",
		Example:  `{"name":"default/shop"}`,
		Problems: []int{400, 404, 409, 504},
	})
	CheckOutboxPushes = post[outbox.Pushes, outbox.Results](v1+"/outbox/check", Operators|App, Route{
		ID: "checkOutboxPushes", Tag: "outboxes", Summary: "Say which pushes can never be made",
		Description: "It pushes nothing. The routes below /api/v1/outbox are the calls of `pogo_outbox`, for the " +
			"packages of Laravel and Symfony. Each may be repeated.",
		Example: `{"pushes":[{"queue":"mail","payload":"a"}]}`,
		Routine: true, Poll: true, MaxBody: LongBody, Problems: []int{400, 413},
		TakesAttached: true,
	})
	LookAtOutbox = post[outbox.Look, outbox.Looked](v1+"/outbox/look", Operators|App, Route{
		ID: "lookAtOutbox", Tag: "outboxes", Summary: "Get the round, and who sweeps an outbox",
		Description: "Look before you read the rows.",
		Example:     `{"outbox":"default/shop"}`,
		Routine:     true, Poll: true, Problems: []int{400},
	})
	PushOutboxRows = post[outbox.Rows, outbox.Results](v1+"/outbox/push", Operators|App, Route{
		ID: "pushOutboxRows", Tag: "outboxes", Summary: "Push rows of an outbox, each once",
		Description: `A key with a receipt gets the answer to its first push. The code "condition not met" (7) asks ` +
			"you to look and to read the rows again.",
		Example: `{"outbox":"default/shop","round":0,"keys":["k1"],"pushes":[{"queue":"mail","payload":"a"}]}`,
		Routine: true, MaxBody: LongBody, Problems: []int{400, 413, 504},
		TakesAttached: true,
	})
	SweepOutbox = post[outbox.Sweep, outbox.Swept](v1+"/outbox/sweep", Operators|App, Route{
		ID: "sweepOutbox", Tag: "outboxes", Summary: "Report on an outbox, and lease it for 5 seconds",
		Example: `{"outbox":"default/shop","sweeper":"web1:71","waiting":2,"refused":0,"oldest":1.5,"refusal":""}`,
		Routine: true, Poll: true, MaxBody: sweepBody, Problems: []int{400, 413, 504, 507},
	})
	ListOldReceipts = post[outbox.ReceiptsQuery, outbox.Receipts](v1+"/outbox/receipts", Operators|App, Route{
		ID: "listOldReceipts", Tag: "outboxes", Summary: "List the oldest 1,000 receipts of an outbox",
		Example: `{"outbox":"default/shop","older_than":300}`,
		Routine: true, Poll: true, Problems: []int{400},
	})
	ForgetReceipts = post[outbox.Forget, outbox.Forgotten](v1+"/outbox/forget", Operators|App, Route{
		ID: "forgetReceipts", Tag: "outboxes", Summary: "Forget receipts whose rows are gone",
		Description: "This begins a new round.",
		Example:     `{"outbox":"default/shop","up_to":57}`,
		Routine:     true, Problems: []int{400, 504},
	})
)

// sweepBody has room for the longest texts of a report, with each byte escaped as six.
const sweepBody = 16 << 10

// OutboxRemoval is the body of RemoveOutbox.
type OutboxRemoval struct {
	Name string `json:"name" schema:"minLength: 1, maxLength: 256"`
}

// RemovedOutbox is the answer of RemoveOutbox.
type RemovedOutbox struct {
	Name     string `json:"name"`
	Receipts uint64 `json:"receipts"` // how many went with it
}

// OutboxList is all outboxes at one moment.
type OutboxList struct {
	Outboxes []Outbox  `json:"outboxes"` // those with trouble first, then by name
	Total    int       `json:"total"`
	Troubled int       `json:"troubled"`
	Now      time.Time `json:"now"` // cluster time, from which the ages count
}

// Outbox is one outbox. Its rows are those of its last report.
type Outbox struct {
	Name    string `json:"name"`
	Waiting uint64 `json:"waiting"` // rows at the last sweep
	Refused uint64 `json:"refused"` // those of them whose last push was refused
	Refusal string `json:"refusal"` // why one of them was refused

	// Seconds. It goes on growing after the last sweep. It is null if no row waits, and if a stale report
	// had only rows that were being pushed.
	OldestAge *float64 `json:"oldest_age"`

	Sweeper  string   `json:"sweeper"`   // who has reported last; "": nobody has yet
	SweptAgo *float64 `json:"swept_ago"` // seconds; null: never
	Stale    bool     `json:"stale"`     // it has had no sweep for 15 seconds, so it may have other rows by now
	Receipts uint64   `json:"receipts"`

	// Empty, `piled_up` (the oldest row has waited for longer than `[notices] outbox_wait`), or `unswept` (it is in
	// use, and has had no sweep for three minutes).
	Trouble OutboxTrouble `json:"trouble"`

	Problem string `json:"problem"` // the trouble in words
	Advice  string `json:"advice"`

	// Suspect says that there is trouble or may be: it is near its limit, or the node has not watched for long enough.
	Suspect bool `json:"-"`
}

// OutboxTrouble says what is wrong with an outbox; "": nothing.
type OutboxTrouble string

// The troubles. An outbox that has both is Unswept.
const (
	PiledUp OutboxTrouble = "piled_up"
	Unswept OutboxTrouble = "unswept"
)

// First returns the list with at most so many outboxes. Its counts stay those of all.
func (l OutboxList) First(most int) OutboxList {
	l.Outboxes = append([]Outbox{}, l.Outboxes[:min(len(l.Outboxes), most)]...)
	return l
}
