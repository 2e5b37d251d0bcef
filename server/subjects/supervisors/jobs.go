package supervisors

import (
	"sync"
	"time"

	"pogod/internal/clock"
	"pogod/queue"
	"pogod/server/api"
)

// Hundreds of beats a second share one reading of the remote jobs. It serves for freshFor, and longer if there are so
// many jobs that the readings would take over 2% of the time.
const (
	freshFor      = 20 * time.Millisecond
	restPerWorked = 50
)

// heldJob is a job that a supervisor's process holds.
type heldJob struct {
	*queue.Delivery
	process uint64
}

// bySupervisor has the jobs of each, the oldest lease first. Nobody changes it.
type bySupervisor map[string][]heldJob

type heldJobs struct {
	state State
	clock clock.Clock

	mu    sync.Mutex // guards the rest, and is held during a reading
	last  bySupervisor
	until time.Duration
}

func (h *heldJobs) recent() bySupervisor {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.clock.Mono() >= h.until {
		h.read()
	}
	return h.last
}

func (h *heldJobs) now() bySupervisor {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.read()
	return h.last
}

func (h *heldJobs) read() {
	began := h.clock.Mono()
	all := h.state.Remote()

	h.last = bySupervisor{}
	for i := range all {
		worker, _ := queue.RemoteName(all[i].Worker)
		if name, process, ok := api.SupervisorOf(worker); ok {
			all[i].Shelved, all[i].Payload = all[i].PayloadSize(), nil // so that a finished job's memory is free
			h.last[name] = append(h.last[name], heldJob{&all[i], process})
		}
	}

	now := h.clock.Mono()
	h.until = now + min(max(freshFor, restPerWorked*(now-began)), lookEvery/2)
}
