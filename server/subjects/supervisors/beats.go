package supervisors

import (
	"context"
	"errors"
	"slices"
	"time"

	"pogod/queue"
	"pogod/server/api"
)

const (
	// endBefore is how long before the end of its lease a job is overdue. Its process is then gone, and its output
	// kept, before another worker can get it.
	endBefore = 5 * time.Second
	// stableFor is how long after an outage no job is overdue. The leader lets no lease end for 30 seconds.
	stableFor = 30*time.Second - endBefore
)

// The errors of Beat, beside those of Config.CatchUp.
var (
	// ErrOutOfTouch is returned by a node that shuts down, or whose copy may be stale.
	ErrOutOfTouch = errors.New("this node shuts down, or has not heard from a leader lately")
	// ErrTooMany is returned at the limits of a Registry.
	ErrTooMany = errors.New("the cluster has too many supervisors, or they have too many processes")
)

// Beat notes a beat whose supervisor has a valid name, and answers it. By then, the other members know which processes
// are stopping.
func (r *Registry) Beat(ctx context.Context, beat *api.Beat) (api.BeatAnswer, error) {
	if !r.cfg.InTouch() {
		if beat.Stopped {
			_, _, _ = r.note(beat) // it does not come again
		}
		return api.BeatAnswer{}, ErrOutOfTouch
	}

	s, urgent, err := r.note(beat)
	if err != nil {
		return api.BeatAnswer{}, err
	}
	told, isPartial := r.tell(ctx, urgent)

	if !beat.Consistent {
		return r.answer(s, beat, r.jobs.recent()[s.name]), nil
	}
	// First, so that the read has the job of each accept that has ended.
	accepting := r.mayBeAccepting(s, told, isPartial)
	if err := r.cfg.CatchUp(ctx); err != nil {
		return api.BeatAnswer{}, err
	}
	a := r.answer(s, beat, r.jobs.now()[s.name])
	a.Accepting = accepting
	return a, nil
}

// note also returns the news that cannot wait.
func (r *Registry) note(beat *api.Beat) (s *supervisor, urgent []news, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s = r.admit(beat.Supervisor); s == nil {
		return nil, nil, ErrTooMany
	}

	now := r.cfg.Clock.Mono()
	s.heardAt, s.isUntold = now, true
	switch changed, fits := r.keep(s, beat); {
	case !fits:
		return nil, nil, ErrTooMany
	case changed || beat.Consistent:
		urgent = append(urgent, s.takeNews(now))
	}
	return s, urgent, nil
}

func (r *Registry) answer(s *supervisor, beat *api.Beat, jobs []heldJob) api.BeatAnswer {
	a := api.BeatAnswer{Backlogs: map[string]uint64{}, Jobs: []api.SupervisedJob{}, Lost: []uint64{}}
	clusterTime := r.cfg.State.Now()

	r.mu.Lock()
	defer r.mu.Unlock()
	isStable := r.cfg.Clock.Mono()-r.stableLeader.since >= stableFor && r.stableLeader.term == r.cfg.Term()
	for _, j := range jobs {
		s.see(j.process, j.Queue)
		a.Jobs = append(a.Jobs, api.SupervisedJob{
			Process: j.process, Queue: j.Queue, Delivery: j.ID(), Timeout: j.Timeout.Seconds(),
			End: endOf(j.Delivery, clusterTime, isStable), IsAhead: j.IsAhead,
		})
	}

	for i := range beat.Commands {
		a.Backlogs[beat.Commands[i].Name] = r.cfg.Backlog(s.queuesOf(&beat.Commands[i]))
	}
	for number, p := range s.processes {
		if p.hasLost {
			a.Lost = append(a.Lost, number)
		}
	}
	slices.Sort(a.Lost)
	return a
}

func endOf(d *queue.Delivery, clusterTime int64, isStable bool) string {
	switch {
	case d.Stopping:
		return api.EndCancelled
	case isStable && !d.IsRenewed() && d.LeaseEnd()-clusterTime <= endBefore.Milliseconds():
		return api.EndOverdue
	}
	return ""
}
