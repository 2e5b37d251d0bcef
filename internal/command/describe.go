package command

import (
	"fmt"
	"strings"
)

// Describe reads as much as it can of a log entry that cannot be decoded: the session and number of its batch, or
// zeros, and its commands with their queues, as in "push mail (3), ack mail, 12 bytes that cannot be read". With a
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
		item := known[c.Op].name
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
