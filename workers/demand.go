package workers

import (
	"maps"
	"slices"
	"sync"
	"time"

	"pogod/internal/link"
	"pogod/queue"
)

// rememberFor is how long a queue stays wanted after the last sign of a process outside pogod. Such a process sleeps
// between its calls, is restarted, or is started by cron every minute.
const rememberFor = 2 * time.Minute

// maxAsked is how many queues are remembered for one connection.
const maxAsked = 1024

// Demand knows from which queues this node takes jobs, also while all its processes are busy or starting. Calls of
// pogo_queue_reserve must go through its Reserve.
type Demand struct {
	*Runners
	// Remote returns the queues that remote workers want. It may be nil; set it before the first Refresh.
	Remote func() []string

	mu       sync.Mutex               // guards the rest; taken before that of Runners
	wantedAt map[string]time.Duration // by queue: the last sign, by Clock.Mono; at most queue.MaxQueues
	asked    map[*link.Conn]map[string]struct{}
	expected map[string]struct{} // the queues of the workers outside pogod, at the last Refresh
}

// NewDemand returns the Demand of these runners.
func NewDemand(rs *Runners) *Demand {
	return &Demand{Runners: rs, wantedAt: map[string]time.Duration{}, asked: map[*link.Conn]map[string]struct{}{}}
}

// Reserve is Runners.Reserve, and records the queues.
func (d *Demand) Reserve(c *link.Conn, queues []string, wait time.Duration, most int) error {
	d.record(c, queues)
	return d.Runners.Reserve(c, queues, wait, most)
}

func (d *Demand) record(c *link.Conn, queues []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.asked[c] == nil {
		d.asked[c] = map[string]struct{}{}
	}
	for _, name := range queues {
		d.wantLocked(name)
		if len(d.asked[c]) < maxAsked {
			d.asked[c][name] = struct{}{}
		}
	}
}

// Expect counts these queues as wanted for a while, as if a process had just asked for them.
func (d *Demand) Expect(queues []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.wantLocked(queues...)
}

func (d *Demand) wantLocked(queues ...string) {
	now := d.cfg.Clock.Mono()
	for _, name := range queues {
		if _, known := d.wantedAt[name]; known || len(d.wantedAt) < queue.MaxQueues {
			d.wantedAt[name] = now
		}
	}
}

// Refresh records the processes outside pogod that work or wait, and forgets old signs. Call it about once a second.
func (d *Demand) Refresh() {
	if d.Remote != nil {
		d.Expect(d.Remote())
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	now := d.cfg.Clock.Mono()
	maps.DeleteFunc(d.wantedAt, func(_ string, at time.Duration) bool { return now-at >= rememberFor })

	// A script that is busy with a job of one queue comes back to the others that it has asked for.
	active, connected := d.connections()
	for c, queues := range d.asked {
		if busy, open := active[c]; !open {
			delete(d.asked, c)
		} else if busy {
			d.wantLocked(slices.Collect(maps.Keys(queues))...)
		}
	}

	// The processes of a worker that is new in the configuration get time to connect.
	before := d.expected
	d.expected = map[string]struct{}{}
	for _, w := range d.roster.workers() {
		if w.runsHere() {
			continue
		}
		for _, name := range w.Queues {
			if _, known := before[name]; !known || connected[w.Name] {
				d.wantLocked(name)
			}
			d.expected[name] = struct{}{}
		}
	}
}

// connections says of each reserver whether it waits or holds a job, and of each worker whether it has a runner.
func (rs *Runners) connections() (active map[*link.Conn]bool, connected map[string]bool) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	active, connected = map[*link.Conn]bool{}, map[string]bool{}
	for c, res := range rs.reservers.byConn {
		active[c] = res.waiting != nil || len(res.held) > 0
	}
	for _, r := range rs.loops.byConn {
		connected[r.worker] = true
	}
	return active, connected
}

// Unwanted returns those of the queues from which this node takes no jobs.
func (d *Demand) Unwanted(queues []string) []string {
	own := map[string]bool{}
	for _, w := range d.roster.workers() {
		for _, name := range w.Queues {
			own[name] = own[name] || w.runsHere()
		}
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(queues), func(name string) bool {
		_, wanted := d.wantedAt[name]
		return wanted || own[name]
	})
}
