package work

import (
	"log/slog"
	"slices"
	"time"

	"pogod/internal/deployment"
	"pogod/internal/lists"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/workers/crashes"
	"pogod/workers/hosts"
	"pogod/workers/scaling"
)

const (
	// steadyAfter is shorter than a daemon's, because jobs end their workers too.
	steadyAfter = 10 * time.Second
	// startsEvery is the least time between two starts in one place, unless its process has crashed.
	startsEvery = time.Second
	// bootsWithin is how long a process that has not had a job counts as starting.
	bootsWithin = 10 * time.Second
	// exitOfMemory is the exit code with which Laravel's worker ends between two jobs, when it has passed --memory.
	exitOfMemory = 12
)

// command is one [[worker]].
type command struct {
	config.Command
	log         *slog.Logger
	rule        *scaling.Rule
	idleTimeout time.Duration

	release   string // where its directory leads; "": its processes may be in several
	version   uint64 // rises with each change of what a process is started with
	isProven  bool   // a process of this version has lived for steadyAfter
	isWatched bool   // see pulseWatched

	places  []*place
	leaving []*process // they have no place any more, and have not ended yet

	held     hosts.Hold
	wantMore bool // jobs wait, and it may grow
	crashes  uint64
	lastExit string
}

// place is for one process at a time.
type place struct {
	process *process  // nil: the next one starts at startAt
	startAt time.Time // zero: at once
	crashes crashes.Row
}

func (at *place) isDue() bool { return at.process == nil && !time.Now().Before(at.startAt) }

func (c *command) hasStartDue() bool { return slices.ContainsFunc(c.places, (*place).isDue) }

func newCommand(c config.Command, s *config.Supervisor, log *slog.Logger) *command {
	made := &command{
		Command: c, idleTimeout: s.IdleTimeout, log: log.With("worker", c.Name), release: deployment.RealPath(c.Directory),
		rule: scaling.NewRule(c.Processes, c.Most(), c.Processes, s.IdleTimeout, 0),
	}
	made.addPlaces(c.Processes)
	return made
}

func (c *command) addPlaces(n int) {
	for range n {
		c.places = append(c.places, &place{crashes: crashes.Row{SteadyAfter: steadyAfter}})
	}
}

// processes returns those that have not ended, the oldest first.
func (c *command) processes() []*process {
	all := slices.Clone(c.leaving)
	for _, at := range c.places {
		if at.process != nil {
			all = append(all, at.process)
		}
	}
	slices.SortFunc(all, func(a, b *process) int { return int(a.number) - int(b.number) })
	return all
}

// ended takes a process out of the command. Its place gets the next one, after a pause if it has crashed.
func (c *command) ended(p *process) {
	c.leaving = slices.DeleteFunc(c.leaving, func(other *process) bool { return other == p })
	at := &place{} // of one that has none
	if i := slices.IndexFunc(c.places, func(at *place) bool { return at.process == p }); i >= 0 {
		at = c.places[i]
	}
	at.process = nil

	switch log := c.log.With("pid", p.pid()); {
	case p.wasEnded():
		at.crashes.End()
	case p.exit.code == 0 || p.exit.code == exitOfMemory || p.hasTimedOut():
		at.crashes.End()
		at.startAt = p.startedAt.Add(startsEvery)
		log.Info("a process has exited", "by", p.exit.how)
	default:
		c.crashed(at, p.exit.how, c.age(p))
		log.Error("a process has crashed", "by", p.exit.how, "peak_mib", p.exit.peak>>20, "pause", at.crashes.Pause())
	}
}

// age is 0 for a process that has not reached its loop, as the earlier ones did. A boot may fail only after a time-out.
func (c *command) age(p *process) time.Duration {
	if c.isWatched && p.pulse() == 0 {
		return 0
	}
	return time.Since(p.startedAt)
}

