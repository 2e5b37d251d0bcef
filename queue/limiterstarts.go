package queue

import (
	"pogod/internal/command"
	"pogod/queue/internal/rate"
)

// How reservations and starts meet the limits.

// mayReserve returns how many of n jobs may be reserved now, if the rate and their groups allow it.
func (l *limiter) mayReserve(n uint64) uint64 {
	switch {
	case l.paused || (l.serial && l.gauges.Reserved > 0):
		return 0
	case l.serial:
		return min(n, 1)
	case l.heldUntil != 0:
		return 0
	}
	return min(n, rate.Room(l.limits.Concurrency, l.gauges.Reserved))
}

// rateAllows returns how many jobs the queue's rate lets go now.
func (l *limiter) rateAllows(now int64) uint64 {
	return l.meter.Allows(l.limits.Rate, l.timeline.Steady(now))
}

// chargeReserved charges so many reservations to that rate.
func (l *limiter) chargeReserved(jobs uint64, now int64) {
	for i := uint64(0); i < jobs && l.limits.Rate.Count > 0; i++ {
		l.meter.Reserve(l.limits.Rate, l.timeline.Steady(now))
	}
}

// holdsBack reports whether a reserved job's queue or group is paused or held.
func (l *limiter) holdsBack(j *Job, now int64) bool {
	return l.isStopped() || l.groups.IsHeld(j.group, now)
}

// ratesAllowStart reports whether an offered job may start now.
func (l *limiter) ratesAllowStart(j *Job, now int64) bool {
	return l.meter.AllowsStart(l.limits.Rate, l.timeline.Steady(now)) && l.groups.AllowsStart(j.group, now)
}

// start charges a reserved job to its group's turn and to its rates.
func (l *limiter) start(env *Env, j *Job) {
	if !j.IsRemote() { // a remote worker may still give it back
		j.turnBefore = 0
	}
	if !env.Features.Follows(command.OffersStartNothing) {
		return
	}

	l.meter.Start(l.limits.Rate, l.timeline.Steady(env.Now))
	l.groups.Start(j.group, env.Now)
}

// refundRates lets another job go in place of a reserved one that has never begun.
func (l *limiter) refundRates(env *Env, j *Job) {
	l.meter.Refund(l.limits.Rate, env.startsAtAccept(j), l.timeline.Steady(j.ReservedAt))
	l.groups.Refund(j.group, env.startsAtAccept(j), j.ReservedAt)
}
