package client

import (
	"context"
	"errors"
	"regexp"
	"slices"

	"pogod/internal/memory"
	"pogod/queue"
	"pogod/storage"
)

// An application often has no id for its job, as with an outbox. So it makes up a handle, and tags the job with it.
// A handle may come from a browser, so it finds no job by any other tag.

const queuesAtOnce = 100 // for each hold of the state's lock

var handleForm = regexp.MustCompile(`^[A-Za-z0-9][\w.:-]{0,99}$`)

// ErrBadHandle is returned for a text that cannot be a handle.
var ErrBadHandle = OptionError("a handle has 1 to 100 of A-Z a-z 0-9 _ . : - and begins with a letter or a digit")

// Handles finds jobs by their handles.
type Handles struct {
	// IsCutOff says that this node has lost its leader. Set it before any call.
	IsCutOff func() bool

	replica *Replica
}

var errCutOff = errors.New("it has no contact with a leader")

// Find returns the job with a handle, and its queue. The job has its latest Children, and is nil if the cluster has none.
// Before Find says so, or that the job has ended, it catches up with the leader: another node may just have pushed or
// retried the job.
func (h *Handles) Find(ctx context.Context, handle string) (j *queue.Job, name string, err error) {
	if !handleForm.MatchString(handle) {
		return nil, "", ErrBadHandle
	}
	if err := h.replica.requireOwnWrites(ctx); err != nil {
		return nil, "", err
	}

	j, name, err = h.Peek(ctx, handle)
	if err != nil || h.replica.Alone || j != nil && !j.State.Ended() { // whoever hears that asks again
		return j, name, err
	}
	if err := h.replica.catchUpToRead(ctx); err != nil {
		return nil, "", err
	}
	return h.Peek(ctx, handle)
}

// Peek is Find in this node's copy as it is.
func (h *Handles) Peek(ctx context.Context, handle string) (j *queue.Job, name string, err error) {
	if h.IsCutOff() {
		return nil, "", errCutOff
	}

	for ctx.Err() == nil {
		seen, err := h.look(queue.HandlePrefix + handle)
		if err != nil || seen.Queue == "" {
			return nil, "", err
		}
		if err := memory.TakeForAnswer(ctx, seen.Size); err != nil {
			return nil, "", err
		}

		err = h.replica.Consult(func(state *queue.Reader, tx *storage.Tx) (err error) {
			j, err = state.Job(tx, seen.Queue, seen.ID, h.replica.Now())
			if err == nil {
				j.Children, err = state.LatestFamily(tx, seen.Queue, j)
			}
			return err
		})
		if !errors.Is(err, queue.ErrNoJob) && !errors.Is(err, queue.ErrUnknownQueue) { // or it has just been retried
			return j, seen.Queue, err
		}
	}
	return nil, "", ctx.Err()
}

func (h *Handles) look(tag string) (best queue.Sighting, err error) {
	all, err := h.queuesWith(tag)
	if err != nil {
		return best, err
	}

	for names := range slices.Chunk(all, queuesAtOnce) {
		err := h.replica.Consult(func(state *queue.Reader, tx *storage.Tx) error {
			seen, err := state.Tagged(tx, names, tag)
			best = best.Or(seen)
			return err
		})
		if err != nil {
			return best, err
		}
	}
	return best, nil
}

// queuesWith returns the queues that may have a job with a tag. A job stays in its queue, also through a retry.
func (h *Handles) queuesWith(tag string) (names []string, err error) {
	isKnown := false
	err = h.replica.Consult(func(state *queue.Reader, tx *storage.Tx) (err error) {
		names, isKnown, err = state.QueuesWithHandle(tx, tag)
		return err
	})
	if err == nil && !isKnown {
		names = slices.Collect(h.replica.Queues().All())
	}
	return names, err
}
