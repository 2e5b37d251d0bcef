package client

import (
	"context"
	"errors"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/storage"
)

// expect makes a command depend on the version of its job, unless that is "". If the feature level lacks the field, the
// node looks at the job itself, as late as it can, and fails with ErrChanged.
func (r *Replica) expect(ctx context.Context, cmd *command.Command, version string) error {
	switch {
	case version == "":
		return nil
	case !queue.IsVersion(version):
		return OptionError("version must be that of a job")
	case r.Features().ChecksVersions():
		cmd.Version = version
		return nil
	}

	if err := r.CatchUp(ctx); err != nil {
		return err
	}
	return r.Consult(func(state *queue.Reader, tx *storage.Tx) error {
		switch j, _, err := state.Follow(tx, cmd.Queue, cmd.Job, r.Now()); {
		case errors.Is(err, queue.ErrNoJob), err == nil && j.ID != cmd.Job && cmd.Op != command.Signal: // it will fail
			return nil
		case err == nil && j.HasChanged(version):
			return queue.ErrChanged
		default:
			return err
		}
	})
}

func ifChanged(r command.Result) error {
	if r.Changed {
		return queue.ErrChanged
	}
	return nil
}
