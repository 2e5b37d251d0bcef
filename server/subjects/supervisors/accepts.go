package supervisors

import (
	"slices"

	"pogod/server/api"
)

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
// told and isPartial are from Config.Tell, which a single node answers with nothing.
func (r *Registry) mayBeAccepting(s *supervisor, told []string, isPartial bool) (numbers []uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	known := append(r.accepting(s), told...)
	for number, p := range s.processes {
		if p.stopping && (isPartial || slices.Contains(known, api.ProcessName(s.name, number))) {
			numbers = append(numbers, number)
		}
	}
	slices.Sort(numbers)
	return numbers
}
