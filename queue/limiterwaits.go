package queue

import (
	"pogod/queue/internal/groups"
	"pogod/queue/internal/rate"
	"pogod/storage"
)

// Wait says why a job that is due may not start. "" means that it needs only its turn and a free process.
//
// It is pause, name_pause, predecessor, hold, concurrency, rate, group_hold, group_concurrency, group_rate, or "". With
// name_pause or predecessor, the job counts as delayed, and has no due_at.
type Wait string

// The reasons, as JSON has them.
const (
	ForPause            Wait = "pause"
	ForNamePause        Wait = "name_pause"
	ForPredecessor      Wait = "predecessor" // the job whose unique key it has taken
	ForHold             Wait = "hold"        // a handler has held the queue back
	ForConcurrency      Wait = "concurrency"
	ForRate             Wait = "rate"
	ForGroupHold        Wait = "group_hold"
	ForGroupConcurrency Wait = "group_concurrency"
	ForGroupRate        Wait = "group_rate"
)

func waitFor(o groups.Obstacle) Wait {
	return [...]Wait{groups.Hold: ForGroupHold, groups.Concurrency: ForGroupConcurrency, groups.Rate: ForGroupRate}[o]
}

// firstWait returns the reason that will last longest, given that of the group.
func (l *limiter) firstWait(ofGroup Wait, now int64) Wait {
	switch {
	case l.paused:
		return ForPause
	case l.heldUntil != 0:
		return ForHold
	case ofGroup != "":
		return ofGroup
	case rate.Room(l.limits.Concurrency, l.gauges.Reserved) == 0:
		return ForConcurrency
	case l.rateAllows(now) == 0:
		return ForRate
	}
	return ""
}

// waitsFor says why none of the queue's ready jobs may start. If its groups have different reasons, it names one.
func (l *limiter) waitsFor(now int64) Wait {
	if l.gauges.Ready == 0 {
		return ""
	}

	var ofGroups Wait
	if gate := l.gate(); gate.supplyAt(l.timeline.Steady(now)) == 0 {
		ofGroups = waitFor(l.groups.Obstacle(now))
	}
	return l.firstWait(ofGroups, now)
}

// jobWaitsFor is for a ready job.
func (l *limiter) jobWaitsFor(tx *storage.Tx, j *Job, now int64) (Wait, error) {
	if j.Group() == "" {
		return l.firstWait("", now), nil
	}

	obstacle, ok, err := l.groups.ObstacleOf(tx, j.Group(), now)
	if !ok { // the job has gone since it was read
		return "", err
	}
	return l.firstWait(waitFor(obstacle), now), nil
}
