package workers

import (
	"math"
	"slices"
	"time"

	"pogod/queue"
)

// mostOfPattern is how many queues a pattern offers at a time. Those that are served make room for the others.
const mostOfPattern = 64

// patterns turns a worker's list into the names of real queues. It needs no lock.
type patterns struct {
	state  Reservations
	roster *roster
	// isSetAside is Config.IsSetAside.
	isSetAside func(queue string) bool
}

// expand replaces each pattern with up to most of its queues that may start a job now, the least recently served
// first. opensIn is when a limit next lets one of the others start a job without a command, or 0.
func (p patterns) expand(list []string, isRemote bool, most int) (queues []string, opensIn time.Duration) {
	if !slices.ContainsFunc(list, queue.IsPattern) {
		return list, 0
	}

	for place, entry := range list {
		prefix, isPattern := queue.CutPattern(entry)
		if !isPattern {
			queues = append(queues, entry)
			continue
		}

		before := len(queues)
		for name := range p.state.Waiting(prefix) {
			if len(queues)-before == most {
				break
			}
			switch {
			case queue.PlaceIn(list, name) != place || p.skips(name, isRemote):
			case p.isReady(name):
				queues = append(queues, name)
			default:
				opensIn = sooner(opensIn, opening(p.state, name))
			}
		}
	}
	return queues, opensIn
}

// skips reports whether a pattern leaves a queue alone. The processes of a worker that names one may be meant as a
// limit. A node cannot know all that remote workers name, so those do not count.
func (p patterns) skips(name string, isRemote bool) bool {
	return queue.IsBench(name) || p.isSetAside(name) || !isRemote && p.roster.names(name)
}

// covers reports whether one of the patterns in a list takes the jobs of a queue, when it has some.
func (p patterns) covers(list []string, name string, isRemote bool) bool {
	return queue.PlaceIn(list, name) >= 0 && !queue.HoldsRuns(name) && !p.skips(name, isRemote)
}

// anyReady reports whether a list has a job that may be reserved.
func (p patterns) anyReady(list []string, isRemote bool) bool {
	queues, _ := p.expand(list, isRemote, 1)
	return slices.ContainsFunc(queues, p.isReady)
}

// firstReady returns the first queue of a local list that has more jobs to reserve than are claimed. If there is none,
// it returns when a limit next lets a job go without a command, or 0. most is that of expand.
func (p patterns) firstReady(list []string, most int, claimed map[string]uint64) (name string, opensIn time.Duration) {
	queues, opensIn := p.expand(list, false, most)
	for _, name := range queues {
		switch ready := p.ready(name); {
		case ready > claimed[name]:
			return name, 0
		case ready == 0:
			opensIn = sooner(opensIn, opening(p.state, name))
		}
	}
	return "", opensIn
}

// backlog counts the jobs of a list that may be reserved.
func (p patterns) backlog(list []string, isRemote bool) (jobs uint64) {
	queues, _ := p.expand(list, isRemote, math.MaxInt)
	for _, name := range queues {
		jobs += p.ready(name)
	}
	return jobs
}

func (p patterns) isReady(name string) bool { return p.ready(name) > 0 }

func (p patterns) ready(name string) uint64 {
	if p.state.Paused(name) {
		return 0
	}
	return p.state.Ready(name)
}

// opening returns when the limits of a queue next let a job go without a command, which is at most an hour. It returns
// 0 for a queue without limits.
func opening(state Reservations, name string) time.Duration {
	gate := state.Gate(name)
	if gate == nil {
		return 0
	}
	return time.Duration(min(max(gate.Next()-state.Now(), 1), time.Hour.Milliseconds())) * time.Millisecond
}

// mostNames returns how many queues the credits for a list may name.
func mostNames(list []string) (names int) {
	for _, entry := range list {
		if names++; queue.IsPattern(entry) {
			names += mostOfPattern - 1
		}
	}
	return names
}

// Expand returns the first real queues of a remote worker's list, for an ack that accepts.
func (r *Remote) Expand(list []string) []string {
	queues, _ := r.runners.patterns.expand(list, true, mostOfPattern)
	return queues[:min(len(queues), max(len(list), mostOfPattern))]
}

// Backlog counts the jobs that could be offered to a remote worker with that list.
func (r *Remote) Backlog(list []string) uint64 { return r.runners.patterns.backlog(list, true) }
