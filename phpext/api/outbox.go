package api

import "pogod/internal/link"

// outboxCall is one call of pogo_outbox or pogo_queue_push_each.
type outboxCall struct {
	server *Server
	conn   *link.Conn
}

func (call outboxCall) pushEach(f *link.Fields) error {
	s, arguments := call.server, f.Bytes()
	origin := s.origin(call.conn, f)
	if err := f.Done(); err != nil {
		return err
	}

	doc, err := s.Outbox.AnswerPushEach(s.ctx, arguments, origin)
	if err != nil {
		return s.refuse(call.conn, err)
	}
	return s.accept(call.conn, doc)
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
