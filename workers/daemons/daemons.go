package daemons

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"syscall"
	"time"

	"pogod/internal/lists"
	"pogod/internal/proctree"
	"pogod/internal/wake"
)

// Spec says how a daemon is started and stopped.
type Spec struct {
	Name        string
	Args        []string
	Dir         string
	Env         []string // overrides the node's environment
	StdinOpen   bool     // its input is a pipe without data, and not /dev/null
	StopSignal  syscall.Signal
	StopTimeout time.Duration // from StopSignal to SIGKILL
}

// Config configures Daemons.
type Config struct {
	Owner  proctree.Owner
	Specs  func() []Spec // of the configuration in effect
	Serves func() bool   // whether the node answers calls; only the first start waits for that
	Log    *slog.Logger
}

// Daemons runs the daemons of a node. It is safe for concurrent use.
type Daemons struct {
	cfg     Config
	open    chan struct{}   // closed when daemons may start
	life    context.Context //nolint:containedctx // ends at Drain
	end     context.CancelFunc
	grace   context.Context //nolint:containedctx // ends when the node waits no longer for a daemon to stop
	hurry   context.CancelFunc
	running sync.WaitGroup

	mu     sync.Mutex // guards byName; it comes before daemon.mu
	byName map[string]*daemon
}

// askEvery is how often the node is asked whether it serves, until it does.
const askEvery = 20 * time.Millisecond

// New returns the daemons. None runs until Start.
func New(cfg Config) *Daemons {
	all := &Daemons{cfg: cfg, open: make(chan struct{}), byName: map[string]*daemon{}}
	all.life, all.end = context.WithCancel(context.Background())
	all.grace, all.hurry = context.WithCancel(context.Background())
	return all
}

// Start returns at once. It kills what an earlier start of the node has left, and starts the daemons when the node
// serves. Call it once, before Drain.
func (all *Daemons) Start() {
	all.Reload()
	all.running.Go(func() { // ended by life
		killUntilGone(all.life, all.cfg.Owner.Kill, func(left []int) {
			all.cfg.Log.Error("no daemon starts, because processes of earlier ones cannot be killed", "pids", left)
		})

		ticks := time.Tick(askEvery)
		for !all.cfg.Serves() {
			if !wake.Wait(all.life, ticks) {
				return
			}
		}
		close(all.open)
	})
}

// Reload replaces each daemon, starts the new ones, and stops those that are no longer configured. It does not wait.
func (all *Daemons) Reload() {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.life.Err() != nil {
		return
	}

	specs := all.cfg.Specs() // under the lock, so that of two reloads the later one wins
	for name, d := range all.byName {
		if !slices.ContainsFunc(specs, func(s Spec) bool { return s.Name == name }) {
			d.want(nil)
		}
	}
	for _, s := range specs {
		d := all.byName[s.Name]
		if d == nil {
			d = newDaemon(s.Name, all.cfg.Owner, all.cfg.Log)
			all.byName[s.Name] = d
			all.running.Go(func() { all.keep(d) }) // ended by its removal, or by Drain
		}
		d.want(&s)
	}
}

// Drain tells all daemons to stop, and kills those that are left when ctx ends. await waits until they are gone.
func (all *Daemons) Drain(ctx context.Context) (await func()) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.end()
	for _, d := range all.byName {
		d.want(nil)
	}

	cancelHurry := context.AfterFunc(ctx, all.hurry)
	return func() {
		all.running.Wait()
		cancelHurry()
	}
}

// Status returns the daemons, sorted by name. One that was removed is listed until it has stopped.
func (all *Daemons) Status() []Status {
	all.mu.Lock()
	defer all.mu.Unlock()
	names := slices.Sorted(maps.Keys(all.byName))
	return lists.Map(names, func(name string) Status { return all.byName[name].status() })
}

// keep runs a daemon for as long as it is wanted.
func (all *Daemons) keep(d *daemon) {
	for {
		spec, wanted := all.next(d)
		if spec == nil {
			return
		}

		wake.Wait(wanted, all.open)
		for wanted.Err() == nil {
			pause := d.run(wanted, all.grace, spec)
			wake.Wait(wanted, time.After(pause))
		}
	}
}

// next is daemon.next, and forgets a daemon that is no longer wanted. Until then, a reload that brings its name back
// finds it, and so starts no second one.
func (all *Daemons) next(d *daemon) (*Spec, context.Context) {
	all.mu.Lock()
	defer all.mu.Unlock()
	spec, wanted := d.next()
	if spec == nil {
		delete(all.byName, d.name)
	}
	return spec, wanted
}
