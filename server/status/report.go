package status

import (
	"encoding/json"
	"errors"
	"time"

	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/status/bench"
)

// Reports makes the node's report, which the dashboard shows beside those of the other members.
type Reports struct {
	Node     Identity
	Subjects *Subjects
	Notes    *Notes
}

// ErrStarting is returned to a member that asks this node before all its parts have started.
var ErrStarting = errors.New("it is starting")

// Own returns the report.
func (rs *Reports) Own() (*api.Report, error) {
	n := rs.Subjects
	kept := n.Disk.Group.KeptFiles()
	s, err := n.Disk.storage(kept)
	if err != nil {
		return nil, err
	}
	r := &api.Report{
		Version: rs.Node.Version, StartedAt: rs.Node.StartedAt, Ready: true, Notes: rs.Notes.withKept(kept),
		Storage: api.StorageReport{
			FileBytes: s.FileBytes, LogBytes: s.LogBytes, DiskFreeBytes: s.DiskFreeBytes, MinFreeBytes: s.MinFreeBytes,
			LowSpace: s.LowSpace, SyncMedianMS: s.Syncs.MedianMS, Slow: s.Syncs.Slow,
		},
		Workers: n.Processes.workerReports(), Pools: n.Processes.pools(), Web: n.Processes.web(),
		Hub: n.Hub.doc(), Daemons: n.Processes.daemons(),
		Usage: bench.ReadUsage(time.Since(rs.Node.StartedAt), &s.Syncs),
	}
	if why := api.WithOutput(n.Readiness.Ready()); why != nil {
		r.Ready, r.Reason = false, why.Error()
	}

	r.Processes = countProcesses(r.Workers)
	cutReport(r, mostListed)
	return r, nil
}

// Encoded implements cluster.Services.Report.
func (rs *Reports) Encoded() ([]byte, error) {
	// The first check of a Watch sets stalled, and comes when all parts have started.
	if rs.Subjects.Processes.stalled.Load() == nil {
		return nil, ErrStarting
	}
	report, err := rs.Own()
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
		cutReport(r, most/2)
	}
}

// mostListed is how many processes, workers, pools, daemons and notes a report lists, of each.
const mostListed = 1000

func cutReport(r *api.Report, most int) {
	r.Workers = firstOf(r.Workers, most, &r.Cut)
	r.Pools = firstOf(r.Pools, most, &r.Cut)
	r.Daemons = firstOf(r.Daemons, most, &r.Cut)
	r.Notes = firstOf(r.Notes, most, &r.Cut)
	for i := range r.Workers {
		r.Workers[i].List = firstOf(r.Workers[i].List, most, &r.Cut)
		most -= len(r.Workers[i].List)
	}
}

// firstOf returns the start of a list, and sets cut if there was more.
func firstOf[T any](list []T, most int, cut *bool) []T {
	*cut = *cut || len(list) > most
	return list[:min(len(list), most)]
}
