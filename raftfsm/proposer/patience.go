package proposer

import "time"

// Many callers need longer than Config.Gather to read their answers and call again. So a batch may wait perCaller for
// each one that it expects. If even that was too short, they do not push in a loop, and the next impatientFor batches
// wait no longer than Config.Gather.
const (
	perCaller    = 100 * time.Microsecond
	impatientFor = 8
)

// forWorkers is the longest wait of a batch that only settles jobs. Each of its callers runs a job before it calls
// again, and no visitor waits for an ack. Any other call ends that wait.
const forWorkers = 10 * time.Millisecond

// patience limits how long a batch waits for more calls.
type patience struct {
	usual     time.Duration // Config.Gather
	impatient int           // batches that will wait no longer than that
}

// next returns how long the next batch may wait for so many calls, if a batch takes took.
func (p *patience) next(calls int, took time.Duration) time.Duration {
	longest := max(p.usual, time.Duration(calls)*perCaller)
	if p.impatient > 0 {
		p.impatient--
		longest = p.usual
	}
	return worthWaiting(took, longest)
}

// worthWaiting returns how long it pays to wait for more calls, if a batch takes took.
func worthWaiting(took, longest time.Duration) time.Duration {
	return min(max(2*took, leastGather), longest)
}

// missed notes that calls were still missing after a wait.
func (p *patience) missed(waited time.Duration) {
	if waited > p.usual {
		p.impatient = impatientFor
	}
}
