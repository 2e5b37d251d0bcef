package processes

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/server/api"
	"pogod/workers"
)

// Times measures the attempts that pass through it, by worker.
type Times struct {
	workers.Attempts
	now func() time.Time

	mu    sync.Mutex // guards the rest
	begun map[uint64]time.Time
	by    map[string]*jobTimes
}

// jobTimes are the wait and run times of one worker.
type jobTimes struct{ wait, run histogram }

func (j *jobTimes) addWait(d *queue.Delivery) {
	if d.Attempts == 1 { // later ones wait for their back-off
		j.wait.add(time.Duration(d.ReservedAt-d.Job.Millis) * time.Millisecond)
	}
}

// bounds of the buckets of a histogram, in seconds.
var bounds = []float64{0.005, 0.025, 0.1, 0.5, 1, 5, 15, 60, 300, 1800, 7200}

// histogram counts durations. The last count is for durations above all bounds.
type histogram struct {
	counts [12]uint64 // one for each bound, and one more
	sum    float64
}

func (h *histogram) add(d time.Duration) {
	s := max(0, d.Seconds())
	i, _ := slices.BinarySearch(bounds, s)
	h.counts[i]++
	h.sum += s
}

// doc returns the cumulative histogram for the status.
func (h *histogram) doc() api.Times {
	t := api.Times{TotalSeconds: h.sum}
	for i, n := range h.counts {
		t.Count += n
		if i < len(bounds) {
			t.Buckets = append(t.Buckets, api.TimeBucket{Seconds: bounds[i], Count: t.Count})
		}
	}
	return t
}

// NewTimes returns a Times that passes the attempts on to a.
func NewTimes(a workers.Attempts) *Times {
	return &Times{Attempts: a, now: time.Now, begun: map[uint64]time.Time{}, by: map[string]*jobTimes{}}
}

// Begin implements workers.Attempts.
func (t *Times) Begin(d *queue.Delivery, settling func()) {
	if queue.IsBench(d.Queue) { // each run would take one of the maxTimed places for good
		t.Attempts.Begin(d, settling)
		return
	}

	t.mu.Lock()
	t.begun[d.Lease] = t.now()
	t.of(d.Worker).addWait(d)
	t.mu.Unlock()
	t.Attempts.Begin(d, settling)
}

// End implements workers.Attempts.
func (t *Times) End(
	ctx context.Context, d *queue.Delivery, cause command.Cause, reason string,
) (released bool, err error) {
	t.mu.Lock()
	if begun, ok := t.begun[d.Lease]; ok {
		t.of(d.Worker).run.add(t.now().Sub(begun))
		delete(t.begun, d.Lease)
	}
	t.mu.Unlock()
	return t.Attempts.End(ctx, d, cause, reason)
}

// AddRemote takes an attempt that a remote worker has settled through this node. All such workers count as one, because
// each new process has a new name.
func (t *Times) AddRemote(d *queue.Delivery, ran time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	all := t.of("remote/all")
	all.addWait(d)
	all.run.add(ran)
}

// maxTimed is how many workers get their own times. A limit is needed because each list of queues
// that a script reserves from counts as a worker.
const maxTimed = 200

// of returns the times of a worker. mu is held.
func (t *Times) of(worker string) *jobTimes {
	if t.by[worker] == nil && len(t.by) >= maxTimed {
		worker = "others"
	}
	if t.by[worker] == nil {
		t.by[worker] = &jobTimes{}
	}
	return t.by[worker]
}

// doc lists the times, sorted by worker.
func (t *Times) doc() (all []api.JobTimes) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(t.by)) {
		all = append(all, api.JobTimes{Worker: name, Wait: t.by[name].wait.doc(), Run: t.by[name].run.doc()})
	}
	return all
}
