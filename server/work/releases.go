package work

import (
	"log/slog"
	"net/http"
	"slices"
	"time"

	"pogod/queue"
	"pogod/server/api"
)

const (
	mostRemembered = 512 // processes that have ended
	mostAtOnce     = 16  // releases
)

// releases gives back the jobs that answers show for processes that have ended. A release that fails is not repeated:
// the next answer shows its job again.
type releases struct {
	nodes    *nodes
	done     chan release
	dead     []*process      // the oldest first
	underWay map[string]bool // by delivery
}

type release struct {
	job   api.SupervisedJob
	cause string
	err   error
}

func newReleases(n *nodes) releases {
	return releases{nodes: n, done: make(chan release, mostAtOnce), underWay: map[string]bool{}}
}

// remember makes room by forgetting a process that was not seen with a job, if there is one.
func (r *releases) remember(p *process) {
	if len(r.dead) == mostRemembered {
		i := max(slices.IndexFunc(r.dead, func(p *process) bool { return !p.mayHaveLeftJobs() }), 0)
		r.dead[i].tray.Discard()
		r.dead = slices.Delete(r.dead, i, i+1)
	}
	p.cmd.Env = nil // it may be large
	r.dead = append(r.dead, p)
}

func (r *releases) mayOwe() bool { return slices.ContainsFunc(r.dead, (*process).mayHaveLeftJobs) }

// mayHaveLeftJobs reports whether a dead process had a job when it was last seen, or its tray still has some.
func (p *process) mayHaveLeftJobs() bool { return len(p.jobs) > 0 || p.tray.HasJobs() }

// giveBack takes all jobs of an answer whose processes have ended.
func (r *releases) giveBack(jobs []api.SupervisedJob) {
	for _, p := range r.dead {
		p.jobs = nil
	}

	for _, job := range jobs {
		how := api.Release{Cause: "crashed", Fail: api.Fail{Reason: "its process has ended"}}
		if i := slices.IndexFunc(r.dead, func(p *process) bool { return p.number == job.Process }); i >= 0 {
			r.dead[i].jobs = append(r.dead[i].jobs, job)
			how = releaseOf(job, r.dead[i])
		}

		if !r.underWay[job.Delivery] && len(r.underWay) < mostAtOnce {
			r.underWay[job.Delivery] = true
			go func() { r.done <- release{job, how.Cause, r.nodes.release(job, how)} }() // ended by the call's time-out
		}
	}
}

// releaseOf counts the end of a process as a node does. It is a crash, unless the supervisor has ended the process.
func releaseOf(job api.SupervisedJob, p *process) api.Release {
	how := api.Release{Cause: "crashed", LastOutput: p.exit.printed, Fail: api.Fail{Reason: p.exit.describe()}}
	switch {
	case !p.wasEnded():
	case p.stop.killedFor.Delivery == job.Delivery && p.stop.killedFor.End == api.EndOverdue:
		limit := time.Duration(job.Timeout * float64(time.Second)).Round(time.Millisecond)
		how.Cause, how.Reason = "timed_out", queue.TimeoutReason(limit)+": "+how.Reason
	default:
		how.Cause, how.Reason = "interrupted", "its supervisor has stopped it: "+how.Reason
	}
	return how
}

func (r *releases) finish(done release, log *slog.Logger) {
	delete(r.underWay, done.job.Delivery)

	log = log.With("queue", done.job.Queue, "delivery", done.job.Delivery)
	switch {
	case done.err == nil:
		log.Info("the job of a process that has ended was given back", "cause", done.cause)
	case !isRefusal(done.err, http.StatusConflict): // its worker had settled it
		log.Warn("the job of a process that has ended was not given back yet", "error", done.err)
	}
}
