package leader

import (
	"log/slog"
	"time"

	"pogod/internal/command"
	"pogod/raftfsm"
)

// The entries that the leader proposes by itself, when no batch carries what is due.

// work proposes one of the leader's own entries if there is something to do, and returns when to
// check again. Only one such entry is pending at a time.
func (l *Leader) work() time.Duration {
	due, _ := l.cfg.State.NextTick()
	slots, wait := l.planSlots()
	hasRemote := l.cfg.State.HasRemote()
	if hasRemote {
		wait = min(wait, watchEvery)
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	l.ended.flush(l.cfg.Log, l.cfg.Clock.Mono())
	if !l.leading || l.solo {
		return time.Hour // run is woken when either changes
	}

	now := l.cfg.Clock.Mono()
	if l.lastAnswered == l.given { // otherwise the log may stand still
		l.pulse.beat(now)
	}
	l.outages.look(now, l.pulse.last, hasRemote)

	left := due - l.time()
	if left > 0 {
		l.soft.tickBy = 0
	} else if l.soft.tickBy == 0 {
		l.soft.tickBy = l.pulse.ran + longestWait
	}

	// The entry holds a Tick if one is due, then the commands of schedules, then Reserves.
	commands, ticks := l.commands[:0], 0
	switch {
	case left <= 0 && now < l.restUntil:
		wait = min(wait, l.restUntil-now)
	case left <= 0 && l.tickMustWait(now):
		wait = min(wait, askAgain)
	case left <= 0:
		c := command.Command{Op: command.Tick, Time: l.unchargedUpTo(), Delay: l.outages.spare(now)}
		tick, err := c.Append(commands)
		if err != nil {
			return wait
		}
		commands, ticks = tick, 1
		l.soft.tickBy = 0
	case left < (wait + speakFor).Milliseconds():
		wait = min(wait, untilTick(time.Duration(left)*time.Millisecond))
	}

	commands, pushes, added := appendSlots(commands, l.stillValid(slots))
	x := l.assign(commands, nil, 0, pushes)
	wait = min(wait, l.soft.assignment.opensIn)
	x.skip = ticks + added
	if len(x.commands) == 0 {
		return wait
	}

	l.solo = true
	l.propose(x, func(o *raftfsm.Outcome) {
		l.solo = false
		if o != nil && ticks > 0 {
			l.ended.add(o.Leader[0])
			l.rest(now)
		}
	})
	return wait
}

// longestRest bounds the pause between two Ticks.
const longestRest = 20 * time.Millisecond

// rest holds the next Tick back for a quarter of the time that the last one took. A node sends one
// batch at a time: without a pause a push waits for two Ticks, one ahead of the batch before it
// and one ahead of its own. mu is held.
func (l *Leader) rest(proposed time.Duration) {
	now := l.cfg.Clock.Mono()
	l.restUntil = now + min((now-proposed)/4, longestRest)
}

// propose gives raft one of the leader's own entries. When the entry is answered, it calls then
// with mu held; the outcome is nil if it is unknown. mu is held.
func (l *Leader) propose(x extra, then func(*raftfsm.Outcome)) {
	outcome := l.giveToRaft(nil, x)
	l.wg.Go(func() { // ended by the entry's outcome: applied, or raft shut down
		o, err := outcome()
		if err != nil {
			l.cfg.Log.Debug("one of the leader's own entries failed", "error", err)
		}
		l.mu.Lock()
		then(o)
		l.mu.Unlock()
		l.signal()
	})
}

// ended sums up the failed jobs and idle queues that Ticks have deleted, so that the log does not get a line for each.
type ended struct {
	jobs, queues uint64
	logged       time.Duration // Mono, of the last line
}

// logEvery is the least time between two such lines.
const logEvery = time.Minute

func (e *ended) add(tick command.Result) {
	e.jobs += tick.TrimmedJobs()
	e.queues += tick.RemovedQueues()
}

// flush logs the sums, if there are any and the last line is old enough.
func (e *ended) flush(log *slog.Logger, now time.Duration) {
	if e.jobs+e.queues == 0 || e.logged > 0 && now-e.logged < logEvery {
		return
	}
	if e.jobs > 0 {
		log.Info("failed jobs were deleted because of the max_failed or retain_failed of their queues; "+
			"see \"trimmed\" in the status of each queue", "jobs", e.jobs)
	}
	if e.queues > 0 {
		log.Info("queues created by pushes were removed: they were empty for a day", "queues", e.queues)
	}
	*e = ended{logged: now}
}
