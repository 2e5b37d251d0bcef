package workers

import (
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"pogod/queue"
	"pogod/workers/hosts"
)

// Worker is one worker of the configuration: a script and its runners, or runners that run outside
// pogod.
type Worker struct {
	Name   string
	Queues []string // served in this order
	Script string   // for messages; "" if the runners run outside pogod
	// MaxJobs is how many jobs a script is given before it is told to end; 0: no bound.
	MaxJobs int
	// WorkAhead takes the disk out of the loop of its runners: see package ahead.
	WorkAhead bool
	// Endless says that its jobs are not meant to end.
	Endless bool
	// Program is started for each job, in place of runners; nil: it has runners.
	Program *Program
}

// runsHere reports whether the node itself starts the worker's processes.
func (w *Worker) runsHere() bool { return w.Script != "" || w.Program != nil }

// roster says which workers the node has, and whether they still get jobs. It may be read without a lock.
// It is changed under Runners.mu, so not during a decision.
type roster struct {
	current  atomic.Pointer[settings]
	draining atomic.Bool
	sparing  atomic.Bool // runs and remote workers go on in spite of that; see Runners.Withhold

	// What current is made of. Runners.mu guards them.
	configured []Worker
	followed   map[string]followed // by worker
}

// settings change together.
type settings struct {
	workers   []Worker // with the queues that they follow
	byName    map[string]*Worker
	named     map[string]bool // their queues, without the patterns
	killGrace time.Duration
}

func (r *roster) set(workers []Worker, killGrace time.Duration) {
	r.configured = workers
	r.publish(killGrace)
	maps.DeleteFunc(r.followed, func(worker string, _ followed) bool { return r.find(worker) == nil })
}

func (r *roster) publish(killGrace time.Duration) {
	workers := slices.Clone(r.configured)
	byName, named := map[string]*Worker{}, map[string]bool{}
	for i := range workers {
		w := &workers[i]
		w.Queues = withForwards(w.Queues, r.forwardsOf(w.Name))
		byName[w.Name] = w
		for _, name := range w.Queues {
			named[name] = !queue.IsPattern(name)
		}
	}
	r.current.Store(&settings{workers, byName, named, killGrace})
}

func (r *roster) workers() []Worker { return r.current.Load().workers }

// names reports whether a worker has that queue by its name.
func (r *roster) names(queue string) bool { return r.current.Load().named[queue] }

// killGrace returns how long a process may be stuck before it is killed.
func (r *roster) killGrace() time.Duration { return max(r.current.Load().killGrace, hosts.MinGrace) }

func (r *roster) isDraining() bool { return r.draining.Load() }

// drainsAll reports whether no worker at all gets jobs.
func (r *roster) drainsAll() bool { return r.isDraining() && !r.sparing.Load() }

// drains reports whether that worker gets no more jobs.
func (r *roster) drains(worker string) bool {
	return r.isDraining() && (!r.sparing.Load() || !queue.HoldsRuns(worker) && !queue.IsOffer(worker))
}

// find returns the worker of that name, or nil.
func (r *roster) find(name string) *Worker { return r.current.Load().byName[name] }

func (r *roster) worksAhead(name string) bool {
	w := r.find(name)
	return w != nil && w.WorkAhead
}

// script returns what messages call the script of a worker.
func (r *roster) script(name string) string {
	w := r.find(name)
	if w == nil || w.Script == "" {
		return "worker " + name
	}
	return w.Script
}
