//go:build php

package phpext

import (
	"encoding/json"

	"pogod/internal/link"
	"pogod/phpext/ext"
)

// answerQuestion reads a question of the node, and replies in the background: a stack may take half a second, and an
// interrupt must not wait for that.
func answerQuestion(node *link.Client, op link.Op, f *link.Fields) error {
	number := f.Int()
	find := func() any { return ext.LockingSince() }
	if op == link.AskStack {
		lease := uint64(f.Int())
		find = func() any { return stackOf(lease) }
	}
	if err := f.Done(); err != nil {
		return err
	}

	go func() { // ended by itself; the node has at most link.MaxQuestions open
		reply, _ := json.Marshal(find())                                      // plain values: it cannot fail
		_ = node.Send(link.Request(nil, link.Reply).Int(number).Bytes(reply)) // receive notices a node that is gone
	}()
	return nil
}

// stackOf takes the stack of an attempt, or with lease 0 of a script that is in none. A lease is never used twice. So
// if the attempt runs before and after, the stack is its own.
func stackOf(lease uint64) link.StackReply {
	if ext.Lease() != lease {
		return link.StackReply{Ended: true}
	}
	stack := ext.Stack()
	if ext.Lease() != lease {
		return link.StackReply{Ended: true}
	}
	return link.StackReply{Stack: stack}
}
