package supervisors

import (
	"cmp"
	"context"
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/server/api"
	"pogod/workers/joblog"
)

const (
	lookEvery = time.Second
	// stalledFrom is a gap between two looks in which this process cannot have heard anybody.
	stalledFrom = 5 * time.Second
	// keptFor is how long a supervisor without a job is listed while it is silent, or remembered after its stop.
	keptFor = 2 * time.Minute
	// missedFor is how long its silence is a problem. A machine that was given up must not be one for ever.
	missedFor = time.Hour
	// mostFreed is how many jobs one look frees, all at once.
	mostFreed = 256
)

// stableLeader is the time for which this node has been in touch with one leader. Only that counts against a
// supervisor.
type stableLeader struct {
	since, lookedAt time.Duration
	term            uint64
}

// Run looks at the supervisors until ctx ends.
func (r *Registry) Run(ctx context.Context) {
	for clock.Sleep(r.cfg.Clock, lookEvery, ctx.Done()) {
		r.look(ctx)
	}
}

func (r *Registry) look(ctx context.Context) {
	jobs, takenFrom, clusterTime := r.jobs.recent(), r.cfg.State.DrainTakenFrom(), r.cfg.State.Now()
	works, term, leads := r.cfg.InTouch(), r.cfg.Term(), r.cfg.Leading()

	r.mu.Lock()
	now := r.cfg.Clock.Mono()
	if !works || term != r.stableLeader.term || now-r.stableLeader.lookedAt >= stalledFrom {
		r.stableLeader.since = now
	}
	r.stableLeader.lookedAt, r.stableLeader.term = now, term

	r.noteLosses(takenFrom)
	silent, renewals := r.jobsOfSilent(jobs, now), r.dueRenewals(jobs, now, clusterTime)
	r.forget(jobs, now, works)
	due, isEmpty := r.dueNews(now), len(r.byName) == 0
	r.mu.Unlock()

	if !works || isEmpty {
		return
	}
	r.notePolls()
	r.tell(ctx, due)
	if leads {
		r.renew(ctx, renewals)
		r.free(ctx, silent)
	}
}

// noteLosses marks the processes of workers from which a job was taken. mu is held.
func (r *Registry) noteLosses(takenFrom []string) {
	for _, worker := range takenFrom {
		name, number, ok := api.SupervisorOf(worker)
		if !ok || r.admit(name) == nil {
			continue
		}

		s := r.byName[name]
		if s.processes[number] == nil && len(s.processes) < api.MaxSupervisedProcesses {
			s.processes[number] = &process{}
		}
		if p := s.processes[number]; p != nil {
			p.hasLost = true
		}
	}
}

// jobsOfSilent returns the jobs that are to be freed. It spares a supervisor whose workers have come back without it:
// each of their long jobs would be freed again and again. mu is held.
func (r *Registry) jobsOfSilent(jobs bySupervisor, now time.Duration) (silent []heldJob) {
	for name, held := range jobs {
		s := r.find(name)
		if s.freeAfter == 0 || now-max(s.heardAt, r.stableLeader.since) < s.freeAfter || s.isSpared {
			continue
		}

		s.silentAt = cmp.Or(s.silentAt, now)
		if s.heardAt >= s.silentAt {
			s.isSpared = true
			r.cfg.Log.Warn("the workers of a supervisor are heard, but its beats are not, so its jobs are no longer "+
				"freed: give it their POGOD_URL, and let a proxy pass POST /api/v1/beats", "supervisor", name)
			continue
		}
		silent = append(silent, held...)
	}
	return silent[:min(len(silent), mostFreed)]
}

// forget drops the supervisors that are gone. One whose process has lost a job may come back to end it, and stays for
// as long as there is much room. mu is held.
func (r *Registry) forget(jobs bySupervisor, now time.Duration, isInTouch bool) {
	hasRoom := len(r.byName) < mostSupervisors/10 && r.bytes < mostBeatBytes/10
	for name, s := range r.byName {
		s.jobs = len(jobs[name])
		if isInTouch {
			s.isMissed = s.silence(now) >= silentFrom
		}

		kept := keptFor
		switch {
		case !hasRoom && s.hasStopped():
			kept = 2 * tellEvery // older news must not bring it back
		case !hasRoom || s.hasStopped():
		case s.hasLosses():
			kept = api.MostFreeAfter
		case s.beat != nil && (isInTouch || s.isMissed): // otherwise this node may have missed its stop
			kept = missedFor
		}

		if s.jobs == 0 && now-s.heardAt >= kept {
			r.bytes -= s.bytes
			delete(r.byName, name)
		}
	}
}

func (s *supervisor) hasStopped() bool { return s.beat != nil && s.beat.Stopped }

func (s *supervisor) hasLosses() bool {
	for _, p := range s.processes {
		if p.hasLost {
			return true
		}
	}
	return false
}

// notePolls learns the queues of commands that name none.
func (r *Registry) notePolls() {
	pollers := r.cfg.Pollers()

	r.mu.Lock()
	defer r.mu.Unlock()
	for _, p := range pollers {
		if name, number, ok := api.SupervisorOf(p.Name); ok && r.byName[name] != nil {
			r.byName[name].see(number, p.Queues...)
		}
	}
}

// free leaves a job that it cannot free to the next look.
func (r *Registry) free(ctx context.Context, jobs []heldJob) {
	var freeing sync.WaitGroup
	defer freeing.Wait()

	for _, j := range jobs {
		freeing.Go(func() { // ended by the push_timeout
			if r.cfg.Free(ctx, j.Delivery) == nil {
				joblog.For(r.cfg.Log, j.Delivery).Warn("a job was freed, because its supervisor is silent", "worker", j.Worker)
			}
		})
	}
}
