package notices

import (
	"fmt"
	"time"

	"pogod/internal/terminal"
	"pogod/queue"
)

// Nobody notices the death of a remote worker. With a long lease, its job would stay reserved unseen.

// silences has what a node knows of each remote job, by its lease. The state does not say when a job was touched. But
// a touch changes its time-out, and the node notes when it sees that.
type silences map[uint64]silence

type silence struct {
	timeout time.Duration
	since   time.Time // the first check that has seen this time-out
	perhaps time.Time // it may have been silent since then
}

// after returns the silences of the jobs that run now.
func (before silences) after(jobs []queue.Delivery, now time.Time) silences {
	all := make(silences, len(jobs))
	for i := range jobs {
		d := &jobs[i]
		s, known := before[d.Lease]
		switch {
		case !known:
			s = silence{timeout: d.Timeout, since: now, perhaps: earlier(now, time.UnixMilli(d.ReservedAt))}
		case s.timeout != d.Timeout:
			s = silence{timeout: d.Timeout, since: now, perhaps: now}
		}
		all[d.Lease] = s
	}
	return all
}

// silentJob finds a remote job whose worker may be gone.
func silentJob(d *queue.Delivery, s silence, now time.Time, limit time.Duration) finding {
	if limit == 0 || d.IsRenewed() || now.Sub(s.perhaps) < limit {
		return finding{}
	}

	id := d.Job.String()
	f := finding{topic: topic{RemoteJobSilent, id}, since: s.since, begins: now.Sub(s.since) >= limit, lasts: true}
	if f.begins {
		f.text = func() string {
			worker, _ := queue.RemoteName(d.Worker)
			return fmt.Sprintf(`Job %s of queue %s has been silent for %s. `+
				`If its remote worker %s is gone, free the job with "pogod queue free".`,
				id, quoted(d.Queue), lasting(now.Sub(s.since)), quoted(terminal.Line(worker)))
		}
	}
	return f
}
