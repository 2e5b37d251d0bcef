package queue

import (
	"errors"
	"slices"
	"strings"

	"pogod/internal/command"
)

// A failed try and the failures of children count only for the job that has met them, so a retry renews them. But if
// the handler has gone on to a later step, it has acted on the failure, and the new job must take the same way.
// That does not hold for the failure that has ended the job, which its last attempt names.

// passOn keeps the handled failures for the job with the id to, and drops the other tries. That job must not count
// against its queue's bytes yet.
func (ss steps) passOn(from *Job, to command.JobID) error {
	all, err := ss.all()
	if err != nil {
		return err
	}
	handled := from.handledAmong(all)
	if err := ss.dropEach((*Step).isOfOneJob); err != nil {
		return err
	}

	for i := range handled {
		switch step := &handled[i]; {
		case step.Kind == ChildrenStep && step.Ended():
			err = errors.Join(err, ss.passOnOutcomes(step, from.ID, to))
		case step.isOfOneJob():
			err = errors.Join(err, ss.passOnTry(step, from.ID, to))
		}
	}
	return err
}

// handledAmong returns those of the job's steps on whose failures it has acted. It overwrites all.
func (j *Job) handledAmong(all []Step) []Step {
	handled := beforeLastStep(all)
	if j.State != IsFailed || len(j.History) == 0 {
		return handled
	}

	fatal := j.History[len(j.History)-1].failedStep
	return slices.DeleteFunc(handled, func(s Step) bool { return s.owner() == fatal })
}

// owner returns the name that the handler has given to the step, or to the one of which it is a try or the like.
func (s *Step) owner() string {
	if !s.isOfOneJob() {
		return s.Name
	}
	return s.Name[:ofOneJob.FindStringIndex(s.Name)[0]]
}

// beforeLastStep returns the steps before the last one that the handler has finished. Children count from their push.
// A signal for which the job has not waited says nothing about the handler.
func beforeLastStep(all []Step) []Step {
	for i, step := range slices.Backward(all) {
		if step.Kind == ChildrenStep || (step.Ended() && step.Attempt > 0 && !step.isOfOneJob()) {
			return all[:i]
		}
	}
	return nil
}

// passOnOutcomes leaves out children that an earlier retry has renewed, and that the job has not reached since.
func (ss steps) passOnOutcomes(step *Step, from, to command.JobID) error {
	f, err := ss.familyOf(step)
	if err != nil || f.IsOfEarlierJob(from) {
		return err
	}
	return ss.families().PassOn(f, to)
}

// passOnTry stores a dropped step again, under the name by which the new job asks for it.
func (ss steps) passOnTry(step *Step, from, to command.JobID) error {
	const ofJob = " of job "
	at := strings.LastIndex(step.Name, ofJob) + len(ofJob)
	id, _, _ := strings.Cut(step.Name[at:], " ")
	step.Name = step.Name[:at] + to.String() + step.Name[at+len(id):]
	if id != from.String() {
		return nil
	}

	ss.job.Kept = ss.job.Kept.with(nil, step)
	return ss.buckets.Put(ss.tx, stepRecords, ss.key(step.StepKey), step.encode())
}
