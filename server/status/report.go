package status

import (
	"encoding/json"
	"errors"

	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/subjects"
)

// ErrStarting is returned to a member that asks this node before all its parts have started.
var ErrStarting = errors.New("it is starting")

// mostListed is how many entries each list of a report has.
const mostListed = 1000

// Report returns what the dashboard shows of this node, beside the other members.
func (d *Document) Report() (*api.Report, error) {
	r := &api.Report{Version: d.Node.Version, StartedAt: d.Node.StartedAt, Ready: true}
	for _, s := range d.Problems.Subjects {
		if s.Report == nil {
			continue
		}
		if err := s.Report(r); err != nil {
			return nil, err
		}
	}

	r.Notes = lists.OrEmpty(notesOf(subjects.Abridge(d.Problems.own())))
	if why := api.WithOutput(d.Ready()); why != nil {
		r.Ready, r.Reason = false, why.Error()
	}
	r.Limit(mostListed)
	return r, nil
}

// EncodedReport implements cluster.Services.Report.
func (d *Document) EncodedReport() ([]byte, error) {
	report, err := d.Report()
	if err != nil {
		return nil, err
	}
	return encodeWithin(report, cluster.MaxReport)
}

// encodeWithin halves the lists of a report until its JSON has at most that many bytes.
func encodeWithin(r *api.Report, bytes int) ([]byte, error) {
	for most := mostListed; ; most /= 2 {
		body, err := json.Marshal(r)
		if err != nil || len(body) <= bytes || most == 0 {
			return body, err
		}
		r.Limit(most / 2)
	}
}
