package work

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"pogod/internal/cut"
	"pogod/internal/deployment"
	"pogod/internal/proctree"
	"pogod/server/api"
	"pogod/server/config"
	"pogod/server/work/feeder"
	"pogod/workers/scaling"
)

// WorkerNameEnv gives each process its name. In the supervisor's own environment, it replaces the host's name.
const WorkerNameEnv = "POGOD_WORKER_NAME"

const (
	// signalBefore is the time that a process has to end its job by itself, before the stop_timeout kills it.
	signalBefore = 10 * time.Second
	// echoWithin is how soon a signal may repeat the first. "timeout" sends one to the process, and one to its group.
	echoWithin = time.Second
	// lastWithin is how long the supervisor tries at its end to give jobs back, or waits for processes that it has killed.
	lastWithin = 10 * time.Second
)

// Config is what Run needs.
type Config struct {
	*config.Supervisor
	// Reload reads the settings again. Like the first ones, they have been through config.Supervisor.Complete.
	Reload func() (*config.Supervisor, error)
	// Access reads how the nodes are reached. It is called again while no node answers.
	Access func(*config.Supervisor) (Access, error)
	// Release returns the release of the application in which a command would start now.
	Release func(*config.Command) api.ReleaseName
	Signals <-chan os.Signal // the first begins the drain, and the second kills all processes
	Output  io.Writer        // gets what the processes print, in whole lines
	Log     io.Writer
}

// supervisor belongs to the goroutine of Run. Other goroutines send to its channels.
type supervisor struct {
	cfg       Config
	name      string
	startedAt time.Time
	machine   scaling.Machine
	output    *outlet
	log       *slog.Logger
	commands  []*command
	started   uint64 // processes
	ended     chan *process
	refusal   string // why the last reload has changed nothing; "": it has succeeded

	beats    beats
	releases releases

	beginSettling func() // the jobs that the trays of dead supervisors have left

	drains    bool
	drainedAt time.Time
	exitAt    time.Time // it ends then, whatever is left; zero: not known yet
}

// Run runs the commands until a signal comes, and their processes have ended. It fails only at its start.
func Run(cfg Config) error {
	nodes, err := newNodes(cfg.Access, cfg.Supervisor)
	if err != nil {
		return err
	}
	output, log := newOutlet(cfg.Output), newOutlet(cfg.Log)
	defer output.flush()
	defer log.flush()

	s := &supervisor{
		cfg: cfg, name: api.SupervisorName(hostName(), rand.Uint32(), cfg.FreeJobsAfter), startedAt: time.Now(),
		machine: scaling.ThisMachine(nil), output: output, log: slog.New(slog.NewTextHandler(log, nil)),
		ended: make(chan *process, api.MaxSupervisedProcesses), beats: newBeats(nodes), releases: newReleases(nodes),
	}
	for _, c := range cfg.Commands {
		s.commands = append(s.commands, newCommand(c, cfg.Supervisor, s.log))
	}

	// A wrong token must not start workers that would all crash.
	s.sendBeat()
	first := <-s.beats.answered
	if isOfToken(first.err) {
		return fmt.Errorf("%w; POGOD_TOKEN must be a token with the role app", first.err)
	}
	s.log.Info("the supervisor has started", "name", s.name)
	if !slices.ContainsFunc(cfg.Commands, func(c config.Command) bool { return c.Processes > 0 }) {
		s.log.Warn("while no process runs, none here pushes the jobs that are left in an outbox")
	}
	s.hear(first)

	ctx, stopSettling := context.WithCancel(context.Background())
	defer stopSettling()
	s.beginSettling = sync.OnceFunc(func() { go nodes.settleAbandoned(ctx, s.log) }) // ended by stopSettling
	defer s.closeTrays()

	questions, stopListening := listenForQuestions(s.log)
	defer stopListening()
	s.loop(questions)
	s.log.Info("the supervisor has stopped")
	return nil
}

// hostName returns the beginning of the supervisor's name. A colon or a slash would end it.
func hostName() string {
	name := os.Getenv(WorkerNameEnv)
	if name == "" {
		name, _ = os.Hostname() // without it, the random part still tells supervisors apart
	}

	return cut.First(strings.Map(func(r rune) rune {
		if r <= ' ' || r > '~' || r == '/' || r == ':' {
			return '-'
		}
		return r
	}, name), api.MaxSupervisorHost)
}

func (s *supervisor) loop(questions <-chan question) {
	var zombies []int // process 1 inherits all orphans
	reap := time.Tick(proctree.ReapEvery)
	timer := time.NewTimer(0)
	defer timer.Stop()

	for !s.isDone() {
		timer.Reset(time.Until(s.doWhatIsDue()))
		select {
		case <-timer.C:
		case signal := <-s.cfg.Signals:
			s.drain(signal)
		case p := <-s.ended:
			s.bury(p)
		case answer := <-s.beats.answered:
			s.hear(answer)
		case done := <-s.releases.done:
			s.releases.finish(done, s.log)
		case q := <-questions:
			if q.Reload {
				s.reload()
			}
			q.answer <- s.health()
		case <-reap:
			zombies = proctree.Reap(zombies)
		}
	}
}

