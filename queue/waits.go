package queue

import (
	"pogod/queue/internal/groups"
	"pogod/queue/internal/rate"
	"pogod/storage"
)

// Wait says why a ready job may not start. "" means that it needs only its turn and a free process.
//
// It is pause, hold, concurrency, rate, group_hold, group_concurrency, group_rate, or "".
type Wait string

// The reasons, as JSON has them.
const (
	ForPause            Wait = "pause"
	ForHold             Wait = "hold" // a handler has held the queue back
	ForConcurrency      Wait = "concurrency"
	ForRate             Wait = "rate"
	ForGroupHold        Wait = "group_hold"
	ForGroupConcurrency Wait = "group_concurrency"
	ForGroupRate        Wait = "group_rate"
)

var groupWaits = [...]Wait{groups.Hold: ForGroupHold, groups.Concurrency: ForGroupConcurrency, groups.Rate: ForGroupRate}

// firstWait returns the reason that will last longest, given that of the group.
func (q *queueState) firstWait(ofGroup Wait, now int64) Wait {
	switch {
	case q.paused:
		return ForPause
	case q.throttle.heldUntil != 0:
		return ForHold
	case ofGroup != "":
		return ofGroup
	case rate.Room(q.limits.Concurrency, q.gauges.Reserved) == 0:
		return ForConcurrency
	case q.throttle.meter.Allows(q.limits.Rate, q.timeline.Steady(now)) == 0:
		return ForRate
	}
	return ""
}

// waitsFor says why none of the queue's ready jobs may start. If its groups have different reasons, it names one.
func (q *queueState) waitsFor(now int64) Wait {
	if q.gauges.Ready == 0 {
		return ""
	}

	var ofGroups Wait
	if gate := q.published.gate.Load(); gate != nil && gate.supplyAt(q.timeline.Steady(now)) == 0 {
		ofGroups = groupWaits[q.groups.Obstacle(now)]
	}
	return q.firstWait(ofGroups, now)
}

func (q *queueState) jobWaitsFor(tx *storage.Tx, j *Job, now int64) (Wait, error) {
	if j.State != IsReady {
		return "", nil
	}
	if j.Group() == "" {
		return q.firstWait("", now), nil
	}

	obstacle, ok, err := q.groups.ObstacleOf(tx, j.Group(), now)
	if !ok { // the job has gone since it was read
		return "", err
	}
	return q.firstWait(groupWaits[obstacle], now), nil
}

// AddWaits sets WaitsFor in statistics that were just read.
func (s *State) AddWaits(all []Stats, now int64) {
	for i := range all {
		if q := s.queues.byName[all[i].Name]; q != nil {
			all[i].WaitsFor = q.waitsFor(now)
		}
	}
}

// Explain sets WaitsFor, Parent and Children in jobs that were read from a queue.
func (s *State) Explain(tx *storage.Tx, queue string, jobs []*Job, now int64) (err error) {
	q := s.queues.byName[queue]
	if q == nil {
		return nil
	}
	for _, j := range jobs {
		if j.WaitsFor, err = q.jobWaitsFor(tx, j, now); err != nil {
			return err
		}
		if err := q.steps(tx, j).addRelatives(); err != nil {
			return err
		}
	}
	return nil
}
