package deliveries

import (
	"context"
	"fmt"
	"time"

	"pogod/internal/terminal"
	"pogod/queue"
	"pogod/server/subjects"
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
			s = silence{timeout: d.Timeout, since: now, perhaps: time.UnixMilli(min(now.UnixMilli(), d.ReservedAt))}
		case s.timeout != d.Timeout:
			s = silence{timeout: d.Timeout, since: now, perhaps: now}
		}
		all[d.Lease] = s
	}
	return all
}

var jobSilent = &subjects.Kind{
	Name: "remote_job_silent", View: "workers", IsShared: true,
	One: "the silence of the remote job {}", More: "more silent remote jobs",
}

// survey finds the remote jobs whose workers may be gone.
func (s *subject) survey(_ context.Context, r subjects.Round) error {
	if r.IsFirst {
		s.silences = nil
	}
	jobs, limit := s.Held(), r.Rules.RemoteSilence
	s.silences = s.silences.after(jobs, r.Now)

	var all []subjects.Problem
	for i := range jobs {
		d := &jobs[i]
		if known := s.silences[d.Lease]; limit > 0 && !d.IsRenewed() && r.Now.Sub(known.perhaps) >= limit {
			all = append(all, silentJob(d, known.since, r))
		}
	}
	s.found.Set(all)
	return nil
}

func silentJob(d *queue.Delivery, since time.Time, r subjects.Round) subjects.Problem {
	p := subjects.Problem{Kind: jobSilent, Name: d.Job.String(), Since: since}
	if r.Now.Sub(since) < r.Rules.RemoteSilence {
		p.Stage = subjects.Fading
		return p
	}

	worker, _ := queue.RemoteName(d.Worker)
	p.Text = fmt.Sprintf("job %s of queue %s has been silent for %s",
		p.Name, subjects.Quoted(d.Queue), subjects.Lasting(r.Now.Sub(since)))
	p.Advice = fmt.Sprintf(`if its remote worker %s is gone, free the job with "pogod queue free"`,
		subjects.Quoted(terminal.Line(worker)))
	p.Public = `a remote worker's job is silent: "pogod queue workers" shows it`
	return p
}
