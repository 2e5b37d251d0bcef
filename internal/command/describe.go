package command

import (
	"cmp"
	"fmt"
	"slices"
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

	var items []string
	if len(e.Batch) > 0 {
		if batch, err = DecodeBatch(e.Batch); err != nil {
			items = append(items, unreadable(len(e.Batch)))
		}
	}
	items = slices.Concat(items, describeEach(batch.Commands), describeEach(e.Commands))
	return batch, cmp.Or(tally(items), "nothing")
}

func unreadable(n int) string { return fmt.Sprintf("%d bytes that cannot be read", n) }

// describeEach names commands, up to one that cannot be read.
func describeEach(b []byte) (items []string) {
	for len(b) > 0 {
		var c Command
		rest, err := c.Decode(b)
		if err != nil {
			return append(items, unreadable(len(b)))
		}

		item := known[c.Op].name
		if c.Queue != "" {
			item += " " + c.Queue
		}
		items, b = append(items, item), rest
	}
	return items
}

// tally lists each item once, in the order of first appearance, with its count.
func tally(items []string) string {
	var distinct []string
	count := map[string]int{}
	for _, item := range items {
		if count[item]++; count[item] == 1 {
			distinct = append(distinct, item)
		}
	}

	for i, item := range distinct {
		if count[item] > 1 {
			distinct[i] = fmt.Sprintf("%s (%d)", item, count[item])
		}
	}
	return strings.Join(distinct, ", ")
}
