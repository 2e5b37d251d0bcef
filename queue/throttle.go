package queue

import (
	"math"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/queue/internal/rate"
)

// throttle is what slows a queue down for a time. Its times are steady, and 0 means none.
type throttle struct {
	pausedUntil   int64 // a pause without an end has none
	heldUntil     int64 // by a handler; apart from the pause, so that it cannot end an operator's
	overrideUntil int64
	override      override
	meter         rate.Meter // of Limits.Rate
}

// fields has the tags of the throttle, given the encoded override. Append-only.
func (t *throttle) fields(override *[]byte) tagged.Fields {
	reserved, started := t.meter.Stored()
	return tagged.Fields{1: &t.pausedUntil, 2: &t.heldUntil, 3: &t.overrideUntil, 4: override, 5: reserved, 6: started}
}

func (t *throttle) encode() []byte {
	if *t == (throttle{}) {
		return nil
	}
	override := t.override.fields().Append(nil)
	return t.fields(&override).Append(nil)
}

func (t *throttle) decode(p []byte) error {
	var override []byte
	if err := t.fields(&override).Decode(p); err != nil {
		return err
	}
	return t.override.fields().Decode(override)
}

// after returns the steady time at which a command's effect ends, or 0 if it names none.
func (q *queueState) after(env *Env, c *command.Command) int64 {
	if c.Delay == 0 {
		return 0
	}
	return q.timeline.Steady(env.Now) + c.Lasts()
}

// pause pauses or resumes a queue, or one of its groups. Reserve takes nothing from a paused queue, and Table reports
// no ready jobs, so nobody asks. Pushes, due jobs and running attempts continue as usual.
func (q *queueState) pause(env *Env, c *command.Command) (command.Result, error) {
	if c.Key != "" {
		return q.pauseGroup(env, c)
	}

	q.paused, q.throttle.pausedUntil = c.Op == command.Pause, q.after(env, c)
	if c.Op == command.Resume {
		q.throttle.heldUntil = 0
	}
	return command.Result{Code: command.Accepted}, nil
}

// pauseGroup sets or ends the hold of a group. A hold must have an end, or a group without jobs would stay for ever.
func (q *queueState) pauseGroup(env *Env, c *command.Command) (command.Result, error) {
	if len(c.Key) > command.MaxGroup || (c.Op == command.Pause && c.Delay == 0) {
		return failure(command.Failure)
	}
	return command.Result{Code: command.Accepted}, q.groups.SetHold(env.Tx, c.Key, q.after(env, c))
}

// setOverride replaces the override of the limits, or ends it.
func (q *queueState) setOverride(env *Env, c *command.Command) command.Result {
	var o override
	if c.Delay > 0 && o.decode(c.Payload) != nil {
		return command.Result{Code: command.Failure}
	}
	q.throttle.override, q.throttle.overrideUntil = o, q.after(env, c)
	q.relimit(env.Now)
	return command.Result{Code: command.Accepted}
}

// relimit puts the limits in force, after the definition or the override has changed.
func (q *queueState) relimit(now int64) {
	was, is := q.limits, q.throttle.override.over(q.def.Limits)
	if was == is {
		return
	}

	q.limits = is
	q.throttle.meter.Adopt(is.Rate, q.timeline.Steady(now))
	if q.groups.SetLimits(is.ofGroups()) {
		q.set.relimited = append(q.set.relimited, q)
	}
}

// throttleDue returns when a Tick must end a pause, a hold or an override.
func (q *queueState) throttleDue() int64 {
	first := int64(math.MaxInt64)
	t := &q.throttle
	for _, at := range [...]int64{t.pausedUntil, t.heldUntil, t.overrideUntil} {
		if at != 0 {
			first = min(first, q.timeline.ClusterTime(at))
		}
	}
	return first
}

// expireThrottle ends the pause, the hold and the override if their time has come.
func (q *queueState) expireThrottle(now int64) {
	t := &q.throttle
	over := func(at int64) bool { return at != 0 && at <= q.timeline.Steady(now) }
	if over(t.pausedUntil) {
		q.paused, t.pausedUntil = false, 0
	}
	if over(t.heldUntil) {
		t.heldUntil = 0
	}
	if over(t.overrideUntil) {
		t.override, t.overrideUntil = override{}, 0
		q.relimit(now)
	}
}
