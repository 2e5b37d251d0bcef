package work

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"pogod/internal/deployment"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/workers/scaling"
)

// firstWithin is how long a changed command waits for the process that it replaces first, before it picks another.
const firstWithin = time.Minute

// mayBeDeployed reports whether the file is to be read now. A deployment switches a link, or else it ends the
// processes. Nothing tells a command that has none.
func (s *supervisor) mayBeDeployed() bool {
	looks := !s.drains && s.beats.isDue()
	return slices.ContainsFunc(s.commands, func(c *command) bool {
		return c.hasStartDue() ||
			looks && c.Most() > 0 && (len(c.places) == 0 || s.refusal != "" || c.release != deployment.RealPath(c.Directory))
	})
}

// reload brings the commands in line with the file. If that is refused, nothing changes but s.refusal.
func (s *supervisor) reload() {
	next, err := s.cfg.Reload()
	if err == nil {
		err = s.checkChange(next)
	}
	if err != nil {
		if err.Error() != s.refusal {
			s.log.Error("the file is refused, and the former commands go on", "error", err)
		}
		s.refusal = err.Error()
		return
	}

	s.cfg.Supervisor, s.refusal = next, ""
	now := time.Since(s.startedAt)
	for _, wanted := range next.Commands {
		i := slices.IndexFunc(s.commands, func(c *command) bool { return c.Name == wanted.Name })
		isNew := i < 0
		if isNew {
			i = len(s.commands)
			s.commands = append(s.commands, newCommand(wanted, next, s.log))
			s.log.Info("a worker is added", "worker", wanted.Name)
		}

		c := s.commands[i]
		before := c.version
		c.change(wanted, next, now)
		if (isNew || c.version != before) && len(c.places) == 0 && s.hasRoomFor(c) { // only a process shows that it works
			c.addPlaces(1)
			c.rule.Need(1, now)
		}
	}
	for _, c := range s.commands {
		if !next.Has(c.Name) {
			removed := c.Command
			removed.Processes, removed.MaxProcesses = 0, 0
			c.change(removed, next, now)
		}
	}
	s.forgetRemoved()
}

func (s *supervisor) checkChange(next *config.Supervisor) error {
	commands, processes := len(next.Commands), len(s.processes())+next.Most()
	for _, c := range s.commands {
		if !next.Has(c.Name) && len(c.processes()) > 0 {
			commands++
		}
	}

	switch {
	case s.drains:
		return errors.New("the supervisor is stopping")
	case next.FreeJobsAfter != s.cfg.FreeJobsAfter: // it is in the name of each process
		return errors.New("a change of free_jobs_after needs a restart")
	case commands > api.MaxSupervisedCommands || processes > api.MaxSupervisedProcesses:
		return fmt.Errorf("with those that have to end first, there would be over %d commands or %d processes",
			api.MaxSupervisedCommands, api.MaxSupervisedProcesses)
	}
	return nil
}

// forgetRemoved keeps a removed command while it has a process, because the nodes must hear that this is stopping.
func (s *supervisor) forgetRemoved() {
	s.commands = slices.DeleteFunc(s.commands, func(c *command) bool { return c.Most() == 0 && len(c.leaving) == 0 })
}

// change gives a command new settings. now is on the rule's clock.
func (c *command) change(next config.Command, s *config.Supervisor, now time.Duration) {
	release := deployment.RealPath(next.Directory)
	if c.Line != next.Line || c.release != release || !maps.Equal(c.Env, next.Env) || c.WorkAhead != next.WorkAhead {
		c.log.Info("the command or its release has changed, and its processes are replaced")
		c.release = release
		c.version++
		c.isProven, c.isWatched = false, c.isWatched && c.Line == next.Line
		for _, at := range c.places {
			at.crashes.End()
			at.startAt = time.Time{}
		}
	}

	isResized := c.Processes != next.Processes || c.Most() != next.Most() || c.idleTimeout != s.IdleTimeout ||
		c.Budget != next.Budget
	c.Command, c.idleTimeout = next, s.IdleTimeout
	if !isResized {
		return
	}

	c.log.Info("the limits have changed", "processes", c.Processes, "max_processes", c.Most())
	c.addPlaces(c.Processes - len(c.places))
	for _, at := range c.leastBusy()[:max(len(c.places)-c.Most(), 0)] {
		c.retire(at)
	}
	c.rule = scaling.NewRule(c.Processes, c.Most(), len(c.places), c.idleTimeout, now)
	c.held, c.wantMore = "", false
}

// leastBusy returns all places, the spare ones first.
func (c *command) leastBusy() []*place {
	_, spare := c.look(0)
	return append(spare, slices.DeleteFunc(slices.Clone(c.places), func(at *place) bool {
		return slices.Contains(spare, at)
	})...)
}

// replaceOld stops the processes of earlier versions, each after its job. It begins with one, and spares the others
// until a new process has lived for steadyAfter. So a broken command leaves most of them at work.
func (c *command) replaceOld() {
	isOld := func(at *place) bool {
		return at.process != nil && at.process.version != c.version && at.process.stop == nil
	}
	if !slices.ContainsFunc(c.places, isOld) {
		return
	}

	c.isProven = c.isProven || slices.ContainsFunc(c.places, func(at *place) bool {
		return at.process != nil && at.process.version == c.version && c.age(at.process) >= steadyAfter
	})
	old := slices.DeleteFunc(c.leastBusy(), func(at *place) bool { return !isOld(at) })
	switch {
	case c.isProven:
		for _, at := range old {
			at.process.beginStop()
		}
	case !slices.ContainsFunc(c.places, func(at *place) bool { return !isOld(at) && !c.isSlowToLeave(at.process) }):
		old[0].process.beginStop()
	}
}

func (c *command) isSlowToLeave(p *process) bool {
	return p != nil && p.version != c.version && !p.stop.knownAt.IsZero() && time.Since(p.stop.knownAt) >= firstWithin
}
