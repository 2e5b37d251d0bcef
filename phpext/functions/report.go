package functions

import (
	"bytes"
	"encoding/json"
	"errors"

	"pogod/internal/link"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
)

// Reports is what pogo_queue_report needs. *client.Attempts implements it.
type Reports interface {
	TakeReport(queue, delivery string, r client.Report) error
}

const errReportForm = client.OptionError(
	"a report has progress (with done, total and message), or the strings result, output and failed_step")

// report answers pogo_queue_report.
func (s *Server) report(c *link.Conn, f *link.Fields) error {
	name, delivery, text := f.String(), f.String(), f.Bytes()
	if err := f.Done(); err != nil {
		return err
	}

	var r client.Report
	d := json.NewDecoder(bytes.NewReader(text))
	d.DisallowUnknownFields()
	if d.Decode(&r) != nil {
		return s.refuse(c, errReportForm)
	}

	if err := s.Reports.TakeReport(name, delivery, r); err != nil {
		return s.refuseAs(c, refusal{NotHeld: errors.Is(err, queue.ErrNotHeld)}, err)
	}
	return s.accept(c, queuejson.Succeeded)
}