// doWhatIsDue returns when something is due next.
func (s *supervisor) doWhatIsDue() time.Time {
	next := earlier(time.Now().Add(beatEvery), s.exitAt)
	if s.mayBeDeployed() {
		s.reload()
	}
	for _, c := range s.commands {
		if c.WorkAhead {
			s.beginSettling()
		}
		if len(c.places) == 0 && c.Most() > 0 && !s.drains && s.beats.isCutOff() && s.hasRoomFor(c) {
			c.addPlaces(1) // it may reach a node that this cannot
		}
		c.replaceOld()
		for _, at := range c.places {
			if at.isDue() {
				s.start(c, at)
			}
			if at.process == nil {
				next = earlier(next, at.startAt)
			}
		}
	}

	for _, p := range s.processes() {
		if p.stop != nil && !p.stop.isKilled {
			next = earlier(next, s.hurry(p))
		}
	}

	if s.beats.isDue() {
		s.sendBeat()
	}
	if !s.beats.isUnderWay {
		next = earlier(next, s.beats.nextAt)
	}
	return next
}

func (s *supervisor) start(c *command, at *place) {
	s.started++
	release := s.cfg.Release(&c.Command) // first, so that a deployment in between leaves it the older one
	if c.release != deployment.RealPath(c.Directory) {
		c.release = "" // the new release's file is refused, and the way back must count as a change too
	}
	name := api.ProcessName(s.name, s.started)
	attachTray := func(cmd *exec.Cmd) *feeder.Feeder { return s.attachTray(c, cmd, name) }
	p, err := startProcess(c.cmd(name), attachTray, s.output, s.ended)
	if err != nil {
		c.crashed(at, cut.First("it could not be started: "+err.Error(), 200), 0)
		c.log.Error("a process could not be started", "error", err, "pause", at.crashes.Pause())
		return
	}

	p.number, p.command, p.version = s.started, c, c.version
	at.process, p.release = p, release
	s.beats.soon()
}

// hurry signals or kills a process that is stopping, if its time is over. It returns when that will be.
func (s *supervisor) hurry(p *process) time.Time {
	now := time.Now()
	isDue := !p.stop.signalAt.IsZero() && !now.Before(p.stop.signalAt)
	if isDue || s.drains && s.beats.isCutOff() && p.isIdle() {
		p.signal(now.Add(s.cfg.StopTimeout))
		p.stop.signalAt = time.Time{}
	}

	if !p.stop.killAt.IsZero() && !now.Before(p.stop.killAt) {
		p.command.log.Warn("a process has not stopped in time, and is killed", "pid", p.pid())
		p.killFor(api.SupervisedJob{})
		return time.Time{}
	}
	return earlier(p.stop.signalAt, p.stop.killAt)
}

// bury deals with a process that has ended.
func (s *supervisor) bury(p *process) {
	p.command.ended(p)
	_ = p.pulseFile.Close() // nothing was written
	s.forgetRemoved()
	s.releases.remember(p)
	s.beats.afterExit()
	if s.isOver() {
		s.exitAt = time.Now().Add(lastWithin)
	}
}

// drain closes all places. A second signal kills their processes.
func (s *supervisor) drain(signal os.Signal) {
	within := s.cfg.StopTimeout
	if s.drains {
		if time.Since(s.drainedAt) < echoWithin {
			return
		}
		within = 0
	}
	s.log.Info("stopping: waiting for running jobs", "signal", signal, "within", within)

	s.drains, s.drainedAt = true, time.Now() // after the log, which may have waited for its reader
	for _, c := range s.commands {
		for _, at := range slices.Clone(c.places) {
			c.retire(at)
		}
	}

	end := time.Now().Add(within)
	for _, p := range s.processes() {
		p.stop.signalAt = end.Add(-min(signalBefore, within/2))
		p.stop.killAt = earlier(p.stop.killAt, end)
	}
	s.exitAt = earlier(s.exitAt, end.Add(lastWithin))
	if len(s.processes()) == 0 {
		s.exitAt = earlier(s.exitAt, time.Now().Add(lastWithin))
	}
	s.beats.nextAt = time.Time{}
}

// isOver reports whether no process is left, and none will be started.
func (s *supervisor) isOver() bool { return s.drains && len(s.processes()) == 0 }

func (s *supervisor) isDone() bool {
	if !s.exitAt.IsZero() && !time.Now().Before(s.exitAt) {
		s.log.Warn("not all jobs may have been given back; they wait for free_jobs_after, or for their leases")
		return true
	}
	return s.beats.hasSaidGoodbye
}

func (s *supervisor) processes() (all []*process) {
	for _, c := range s.commands {
		all = append(all, c.processes()...)
	}
	return all
}
