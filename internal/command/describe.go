package command

import (
	"fmt"
	"strings"
)

// names of the commands, for people.
var names = map[Op]string{
	OpenSession: "open a session", EndSession: "end a session", Define: "define the queues", Tick: "tick", Reserve: "reserve",
	SetTime: "set the time", SetLevel: "raise the feature level",
	PushMany: "push many", Touch: "touch", DeleteMany: "delete many",
	Push: "push", Ack: "ack", Release: "release", Fail: "fail",
	RetryFailed: "retry", ForgetFailed: "forget", PurgeFailed: "forget all failed", Count: "count",
	Pause: "pause", Resume: "resume", Clear: "clear", Delete: "delete", RetryAll: "retry all", RemoveQueue: "remove the queue",
	Fire: "fire a schedule", Skip: "skip a slot", PauseSchedule: "pause a schedule", ResumeSchedule: "resume a schedule",
	RunSchedule: "run a schedule",
}

// Describe tells what can be told of a log entry that DecodeEntry, or a command's Decode,
// refuses: the session and number of its batch, 0 when they cannot be read, and its commands
// with their queues, as in "push mail (3), ack mail, 12 bytes that cannot be read". With a
// wrong checksum any of it may be wrong.
func Describe(p []byte) (batch Batch, held string) {
	e, err := readEntry(p[min(5, len(p)):])
	if err != nil {
		return batch, unreadable(len(p))
	}
	var all listing
	if len(e.Batch) > 0 {
		if batch, err = DecodeBatch(e.Batch); err != nil {
			all.add(unreadable(len(e.Batch)))
		}
		all.commands(batch.Commands)
	}
	all.commands(e.Commands)
	return batch, all.String()
}

func unreadable(n int) string { return fmt.Sprintf("%d bytes that cannot be read", n) }

// listing is what an entry holds, in the order of the first of each.
type listing struct {
	items []string
	count map[string]int
}

func (l *listing) add(item string) {
	if l.count == nil {
		l.count = map[string]int{}
	}
	if l.count[item]++; l.count[item] == 1 {
		l.items = append(l.items, item)
	}
}

// commands adds commands, up to one that cannot be read.
func (l *listing) commands(b []byte) {
	for len(b) > 0 {
		var c Command
		rest, err := c.Decode(b)
		if err != nil {
			l.add(unreadable(len(b)))
			return
		}
		item := names[c.Op]
		if c.Queue != "" {
			item += " " + c.Queue
		}
		l.add(item)
		b = rest
	}
}

func (l *listing) String() string {
	if len(l.items) == 0 {
		return "nothing"
	}
	all := make([]string, len(l.items))
	for i, item := range l.items {
		if all[i] = item; l.count[item] > 1 {
			all[i] = fmt.Sprintf("%s (%d)", item, l.count[item])
		}
	}
	return strings.Join(all, ", ")
}
