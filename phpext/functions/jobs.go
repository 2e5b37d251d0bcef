package functions

import (
	"errors"
	"strconv"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/queue/search"
)

// pushedJobs is the JSON of pogo_queue_push_many. With id in place of ids, it is what answerJob writes.
type pushedJobs struct {
	OK        bool         `json:"ok"`
	ID        string       `json:"id,omitzero"`
	IDs       []string     `json:"ids,omitzero"`
	Duplicate bool         `json:"duplicate,omitzero"`
	Code      command.Code `json:"code"`
}

func (s *Server) pushWith(c *link.Conn, f *link.Fields) error {
	name, payload, options := f.String(), f.Bytes(), f.Bytes()
	origin := s.origin(c, f)
	if err := f.Done(); err != nil {
		return err
	}
	o, err := s.options.read(options)
	if err != nil {
		return s.refuse(c, err)
	}

	o.Origin = origin
	s.startPush(c, name, payload, o)
	return nil
}

func (s *Server) pushMany(c *link.Conn, f *link.Fields) error {
	name, list, options := f.String(), link.NewFields(f.Bytes()), f.Bytes()
	origin := s.origin(c, f)
	payloads := readPayloads(list)
	if err := errors.Join(f.Done(), list.Done()); err != nil {
		return err
	}
	o, err := client.ReadOptions(options)
	if err != nil {
		return s.refuse(c, err)
	}

	o.Origin = origin
	pushed, err := s.queue.PushMany(s.ctx, name, payloads, o)
	if err != nil {
		blamed := 0
		if e, is := errors.AsType[*client.PayloadError](err); is {
			blamed = e.Index
		}
		return s.refuseAs(c, refusal{Step: "push." + strconv.Itoa(blamed)}, err)
	}
	doc := pushedJobs{OK: true, IDs: pushed.IDs(), Duplicate: pushed.Duplicate, Code: command.Accepted}
	return s.accept(c, doc)
}

func readPayloads(list *link.Fields) (payloads [][]byte) {
	for list.More() {
		if p := list.Bytes(); len(payloads) <= command.MaxRecords { // one too many is enough to be refused
			payloads = append(payloads, p)
		}
	}
	return payloads
}

// listedJobs is the JSON of pogo_queue_list.
type listedJobs struct {
	OK     bool                  `json:"ok"`
	Queue  string                `json:"queue"`
	State  string                `json:"state"`
	Jobs   []queuejson.JobStatus `json:"jobs"`
	Cursor string                `json:"cursor"` // of the next page; "": there is none
	Code   command.Code          `json:"code"`
}

func (s *Server) list(c *link.Conn, f *link.Fields) error {
	name, stateName, limit, cursor := f.String(), f.String(), f.Int(), f.String()
	if err := f.Done(); err != nil {
		return err
	}
	state, ok := queue.ParseJobState(stateName)
	if !ok {
		return c.Answer(link.BadArgument, []byte("state must be ready, delayed, reserved, failed or completed"))
	}
	after, ok := queue.ParsePosition(cursor)
	if !ok && cursor != "" {
		return c.Answer(link.BadArgument, []byte("cursor must be empty, or the cursor of the previous page"))
	}

	claim := s.Budget.For(memory.Answer)
	defer claim.Free()
	ctx := memory.WithAnswer(s.ctx, &claim)
	jobs, next, err := s.queue.List(ctx, name, search.Selection{State: state}, after, clamp(limit))
	if err != nil {
		return s.refuse(c, err)
	}

	doc := listedJobs{OK: true, Queue: name, State: stateName, Jobs: []queuejson.JobStatus{}, Code: command.Accepted}
	for _, j := range jobs {
		doc.Jobs = append(doc.Jobs, queuejson.OfJob(j, name))
	}
	if next != (queue.Position{}) {
		doc.Cursor = next.String()
	}
	payloads := queuejson.Payloads(doc.Jobs, func(j *queuejson.JobStatus) *string { return &j.Payload })
	return s.answerOr(link.Holding{Conn: c, Claim: &claim}, int32(doc.Code), doc, refusal{}, payloads...)
}

func (s *Server) delete(c *link.Conn, f *link.Fields) error {
	name, id := f.String(), f.String()
	if err := f.Done(); err != nil {
		return err
	}
	_, err := s.queue.Delete(s.ctx, name, id)
	return c.Answer(int32(client.Code(err)), nil)
}

// onQueue answers the functions that take nothing but a queue.
func (s *Server) onQueue(c *link.Conn, op link.Op, f *link.Fields) error {
	name := f.String()
	if err := f.Done(); err != nil {
		return err
	}

	empty := s.queue.Clear
	if op == link.PurgeFailed {
		empty = s.queue.PurgeFailed
	}
	n, err := empty(s.ctx, name)
	return s.answerCount(c, n, err)
}
