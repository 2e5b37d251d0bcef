package functions

import (
	"errors"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/client"
)

// settledJobs is the JSON of pogo_queue_settle_many.
type settledJobs struct {
	OK      bool           `json:"ok"`
	Codes   []command.Code `json:"codes"`
	Code    command.Code   `json:"code"` // with Message, of the first that was not accepted
	Message string         `json:"message,omitzero"`
}

func (s *Server) settleMany(c *link.Conn, f *link.Fields) error {
	all, err := readSettlements(link.NewFields(f.Bytes()))
	if err := errors.Join(err, f.Done()); err != nil {
		return err
	}

	doc := settledJobs{OK: true, Codes: make([]command.Code, len(all)), Code: command.Accepted}
	for i, err := range s.queue.SettleMany(s.ctx, all) {
		if all[i].Queue == "" || all[i].Delivery == "" {
			err = queue.ErrNotHeld
		}
		if doc.Codes[i] = client.Code(err); err != nil && doc.OK {
			doc.OK, doc.Code, doc.Message = false, doc.Codes[i], fmt.Sprintf("delivery %d: %v", i, err)
		}
	}
	return answerJSON(c, int32(doc.Code), doc)
}

// readSettlements fails for what the extension refuses with a ValueError.
func readSettlements(list *link.Fields) (all []client.Settlement, err error) {
	for list.More() {
		op := list.Int()
		one := client.Settlement{Queue: list.String(), Delivery: list.String()}
		delay, reason := delayOfMillis(list.Int()), list.String()
		switch op {
		case int64(link.Ack):
			one.Op = command.Ack
		case int64(link.Release):
			one.Op, one.Delay = command.Release, delay
		case int64(link.Postpone):
			one.Op, one.Delay = command.Postpone, delay
		case int64(link.Fail):
			one.Op, one.Reason = command.Fail, reason
		}

		if one.Op == 0 || delay < 0 || len(all) == command.MaxRecords {
			return nil, fmt.Errorf("%w: delivery %d of a list", link.ErrFrame, len(all))
		}
		all = append(all, one)
	}
	return all, list.Done()
}
