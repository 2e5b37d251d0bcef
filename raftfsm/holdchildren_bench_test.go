package raftfsm_test

import (
	"fmt"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue"
)

// The cases of BenchmarkLongestHold that have children.

// wakeParents acks a thousand children in one entry. Each is the last of a large parent.
func (h *holds) wakeParents() {
	for range command.MaxRecords {
		h.fanOut(h.parent(1<<20), 1, push("kids", 256, 0))
	}
	var acks []command.Command
	for _, d := range h.reserve("kids", command.MaxRecords) {
		acks = append(acks, onLease(d, command.Command{Op: command.Ack}))
	}
	h.forget()

	h.batch("ack", acks...)
	h.ticks()
}

func (h *holds) cancelDescendants() {
	top := h.parent(256)
	h.fanOut(top, 10, push("kids", 256, 0))
	for _, d := range h.reserve("kids", 10) {
		h.fanOut(d, command.MaxRecords, push("grandchildren", 10<<10, 0))
	}
	h.of("commit", h.commit)

	h.batch("delete", command.Command{Op: command.Delete, Queue: top.Queue, Job: top.Job})
	h.ticks()
}

// retryChildren retries the parent of a thousand children that have grown large, and failed.
func (h *holds) retryChildren() {
	h.fanOut(h.parent(256), command.MaxRecords, push("kids", 256, 0))
	for _, d := range h.reserve("kids", command.MaxRecords) {
		h.batch("fail", onLease(d, command.Command{Op: command.Fail, Payload: make([]byte, 1<<20)}))
	}
	parent := h.reserve("parents", 1)[0]
	h.batch("fail", onLease(parent, command.Command{Op: command.Fail}))
	h.forget()

	h.batch("retry", command.Command{Op: command.RetryFailed, Queue: parent.Queue, Job: parent.Job})
	h.fanOut(h.reserve("parents", 1)[0], command.MaxRecords, push("kids", 256, 0))
	h.ticks()
}

// eraseFamilies acks a hundred parents in one entry. Each has all the children and results that a step may have.
func (h *holds) eraseFamilies() {
	var ends []command.Command
	ack := command.Command{Op: command.Ack, Result: make([]byte, queue.MaxChildResults/command.MaxRecords)}
	for range 100 {
		h.fanOut(h.parent(256), command.MaxRecords, push("kids", 256, 0))
		var acks []command.Command
		for _, d := range h.reserve("kids", command.MaxRecords) {
			acks = append(acks, onLease(d, ack))
		}
		h.batch("results", acks...)
		ends = append(ends, onLease(h.reserve("parents", 1)[0], ack))
	}
	h.of("commit", h.commit)

	h.batch("ack", ends...)
	h.ticks()
}

func onLease(d queue.Delivery, c command.Command) command.Command {
	c.Queue, c.Job, c.Lease = d.Queue, d.Job, d.Lease
	return c
}

func (h *holds) parent(payload int) queue.Delivery {
	h.batch("push", push("parents", payload, 0))
	return h.reserve("parents", 1)[0]
}

func (h *holds) reserve(name string, count int) []queue.Delivery {
	r := h.leader(command.Command{Op: command.Reserve, Queue: name, Session: h.session, Count: uint64(count)})
	if r.Count != uint64(count) {
		h.b.Fatalf("%d of %d jobs of %s were reserved", r.Count, count, name)
	}
	held, _ := h.Reserved(nil, h.session)
	return held[len(held)-count:]
}

func (h *holds) fanOut(parent queue.Delivery, children int, child command.Command) {
	c := command.Command{Op: command.PushChildren, Step: "all"}
	for i := range children {
		var err error
		if c.Pushes, err = child.Append(c.Pushes); err != nil {
			h.b.Fatal(err)
		}
		c.Items = tagged.Item(c.Items, fmt.Sprint(i))
	}

	wait := command.Command{Op: command.AwaitChildren, Step: c.Step, Delay: 60_000}
	if r := h.batch("children", onLease(parent, c), onLease(parent, wait))[0]; r.Code != command.Accepted {
		h.b.Fatalf("%+v", r)
	}
}
