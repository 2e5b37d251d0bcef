package supervisors

import (
	"slices"
	"time"

	"pogod/server/api"
)

// silentFor is how long a member that does not answer keeps a process from its signal. It may stay so slow for long.
const silentFor = 3 * time.Second

// replies is what the other members have answered to news.
type replies struct {
	accepting []string // see Hear
	isPartial bool     // a member that is up has not answered
}

// BeginAccept notes that a worker's accept is under way on this node, until end is called. Call it before IsStopping.
// Then either the accept knows that its process is stopping, or the answer to a beat names the process.
func (r *Registry) BeginAccept(worker string) (end func()) {
	name, number, ok := api.SupervisorOf(worker)
	if !ok {
		return func() {}
	}

	by := &acceptor{name, number}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.accepts[by] = struct{}{}
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.accepts, by)
	}
}

// acceptor is the process of one accept.
type acceptor struct {
	supervisor string
	number     uint64
}

// accepting returns the names of the processes that are stopping, and have an accept under way here. mu is held.
func (r *Registry) accepting(s *supervisor) (names []string) {
	for by := range r.accepts {
		if by.supervisor == s.name && s.isStopping(by.number) {
			names = append(names, api.ProcessName(s.name, by.number))
		}
	}
	return names
}

// mayBeAccepting returns the processes that are stopping, and that may yet get a job which a read after it would lack.
func (r *Registry) mayBeAccepting(s *supervisor, others replies) (numbers []uint64) {
	jobs := r.jobs.recent()[s.name]

	r.mu.Lock()
	defer r.mu.Unlock()
	known, now := append(r.accepting(s), others.accepting...), r.cfg.Clock.Mono()
	for number, p := range s.processes {
		hasJob := func(j heldJob) bool { return j.process == number }
		isUnknown := others.isPartial && now-p.stoppingAt < silentFor && !slices.ContainsFunc(jobs, hasJob)
		if p.stopping && (isUnknown || slices.Contains(known, api.ProcessName(s.name, number))) {
			numbers = append(numbers, number)
		}
	}
	slices.Sort(numbers)
	return numbers
}
