package survey

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"slices"

	"pogod/queue"
	"pogod/server/api"
)

// mostReasons is how many reasons and failing commands a rollout lists.
const mostReasons = 100

// Rollout says what may still start a job of these queues in another release. No queues are all. It asks each member
// anew. Whatever is not known counts against the release.
func (r *RemoteWorkers) Rollout(ctx context.Context, release api.ReleaseName, queues []string) api.Rollout {
	ro := rollout{
		Rollout: api.Rollout{Release: release, Reasons: []string{}, Failing: []api.FailingCommand{}},
		queues:  queues, polled: map[string]bool{},
	}
	seen := ro.checkMembers(r.Members.askAll(ctx, inquiry{Polls: true}))

	ro.beats = r.Beats()
	ro.checkWorkers(seen, r.Deliveries())
	for _, name := range slices.Sorted(maps.Keys(ro.beats)) {
		ro.checkSupervisor(name)
	}

	if ro.Current == 0 && ro.Pending == 0 { // this may be the wrong cluster, or all workers may be paused
		ro.waitFor("no worker is known to run it")
	}
	return ro.Rollout
}

// rollout is an answer in the making.
type rollout struct {
	api.Rollout
	queues []string
	beats  map[string]*api.Beat
	polled map[string]bool // the workers whose polls are known, and their supervisors' processes
}

func (ro *rollout) waitFor(format string, args ...any) {
	if ro.Pending++; ro.Pending <= mostReasons {
		ro.Reasons = append(ro.Reasons, fmt.Sprintf(format, args...))
	}
}

// checkMembers returns the polls of those that are up. The workers of one that is down have turned to the others.
func (ro *rollout) checkMembers(replies []reply) (seen []lastPoll) {
	for _, r := range replies {
		m := &r.member
		if r.err != nil {
			ro.waitFor("node %s does not answer, and may have workers of its own", m.Title())
			continue
		}

		told := r.Polls
		seen = append(seen, told.Last...)
		if told.Incomplete {
			ro.waitFor("node %s has more workers than it can report", m.Title())
		} else if !told.IsCovered {
			ro.waitFor("node %s may not know all its workers until it has served them for 30 seconds", m.Title())
		}
	}
	return seen
}

// checkWorkers judges each worker by what it has told.
func (ro *rollout) checkWorkers(seen []lastPoll, deliveries []queue.Delivery) {
	byName := map[string][]lastPoll{}
	for _, p := range seen {
		byName[p.Worker] = append(byName[p.Worker], p)
	}

	deliveries = slices.DeleteFunc(deliveries, func(d queue.Delivery) bool { return queue.IsOutlived(d.Worker) })
	for _, w := range joinByName(polls{Last: seen}, deliveries, utc(0)).Workers {
		process, isListed, hasEnded := ro.processOf(w.Name)
		told := byName[w.Name]
		ro.polled[process] = ro.polled[process] || len(told) > 0

		other := slices.IndexFunc(told, func(p lastPoll) bool { return p.Release != string(ro.Release) })
		switch {
		case hasEnded, len(told) == 0 && isListed: // its supervisor knows better
		case len(told) == 0: // so its other queues are not known either
			ro.waitFor("%s runs a job, and no node remembers its release", w.Name)
		case !ro.concerns(w.Queues):
		case other < 0:
			ro.Current++
		case told[other].Release == "":
			ro.waitFor("%s tells no release", w.Name)
		case len(w.Jobs) > 0:
			ro.waitFor("%s runs %s, and is in a job", w.Name, told[other].Release)
		default:
			ro.waitFor("%s runs %s", w.Name, told[other].Release)
		}
	}
}

// processOf returns the name of a worker's process, and what the last beat says of it. Numbers rise, so a process that
// is missing before a listed one has ended. Any other may be newer than the beat.
func (ro *rollout) processOf(worker string) (name string, isListed, hasEnded bool) {
	supervisor, number, _ := api.SupervisorOf(worker)
	beat := ro.beats[supervisor]
	if beat == nil {
		return "", false, false
	}

	hasEnded = beat.Stopped
	for _, c := range beat.Commands {
		for _, p := range c.Running {
			isListed, hasEnded = isListed || p.Number == number, hasEnded || p.Number > number
		}
	}
	return api.ProcessName(supervisor, number), isListed, hasEnded && !isListed
}

func (ro *rollout) checkSupervisor(name string) {
	beat := ro.beats[name]
	if beat == nil {
		ro.waitFor("%s has sent no beat", name)
		return
	}

	refused := beat.Refused
	for _, c := range beat.Commands {
		if beat.Stopped || !ro.concerns(c.Queues) {
			continue
		}
		if refused != "" {
			refused = fmt.Sprintf("%s refuses its file: %s", name, refused)
			ro.waitFor("%s", refused)
			ro.Refused, refused = cmp.Or(ro.Refused, refused), ""
		}
		ro.checkCommand(name, &c)
	}
}

// checkCommand judges the processes that have not polled, and those that are still to start.
func (ro *rollout) checkCommand(supervisor string, c *api.BeatCommand) {
	switch {
	case c.Failing:
		failing := api.FailingCommand{
			Supervisor: supervisor, Name: c.Name, Running: len(c.Running), Crashes: c.Crashes, LastExit: c.LastExit,
		}
		ro.waitFor("%s", failing)
		if len(ro.Failing) < mostReasons {
			ro.Failing = append(ro.Failing, failing)
		}
	case len(c.Running) < c.Processes:
		ro.waitFor("worker %s of %s has not started all its processes", c.Name, supervisor)
	case len(c.Running) == 0 && c.Release == ro.Release:
		ro.Current++
	case len(c.Running) == 0 && c.MaxProcesses > 0:
		ro.waitFor("worker %s of %s would start in %q", c.Name, supervisor, c.Release)
	}

	for _, p := range c.Running {
		switch name := api.ProcessName(supervisor, p.Number); {
		case ro.polled[name], p.IsBystander && len(c.Queues) == 0:
		case p.Release == ro.Release:
			ro.Current++
		case p.Release == "":
			ro.waitFor("%s has not asked for a job yet", name)
		default:
			ro.waitFor("%s was started in %s", name, p.Release)
		}
	}
}

// concerns reports whether a worker of these queues may take a job that matters. The list may be unknown, or cut.
func (ro *rollout) concerns(taken []string) bool {
	if len(ro.queues) == 0 || len(taken) == 0 || len(taken) >= mostQueues {
		return true
	}
	return slices.ContainsFunc(taken, func(a string) bool {
		return slices.ContainsFunc(ro.queues, func(b string) bool { return matches(a, b) || matches(b, a) })
	})
}

func matches(pattern, name string) bool {
	is, _ := path.Match(pattern, name) // a name that is no pattern matches only itself
	return is || pattern == name
}
