package queue

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/storage"
)

// What schedules do with queues, within the entry that is applied.

// runQueue defines the queues of runs. They are never declared, so they accept no Push.
var runQueue = Definition{
	MaxMessages: 10_000, MaxAttempts: 1, MaxCrashes: 1, VisibilityTimeout: time.Hour, MaxFailed: 100, MaxCompleted: 100,
}

// HoldsRuns reports whether a queue is that of a schedule's runs.
func HoldsRuns(queue string) bool { return strings.HasPrefix(queue, command.RunQueues) }

// Scheduled is the job of a schedule.
type Scheduled struct {
	Schedule string // its id, for Env.Ended
	Name     string // of the schedule
	Queue    string // a queue of runs is made by its first job
	Serial   bool   // from now on, at most one job of this queue of runs is reserved at a time
	Payload  []byte
	Options  []byte // encoded
}

// PushScheduled answers as Apply does to a Push.
func (s *State) PushScheduled(env *Env, job Scheduled) (r command.Result, err error) {
	q := s.open(job.Queue, env.Now)
	if HoldsRuns(job.Queue) {
		q = s.openRuns(job.Queue)
		q.limiter.setSerial(job.Serial)
		q.changed()
	}
	if q == nil {
		return failure(command.UnknownQueue)
	}

	like := Job{Schedule: job.Schedule}
	if len(job.Options) > 0 {
		if like.options, err = command.DecodeOptions(job.Options); err != nil {
			return r, err
		}
	}
	push := &command.Command{Op: command.Push}
	if env.Features.Follows(command.JobsDescribed) {
		o := *like.Options()
		o.Name = cmp.Or(o.Name, job.Name)
		like.options, push.Origin = &o, command.Origin{Kind: command.FromSchedule, Name: job.Name}.Encode()
	}

	if r, err = q.admit(env, push, &like, [][]byte{job.Payload}); err != nil {
		return r, err
	}
	return r, s.afterCommand(env)
}

func (s *State) openRuns(name string) *queueState {
	q := s.queues.byName[name]
	if q == nil {
		q = s.addQueue(name)
		q.def = runQueue
	}
	return q
}

// Progress says whether a job waits or runs. A job that has ended or does not exist does neither.
func (rd *Reader) Progress(tx *storage.Tx, queue string, id command.JobID) (waits, runs bool, err error) {
	q := rd.queues.byName[queue]
	if q == nil {
		return false, false, nil
	}
	r, err := q.records.find(tx, id, IsReady, IsDelayed)
	return r.Job != nil, rd.running(q, id) != nil, err
}

// MakeWay deletes the job of a schedule, or asks it to stop, for a new job with these encoded options. A job that is
// stopping gives up its unique key at once. If a third job holds the new job's key, the old job stays: nothing would
// replace it. The queue must exist.
func (s *State) MakeWay(env *Env, queue string, id command.JobID, options []byte) error {
	if env.Features.Follows(command.ReplacementTakesKey) {
		o, err := command.DecodeOptions(options)
		if err != nil {
			return err
		}
		q := s.queues.byName[queue]
		holder, err := q.keys.Holder(env.ofPart(), o, id)
		if err != nil || holder.Exists() {
			return err
		}

		if j := s.running(q, id); j != nil {
			if err := q.keys.Free(env.ofPart(), j.ID, j.Options()); err != nil {
				return err
			}
		}
	}

	_, err := s.Apply(env, &command.Command{Op: command.Delete, Queue: queue, Job: id})
	return err
}

// DropRuns removes a queue of runs with all its jobs. Running jobs lose their leases. Any other
// queue stays.
func (s *State) DropRuns(env *Env, queue string) error {
	q := s.queues.byName[queue]
	if q == nil || !HoldsRuns(queue) {
		return nil
	}
	for j := range s.leases.all() { // the map's random order does not affect the state
		if q.has(j) {
			s.unreserve(env, q, j)
		}
	}
	return errors.Join(s.queues.finishChanges(env), s.forget(env, q))
}
