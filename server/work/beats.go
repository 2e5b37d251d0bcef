package work

import (
	"cmp"
	"slices"
	"time"

	"pogod/internal/cut"
	"pogod/internal/lists"
	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/workers/scaling"
)

const (
	beatEvery = time.Second
	// hurryEvery takes its place while a command may grow, or a process stops or has just ended.
	hurryEvery = 2 * scaling.LookEvery

	// cutOffFrom is a time without an answer that counts as an outage.
	cutOffFrom = answerWithin
	// calmFor is how long after an outage no process is ended for a job's time. Its ack may be on its way.
	calmFor = 5 * time.Second
	// lostWithin is how long a process has between SIGTERM and SIGKILL, if its job was taken from it.
	lostWithin = 3 * time.Second

	// acceptsWithin is how long a process that may be accepting a job gets no signal. A node's disk may hang.
	acceptsWithin = 10 * time.Second
	// acceptsBeforeKill takes its place if the process has a job that must end, which may be 5 s before its lease does.
	acceptsBeforeKill = 2 * time.Second

	mostRefusal = 500 // bytes in a beat
)

// beats is the state of the supervisor's talk with the nodes. One beat at a time is under way.
type beats struct {
	nodes    *nodes
	answered chan answer

	number     uint64
	isUnderWay bool
	nextAt     time.Time
	hurryUntil time.Time

	answeredAt time.Time // of the last beat that a node has taken, or else of the start
	calmFrom   time.Time
	failures   int  // in a row
	isTold     bool // the log says that none answers

	hasSaidGoodbye bool // or cannot
}

// answer is the result of a beat.
type answer struct {
	api.BeatAnswer
	err    error
	beat   *api.Beat
	sentAt time.Time
}

func newBeats(n *nodes) beats {
	return beats{nodes: n, answered: make(chan answer, 1), answeredAt: time.Now()}
}

func (b *beats) isDue() bool { return !b.isUnderWay && !time.Now().Before(b.nextAt) }

func (b *beats) soon() {
	if soon := time.Now().Add(hurryEvery); soon.Before(b.nextAt) {
		b.nextAt = soon
	}
}

// afterExit keeps the beats quick for a while, because a node's answer may not have the job that it has just handed out.
func (b *beats) afterExit() {
	b.nextAt, b.hurryUntil = time.Time{}, time.Now().Add(beatEvery)
}

// isCutOff is false until each node has failed, because the workers take jobs from any that answers.
func (b *beats) isCutOff() bool {
	return b.failures >= b.nodes.count() && time.Since(b.answeredAt) >= cutOffFrom
}

func (s *supervisor) sendBeat() {
	b := &s.beats
	b.number++
	b.isUnderWay = true
	beat := &api.Beat{
		Supervisor: s.name, Number: b.number, Commands: lists.Map(s.commands, s.describe),
		Consistent: s.isOver() || slices.ContainsFunc(s.processes(), s.needsProof), Stopped: s.isOver(),
	}
	if !s.drains { // or else it needs no file any more
		beat.Refused = cut.First(terminal.Line(s.refusal), mostRefusal)
	}

	failures, cfg := b.failures, s.cfg.Supervisor
	go func() { // ended by the time-out of the call
		if failures > 0 {
			b.nodes.chooseWay(cfg, failures)
		}
		a := answer{beat: beat, sentAt: time.Now()}
		a.BeatAnswer, a.err = b.nodes.beat(beat)
		b.answered <- a
	}()
}

// describe adds what the nodes need to judge a deployment by processes that ask them nothing.
func (s *supervisor) describe(c *command) api.BeatCommand {
	said := c.describe()
	if len(said.Running) == 0 {
		said.Release = s.cfg.Release(&c.Command)
	}
	for i, p := range c.processes() {
		if time.Since(p.startedAt) >= bootsWithin {
			said.Running[i].IsBystander = !p.hasWorked && p.pulse() == 0
			if !said.Running[i].IsBystander { // or else it may hang in its boot
				said.Running[i].Release = p.release
			}
		}
	}
	return said
}

// needsProof reports whether the process would be ended now, if a consistent answer says what the last one has said.
func (s *supervisor) needsProof(p *process) bool {
	if p.stop == nil || p.stop.isKilled || p.stop.knownAt.IsZero() {
		return false
	}
	_, mustEnd := s.jobToEnd(p)
	return mustEnd || (p.isIdle() || p.stop.hasLost && len(p.jobs) == 0) && !p.wasEnded()
}

func (s *supervisor) jobToEnd(p *process) (api.SupervisedJob, bool) {
	for _, job := range p.jobs {
		if job.End == api.EndCancelled || job.End == api.EndOverdue && s.isCalm() {
			return job, true
		}
	}
	return api.SupervisedJob{}, false
}

func (s *supervisor) isCalm() bool { return !time.Now().Before(s.beats.calmFrom) }