func (c *command) crashed(at *place, how string, lived time.Duration) {
	at.crashes.Add(lived)
	at.startAt = time.Now().Add(at.crashes.Pause())
	c.crashes++
	c.lastExit = how
}

func (c *command) isFailing() bool {
	return slices.ContainsFunc(c.places, func(at *place) bool {
		if at.process == nil {
			return at.crashes.IsFailing(0)
		}
		return at.crashes.IsFailing(c.age(at.process))
	})
}

// follow grows or shrinks the command. now is on the rule's clock.
func (c *command) follow(m scaling.Member, v scaling.Verdict, now time.Duration, machine scaling.Machine) {
	_, spare := c.look(0)
	if v.Yields {
		spare = c.leastBusy()[:max(len(spare), 1)]
	}
	for _, at := range spare[:min(max(-v.Change, 0), len(spare))] {
		c.retire(at)
	}
	if v.Yields {
		c.log.Info("a process is retired to make room in its budget", "to", len(c.places))
	} else if v.Change < 0 && len(spare) > 0 {
		c.log.Info("idle processes are retired", "to", len(c.places))
	}

	wasHeld := c.held
	c.held = ""
	c.wantMore = m.Backlog > 0 && (m.Working > 0 || m.Size() == 0) && m.Size() < c.Most()
	switch {
	case c.wantMore && m.Failing:
		c.held = hosts.HeldByFailures
	case v.Held:
		c.held = hosts.HeldByBudget
	case v.Change > 0:
		c.grow(v.Change, m.Starting, now, machine)
	}

	if c.held == hosts.HeldByMemory && wasHeld != c.held {
		c.log.Warn("jobs wait, but no process is added: memory is short")
	}
}

// look also returns the places that may be closed: the empty ones first, then the idle ones, the newest first.
//
// An idle process beside a backlog does not ask for work.
func (c *command) look(backlog int) (look scaling.Look, spare []*place) {
	look = scaling.Look{Backlog: backlog, Leaving: len(c.leaving)}
	var idle []*place
	for _, at := range slices.Backward(c.places) {
		switch p := at.process; {
		case p == nil:
			look.Starting++
			spare = append(spare, at)
		case !p.isIdle():
			look.Working++
		case !p.hasWorked && time.Since(p.startedAt) < bootsWithin:
			look.Starting++
			idle = append(idle, at)
		default:
			look.Free++
			idle = append(idle, at)
		}
	}

	if backlog > 0 {
		look.Between = look.Free
	}
	return look, append(spare, idle...)
}

// grow adds up to n places: as many as there is memory for.
func (c *command) grow(n, starting int, now time.Duration, machine scaling.Machine) {
	room := machine.Room(lists.Map(c.processes(), (*process).pid)) - starting
	if room <= 0 {
		c.held = hosts.HeldByMemory
		return
	}

	c.addPlaces(min(n, room))
	c.rule.Need(len(c.places), now)
	c.log.Info("processes are added", "to", len(c.places))
}

// retire closes a place. Its process finishes any job that it has.
func (c *command) retire(at *place) {
	c.places = slices.DeleteFunc(c.places, func(other *place) bool { return other == at })
	if at.process != nil {
		at.process.beginStop()
		c.leaving = append(c.leaving, at.process)
	}
}

func (c *command) describe() api.BeatCommand {
	return api.BeatCommand{
		CommandStatus: api.CommandStatus{
			Name: c.Name, Queues: lists.OrEmpty(c.Queues), Processes: c.Processes, MaxProcesses: c.Most(),
			Held: string(c.held), Failing: c.isFailing(), Crashes: c.crashes, LastExit: c.lastExit,
		},
		Running: lists.Map(c.processes(), func(p *process) api.BeatProcess {
			return api.BeatProcess{
				Number: p.number, PID: p.pid(), StartedAt: p.startedAt.UTC().Truncate(time.Millisecond),
				Stopping: p.stop != nil,
			}
		}),
	}
}
