package functions

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue/client"
	"pogod/queue/outbox"
)

// outboxCall is one call of pogo_outbox or pogo_queue_push_each.
type outboxCall struct {
	server *Server
	conn   *link.Conn
}

func (call outboxCall) pushEach(f *link.Fields) error {
	s, list := call.server, link.NewFields(f.Bytes())
	origin := s.origin(call.conn, f)
	if err := f.Done(); err != nil {
		return err
	}

	pushes, err := readSinglePushes(list)
	if errors.Is(err, link.ErrFrame) {
		return err
	}
	if err != nil {
		return s.refuse(call.conn, err)
	}

	doc, err := s.Outbox.AnswerPushes(s.ctx, pushes, origin)
	if err != nil {
		return s.refuse(call.conn, err)
	}
	return s.accept(call.conn, doc)
}

// readSinglePushes fails with link.ErrFrame, or with the reason to refuse them all.
func readSinglePushes(f *link.Fields) (all []outbox.Push, err error) {
	for f.More() {
		if len(all) == command.MaxRecords {
			return nil, client.ErrTooMany
		}

		name, list := f.String(), link.NewFields(f.Bytes())
		payloads, options := readPayloads(list), f.Bytes()
		if err := list.Done(); err != nil {
			return nil, err
		}
		if len(payloads) != 1 {
			return nil, client.OptionError(fmt.Sprintf("push %d must have one payload", len(all)))
		}
		all = append(all, outbox.Push{Queue: name, Payload: payloads[0], Options: options})
	}
	return all, f.Done()
}

func (call outboxCall) answer(f *link.Fields) error {
	s := call.server
	name, arguments := f.String(), f.Bytes()
	origin := s.origin(call.conn, f)
	if err := f.Done(); err != nil {
		return err
	}

	doc, err := s.Outbox.AnswerOutbox(s.ctx, name, arguments, origin)
	if err != nil {
		return s.refuse(call.conn, err)
	}
	return s.accept(call.conn, doc)
}