// hear acts on the result of a beat, and sets the time of the next.
func (s *supervisor) hear(a answer) {
	b := &s.beats
	b.isUnderWay = false
	if a.err != nil {
		s.hearNothing(a)
		return
	}

	now := time.Now()
	if now.Sub(b.answeredAt) >= cutOffFrom {
		b.calmFrom = now.Add(calmFor)
	}
	if b.isTold {
		s.log.Info("a node answers the supervisor")
	}
	b.answeredAt, b.failures, b.isTold = now, 0, false

	s.releases.giveBack(s.assign(s.leaveToTrays(a)))
	for _, p := range s.processes() {
		s.judge(p, a)
	}
	for _, c := range s.commands {
		c.replaceHung(s.cfg.HangTimeout, a.Backlogs[c.Name] > 0 && s.isCalm())
	}
	if !s.drains {
		s.scale(a.Backlogs, now.Sub(s.startedAt))
	}

	b.hasSaidGoodbye = a.beat.Stopped && len(a.Jobs) == 0
	b.nextAt = now.Add(s.pause())
}

// assign gives each process its jobs, and returns those whose process has ended.
func (s *supervisor) assign(jobs []api.SupervisedJob) (orphans []api.SupervisedJob) {
	byProcess := map[uint64][]api.SupervisedJob{}
	for _, job := range jobs {
		byProcess[job.Process] = append(byProcess[job.Process], job)
	}

	for _, p := range s.processes() {
		own := byProcess[p.number]
		if len(own) > 0 && (len(p.jobs) == 0 || p.jobs[0].Delivery != own[0].Delivery) {
			p.jobsSince, p.hasWorked = time.Now(), true
		}
		p.jobs = own
		delete(byProcess, p.number)
	}
	return slices.DeleteFunc(slices.Clone(jobs), func(job api.SupervisedJob) bool { return byProcess[job.Process] == nil })
}

// judge stops a process in two steps. First the nodes learn that it must get no further job. A later, consistent answer
// then says which job it has. So no signal meets a job that it has taken since.
func (s *supervisor) judge(p *process, a answer) {
	job, mustEnd := s.jobToEnd(p)
	hasLost := s.isCalm() && slices.Contains(a.Lost, p.number)
	if mustEnd || hasLost {
		p.beginStop()
	}
	if p.stop == nil || p.stop.isKilled {
		return
	}
	if hasLost && !p.stop.hasLost && len(p.jobs) == 0 {
		p.stop.hasLost = true
		p.command.log.Warn("a job was taken from a process, which is ended", "pid", p.pid())
	}

	isProof := a.beat.Consistent && !p.stop.knownAt.IsZero() && a.sentAt.Sub(p.stop.knownAt) >= hurryEvery/2
	if slices.Contains(a.Accepting, p.number) {
		marked := time.Since(p.stop.knownAt)
		isProof = isProof && (marked >= acceptsWithin || mustEnd && marked >= acceptsBeforeKill)
	}
	switch {
	case p.stop.knownAt.IsZero() && isStoppingIn(a.beat, p):
		p.stop.knownAt = time.Now()
	case isProof && mustEnd:
		p.command.log.Warn("a job is "+job.End+", and its process is killed",
			"pid", p.pid(), "queue", job.Queue, "delivery", job.Delivery)
		p.killFor(job)
	case p.stop.hasLost && len(p.jobs) == 0 && (isProof || p.wasEnded()):
		p.signal(time.Now().Add(lostWithin))
	case isProof && p.isIdle():
		p.signal(time.Now().Add(cmp.Or(p.stop.within, s.cfg.StopTimeout)))
	}
}

func isStoppingIn(beat *api.Beat, p *process) bool {
	return slices.ContainsFunc(beat.Commands, func(c api.BeatCommand) bool {
		return slices.ContainsFunc(c.Running, func(said api.BeatProcess) bool { return said.Number == p.number && said.Stopping })
	})
}

// pause returns the time between an answer and the next beat.
func (s *supervisor) pause() time.Duration {
	isStopping := func(p *process) bool { return p.stop != nil && (p.stop.knownAt.IsZero() || s.needsProof(p)) }
	mayGrow := func(c *command) bool { return c.wantMore && c.held == "" && !s.drains }

	switch {
	case time.Now().Before(s.beats.hurryUntil), s.isOver(), slices.ContainsFunc(s.commands, mayGrow),
		slices.ContainsFunc(s.processes(), isStopping):
		return hurryEvery
	case s.drains:
		return beatEvery / 4
	}
	return beatEvery
}

// hearNothing ends no process, and changes no number of them.
func (s *supervisor) hearNothing(a answer) {
	b := &s.beats
	b.failures++

	haveAllFailed := b.failures%b.nodes.count() == 0
	b.nextAt = time.Now().Add(hurryEvery)
	if haveAllFailed && b.failures > b.nodes.count() {
		b.nextAt = time.Now().Add(beatEvery)
	}
	b.hasSaidGoodbye = a.beat.Stopped && haveAllFailed && !s.releases.mayOwe()

	if !b.isTold && b.isCutOff() {
		b.isTold = true
		s.log.Warn("no node answers the supervisor; the processes go on", "error", a.err)
	}
}
