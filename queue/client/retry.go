package client

import (
	"cmp"
	"context"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/memory"
	"pogod/queue"
	"pogod/storage"
)

// Retrier replaces single jobs that have ended with new jobs, and follows their trails. Only Follow accepts the id of a
// job that was replaced. So a change that is repeated after a lost answer never makes a second job.
type Retrier struct{ replica *Replica }

// Follow returns the job with an id, or the newest job that has replaced it, and its trail. It waits for this node's
// own writes. It fails with ErrUnknownQueue or ErrNoJob, or when the node does not catch up.
func (r *Retrier) Follow(ctx context.Context, name, id string) (j *queue.Job, t *queue.Trail, err error) {
	if err := r.replica.AwaitOwnWrites(ctx); err != nil {
		return nil, nil, err
	}
	wanted, _ := command.ParseJobID(id) // an invalid id matches no job

	var size int
	err = r.replica.Inspect(func(s *queue.Reader, tx *storage.Tx) error {
		size, err = s.SizeOfFollowed(tx, name, wanted)
		return err
	})
	if err := cmp.Or(err, memory.TakeForAnswer(ctx, size)); err != nil {
		return nil, nil, err
	}

	err = r.replica.Inspect(func(s *queue.Reader, tx *storage.Tx) error {
		j, t, err = s.Follow(tx, name, wanted, r.replica.ClusterTime())
		return err
	})
	return j, t, err
}

// RetryFailed turns a failed job into a new job, and returns the new id. Errors: ErrUnknownQueue,
// ErrUnknownJob, ErrKeyTaken, ErrFull, those of Proposer.
func (r *Retrier) RetryFailed(ctx context.Context, name, id string) (command.JobID, error) {
	return r.replace(ctx, r.replica.onJob(command.RetryFailed, name, id), refusedAs{missing: queue.ErrUnknownJob})
}

// Restart is RetryFailed for a job that is to do all its steps again. It keeps its signals.
func (r *Retrier) Restart(ctx context.Context, name, id string) (command.JobID, error) {
	cmd := r.replica.onJob(command.RetryFailed, name, id)
	cmd.FromStart = true
	return r.replace(ctx, cmd, refusedAs{missing: queue.ErrUnknownJob})
}

// Rerun turns a completed job, also a stopped one, into a new job, and returns the new id. Errors: ErrUnknownQueue,
// ErrNotCompleted, ErrPayloadCut, ErrKeyTaken, ErrFull, those of Proposer.
func (r *Retrier) Rerun(ctx context.Context, name, id string) (command.JobID, error) {
	cmd := r.replica.onJob(command.Rerun, name, id)
	return r.replace(ctx, cmd, refusedAs{missing: queue.ErrNotCompleted, unmet: queue.ErrPayloadCut})
}

// Correct turns a failed or completed job into a new job with another payload, and returns the new id. Errors:
// ErrPayloadTooLarge, ErrPayloadNotUTF8, ErrUnknownQueue, ErrNotEnded, ErrPayloadOfRun, ErrKeyTaken, ErrFull,
// those of Proposer.
func (r *Retrier) Correct(ctx context.Context, name, id string, payload []byte) (command.JobID, error) {
	return r.correct(ctx, r.replica.onJob(command.Correct, name, id), payload)
}

// CorrectFromStart is Correct for a job that is to do all its steps again. It keeps its signals.
func (r *Retrier) CorrectFromStart(ctx context.Context, name, id string, payload []byte) (command.JobID, error) {
	cmd := r.replica.onJob(command.Correct, name, id)
	cmd.FromStart = true
	return r.correct(ctx, cmd, payload)
}

func (r *Retrier) correct(ctx context.Context, cmd *command.Command, payload []byte) (command.JobID, error) {
	if err := checkPayload(payload, 0); err != nil { // the state machine checks the queue's own limit
		return command.JobID{}, err
	}

	cmd.Payload = payload
	return r.replace(ctx, cmd, refusedAs{missing: queue.ErrNotEnded, unmet: queue.ErrPayloadOfRun})
}

// refusedAs has the errors for the results whose meaning depends on the command.
type refusedAs struct{ missing, unmet error }

func (r *Retrier) replace(ctx context.Context, cmd *command.Command, as refusedAs) (command.JobID, error) {
	result, err := r.replica.operateOnJob(ctx, cmd)
	switch {
	case err != nil:
	case result.Code == command.Accepted:
		return result.Job, nil
	case result.Code == command.Full:
		err = queue.ErrFull
	case result.Code == command.TooLarge:
		err = queue.ErrPayloadTooLarge
	case result.Code == command.Unmet:
		err = as.unmet
	case result.Duplicate:
		err = fmt.Errorf("%w: retry it when %s has ended", queue.ErrKeyTaken, result.Job)
	default:
		err = as.missing
	}
	return command.JobID{}, err
}

// onJob returns a command for one stored job, which may be as large as its queue allows.
func (r *Replica) onJob(op command.Op, name, id string) *command.Command {
	job, _ := command.ParseJobID(id) // an invalid id matches no job
	largest, _ := r.Queues().Declared(name)
	return &command.Command{Op: op, Queue: name, Job: job, Moves: int(cmp.Or(largest, command.MaxPayload))}
}
