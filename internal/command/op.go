package command

import (
	"cmp"
	"fmt"
)

// Op is the number of a command. Numbers are append-only.
type Op uint8

// The commands; doc.go lists their fields. Only the leader may propose those below Push: a node's
// batch must not contain them.
const (
	OpenSession  Op = 1
	EndSession   Op = 2
	Define       Op = 3
	Tick         Op = 4
	Reserve      Op = 5
	SetTime      Op = 7
	SetLevel     Op = 8
	Fire         Op = 9
	Skip         Op = 10
	Compare      Op = 11
	Compared     Op = 12
	Push         Op = 16
	Ack          Op = 17
	Release      Op = 18
	Fail         Op = 19
	RetryFailed  Op = 20
	ForgetFailed Op = 21
	PurgeFailed  Op = 22
	Count        Op = 23
	Pause        Op = 24
	Resume       Op = 25
	Clear        Op = 26
	Delete       Op = 27
	RetryAll     Op = 28
	RemoveQueue  Op = 29

	PauseSchedule  Op = 30
	ResumeSchedule Op = 31

	PushMany   Op = 32
	Touch      Op = 33
	DeleteMany Op = 34

	RunSchedule Op = 35

	PromoteMany Op = 36
	RetryMany   Op = 37

	Lock        Op = 38
	Unlock      Op = 39
	ExtendLock  Op = 40
	SetValue    Op = 41
	Increment   Op = 42
	DeleteValue Op = 43
	ExtendValue Op = 44
	ClearValues Op = 45
	Read        Op = 46

	Postpone  Op = 47
	SetLimits Op = 48

	SetSecret Op = 49

	Rerun   Op = 50
	Correct Op = 51

	KeepStep Op = 52
	Sleep    Op = 53
	WaitFor  Op = 54
	Signal   Op = 55

	SweepOutbox    Op = 56
	ForgetReceipts Op = 57
	RemoveOutbox   Op = 58

	Accept Op = 59

	NoteBackup  Op = 60
	ReportTasks Op = 61

	Once Op = 62

	Report Op = 63

	PushChildren  Op = 64
	AwaitChildren Op = 65

	AcceptAhead Op = 66
)

// names of the commands, for people.
var names = map[Op]string{
	OpenSession:  "open a session",
	EndSession:   "end a session",
	Define:       "define the queues",
	Tick:         "tick",
	Reserve:      "reserve",
	SetTime:      "set the time",
	SetLevel:     "raise the feature level",
	Compare:      "compare the states",
	Compared:     "record a comparison",
	Push:         "push",
	PushMany:     "push many",
	Accept:       "accept",
	AcceptAhead:  "accept ahead",
	Touch:        "touch",
	Report:       "report on an attempt",
	Ack:          "ack",
	Release:      "release",
	Fail:         "fail",
	RetryFailed:  "retry",
	ForgetFailed: "forget",
	PurgeFailed:  "forget all failed",
	Count:        "count",
	Pause:        "pause",
	Resume:       "resume",
	Clear:        "clear",
	Delete:       "delete",
	RetryAll:     "retry all",
	DeleteMany:   "delete many",
	PromoteMany:  "run now",
	RetryMany:    "retry many",
	Rerun:        "run again",
	Correct:      "retry with a corrected payload",
	RemoveQueue:  "remove the queue",
	Postpone:     "postpone",
	SetLimits:    "override the limits",

	KeepStep: "keep a step",
	Sleep:    "sleep",
	WaitFor:  "wait for a signal",
	Signal:   "signal",

	PushChildren:  "push children",
	AwaitChildren: "wait for children",

	SweepOutbox:    "sweep an outbox",
	ForgetReceipts: "forget receipts",
	RemoveOutbox:   "remove an outbox",

	Fire:           "fire a schedule",
	Skip:           "skip a slot",
	PauseSchedule:  "pause a schedule",
	ResumeSchedule: "resume a schedule",
	RunSchedule:    "run a schedule",
	ReportTasks:    "report scheduled tasks",

	Lock:        "take a lock",
	Unlock:      "release a lock",
	ExtendLock:  "refresh a lock",
	SetValue:    "set a value",
	Increment:   "increment",
	DeleteValue: "delete a value",
	ExtendValue: "extend a value",
	ClearValues: "clear values",
	Read:        "read",

	SetSecret:  "store a secret",
	NoteBackup: "note a backup",
	Once:       "number a call",
}

type knownOp struct {
	name   string // "": there is no such command
	fields Set    // the tags that it may carry
}

// known has a row for each command of any level.
var known = func() (rows [256]knownOp) {
	for op, fields := range At(MaxLevel()).Commands {
		rows[op].name, rows[op].fields = cmp.Or(names[op], fmt.Sprint("command ", op)), fields
	}
	return rows
}()

// NamesQueue reports whether the command has the field Queue.
func (o Op) NamesQueue() bool { return known[o].fields.Has(tagQueue) }

// Settles reports whether the command ends the attempt whose lease it names.
func (o Op) Settles() bool {
	return o == Ack || o == Release || o == Fail || o == Postpone || o == Sleep || o == WaitFor || o == AwaitChildren
}
