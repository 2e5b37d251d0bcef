package supervisors

import (
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/server/api"
)

// silentFrom is well above tellEvery, by which another node's news may be late.
const silentFrom = 15 * time.Second

// List returns the supervisors that have not stopped, sorted by name.
func (r *Registry) List() (all []api.Supervisor) {
	jobs := r.jobs.recent()

	r.mu.Lock()
	defer r.mu.Unlock()
	now, wall := r.cfg.Clock.Mono(), r.cfg.Clock.Now()
	ago := func(d time.Duration) time.Time { return wall.Add(-d).UTC().Truncate(time.Millisecond) }
	for _, name := range slices.Sorted(maps.Keys(r.byName)) {
		s := r.byName[name]
		unheard, silence := now-s.heardAt, s.silence(now)
		if len(jobs[name]) == 0 && (s.beat == nil || s.beat.Stopped || unheard >= keptFor) {
			continue
		}

		all = append(all, api.Supervisor{
			Name: name, HeardAt: ago(unheard), BeatAt: ago(silence), Silent: silence >= silentFrom,
			FreeJobsAfter: s.freeAfter.Seconds(), Commands: s.commands(jobs[name]),
		})
	}
	return all
}

// silence is the time since its last beat. The workers of a frozen supervisor go on calling.
func (s *supervisor) silence(now time.Duration) time.Duration { return now - min(s.heardAt, s.beatAt) }

func (s *supervisor) commands(jobs []heldJob) []api.SupervisedCommand {
	if s.beat == nil {
		return []api.SupervisedCommand{}
	}

	byProcess := map[uint64][]heldJob{}
	for _, j := range jobs {
		s.see(j.process, j.Queue)
		byProcess[j.process] = append(byProcess[j.process], j)
	}
	describe := func(p api.BeatProcess) api.SupervisedProcess {
		held := byProcess[p.Number]
		shown := api.SupervisedProcess{BeatProcess: p, Name: api.ProcessName(s.name, p.Number), JobCount: len(held)}
		if len(held) > 0 {
			j := held[0]
			shown.Job = &api.RunningJob{
				Queue: j.Queue, ID: j.Job.String(), Name: j.Name, Attempt: j.Attempts,
				Since: time.UnixMilli(j.ReservedAt).UTC(),
			}
		}
		return shown
	}

	return lists.Map(s.beat.Commands, func(c api.BeatCommand) api.SupervisedCommand {
		c.Queues = lists.OrEmpty(s.queuesOf(&c))
		return api.SupervisedCommand{CommandStatus: c.CommandStatus, Running: lists.Map(c.Running, describe)}
	})
}

// Beats returns the last beat of each supervisor by its name, with the queues that its commands were seen to take.
// It is nil for one of which only workers are known.
func (r *Registry) Beats() map[string]*api.Beat {
	r.mu.Lock()
	defer r.mu.Unlock()

	all := map[string]*api.Beat{}
	for name, s := range r.byName {
		switch {
		case r.cfg.Clock.Mono()-s.heardAt >= keptFor:
		case s.beat == nil:
			all[name] = nil
		default:
			all[name] = new(*s.beat)
			all[name].Commands = lists.Map(s.beat.Commands, func(c api.BeatCommand) api.BeatCommand {
				c.Queues = s.queuesOf(&c)
				return c
			})
		}
	}
	return all
}

// Failing returns, by the name of a command, the supervisors under which it keeps crashing. The last beat of a silent
// one counts until it is no longer listed.
func (r *Registry) Failing() map[string][]string {
	r.mu.Lock()
	defer r.mu.Unlock()

	failing := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(r.byName)) {
		s := r.byName[name]
		if s.beat == nil || s.beat.Stopped || r.cfg.Clock.Mono()-s.heardAt >= keptFor {
			continue
		}
		for _, c := range s.beat.Commands {
			if c.Failing {
				failing[c.Name] = append(failing[c.Name], name)
			}
		}
	}
	return failing
}

// QueuesOnDemand returns the queues of the commands that may have no process until a job comes, with repeats. The
// processes of other commands show by their polls which queues they really take.
func (r *Registry) QueuesOnDemand() (queues []string) {
	r.mu.Lock()
	defer r.mu.Unlock()

	for _, s := range r.byName {
		if s.beat == nil || s.beat.Stopped || r.cfg.Clock.Mono()-s.heardAt >= silentFrom {
			continue
		}
		for _, c := range s.beat.Commands {
			if c.Processes == 0 {
				queues = append(queues, c.Queues...)
			}
		}
	}
	return queues
}

// Silence is that of a supervisor which has not said that it stops.
type Silence struct {
	Supervisor string
	For        time.Duration
	Jobs       int  // that its processes hold
	IsCertain  bool // this node has been in touch for long enough to hear of it
}

// Silent returns the silent supervisors, sorted by name. It leaves out one without jobs whose machine has started
// another since: its service manager has replaced it.
func (r *Registry) Silent() (all []Silence) {
	r.mu.Lock()
	defer r.mu.Unlock()

	now := r.cfg.Clock.Mono()
	newest := map[string]time.Duration{} // by machine
	for name, s := range r.byName {
		newest[path.Dir(name)] = max(newest[path.Dir(name)], s.knownAt)
	}

	isCertain := now-r.stableLeader.since >= 2*tellEvery && now-r.stableLeader.lookedAt < stalledFrom
	for name, s := range r.byName {
		silence := s.silence(now)
		isReplaced := newest[path.Dir(name)] > s.heardAt
		isAwaited := s.beat != nil && !s.beat.Stopped && !isReplaced && now-s.heardAt < missedFor
		if silence >= silentFrom && (s.jobs > 0 || isAwaited) {
			all = append(all, Silence{name, silence, s.jobs, isCertain})
		}
	}
	slices.SortFunc(all, func(a, b Silence) int { return strings.Compare(a.Supervisor, b.Supervisor) })
	return all
}
