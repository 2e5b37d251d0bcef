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

	mu       sync.Mutex // guards the rest; taken before that of Runners
	wantedAt signs
	polledAt signs // the patterns of remote workers, which skip fewer queues
	asked    map[*link.Conn]map[string]struct{}
	expected map[string]struct{} // the queues of the workers outside pogod, at the last Refresh
}

// signs has the last one of each queue or pattern, for at most queue.MaxQueues.
type signs map[string]sign

// sign is a reason to count a queue as wanted.
type sign struct {
	at         time.Duration // by Clock.Mono
	isPresumed bool          // a process is expected, and none has asked
}

// NewDemand returns the Demand of these runners.
func NewDemand(rs *Runners) *Demand {
	return &Demand{Runners: rs, wantedAt: signs{}, polledAt: signs{}, asked: map[*link.Conn]map[string]struct{}{}}
}

// Reserve is Runners.Reserve, and records the queues.
func (d *Demand) Reserve(c *link.Conn, queues []string, wait time.Duration, most int) error {
	d.record(c, queues)
	return d.Runners.Reserve(c, queues, wait, most)
}

// ReserveAhead is Runners.ReserveAhead, and records the queues.
func (d *Demand) ReserveAhead(c *link.Conn, queues []string, inCluster bool) error {
	d.record(c, queues)
	return d.Runners.ReserveAhead(c, queues, inCluster)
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
	d.expectLocked(queues...)
}

func (d *Demand) expectLocked(queues ...string) {
	for _, name := range queues {
		last, known := d.wantedAt[name]
		d.wantedAt.note(name, sign{at: d.cfg.Clock.Mono(), isPresumed: !known || last.isPresumed})
	}
}

func (d *Demand) wantLocked(queues ...string) {
	for _, name := range queues {
		d.wantedAt.note(name, sign{at: d.cfg.Clock.Mono()})
	}
}

func (all signs) note(name string, s sign) {
	if _, known := all[name]; known || len(all) < queue.MaxQueues {
		all[name] = s
	}
}

// Refresh records the processes outside pogod that work or wait, and forgets old signs. Call it about once a second.
func (d *Demand) Refresh() {
	var remote []string
	if d.Remote != nil {
		remote = d.Remote()
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	d.wantLocked(remote...)
	now := d.cfg.Clock.Mono()
	for _, name := range remote {
		if queue.IsPattern(name) {
			d.polledAt.note(name, sign{at: now})
		}
	}
	isOld := func(_ string, last sign) bool { return now-last.at >= rememberFor }
	maps.DeleteFunc(d.wantedAt, isOld)
	maps.DeleteFunc(d.polledAt, isOld)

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
			if connected[w.Name] {
				d.wantLocked(name)
			} else if _, known := before[name]; !known {
				d.expectLocked(name)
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
	for c, res := range rs.reservers {
		active[c] = res.request.waits || len(res.held) > 0 || rs.hasBatch(c)
	}
	for _, r := range rs.loops {
		connected[r.worker] = true
	}
	return active, connected
}

// Unwanted returns those of the queues from which this node takes no jobs.
func (d *Demand) Unwanted(queues []string) []string {
	return d.without(queues, func(sign) bool { return true })
}

// Unasked is Unwanted without patience: a process that is only expected does not count.
func (d *Demand) Unasked(queues []string) []string {
	return d.without(queues, func(last sign) bool { return !last.isPresumed })
}

// without leaves out the queues of the node's own processes, and those whose last sign counts.
func (d *Demand) without(queues []string, counts func(sign) bool) []string {
	own := map[string]bool{}
	for _, w := range d.roster.workers() {
		for _, name := range w.Queues {
			own[name] = own[name] || w.runsHere()
		}
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	var local []string // patterns
	for name, last := range d.wantedAt {
		if queue.IsPattern(name) && counts(last) {
			local = append(local, name)
		}
	}
	for name, runsHere := range own {
		if queue.IsPattern(name) && runsHere {
			local = append(local, name)
		}
	}
	remote := slices.Collect(maps.Keys(d.polledAt))

	return slices.DeleteFunc(slices.Clone(queues), func(name string) bool {
		last, wanted := d.wantedAt[name]
		return wanted && counts(last) || own[name] ||
			d.patterns.covers(local, name, false) || d.patterns.covers(remote, name, true)
	})
}
