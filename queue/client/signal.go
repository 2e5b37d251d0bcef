package client

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"strconv"

	"pogod/internal/command"
	"pogod/queue"
)

// Signal is a message to one job. It has either Job or UniqueKey.
type Signal struct {
	Job       string // its id, or that of a job which it has replaced
	UniqueKey string
	Name      string
	Value     []byte // JSON; none and null become true, because a wait that has timed out gives null
	Origin    command.Origin
	Version   string // that Job must have; "": any
}

// Signalled is the answer to a signal.
type Signalled struct {
	Job       command.JobID
	Woken     bool // the job was waiting for it
	Duplicate bool // the job had a signal of that name, and keeps that one
}

// Signal keeps a signal with its job, and wakes the job if it waits for it. Errors: ErrUnknownQueue, ErrNoReceiver,
// ErrSignalLate, ErrStepLimit, ErrChanged.
func (s *Stepper) Signal(ctx context.Context, name string, signal Signal) (Signalled, error) {
	if err := checkStepName(signal.Name); err != nil {
		return Signalled{}, err
	}
	if (signal.Job == "") == (signal.UniqueKey == "") || len(signal.UniqueKey) > command.MaxKey {
		return Signalled{}, OptionError(fmt.Sprintf(
			"a signal needs either the id of a job, or a unique key of up to %d bytes", command.MaxKey))
	}

	if signal.Job == "" && signal.Version != "" {
		return Signalled{}, OptionError("a version needs the id of its job")
	}

	cmd := s.replica.onJob(command.Signal, name, signal.Job)
	if err := s.replica.expect(ctx, cmd, signal.Version); err != nil {
		return Signalled{}, err
	}
	cmd.Key = signal.UniqueKey
	cmd.Step = signal.Name
	cmd.Origin = signal.Origin.Encode()
	cmd.Payload = bytes.Trim(signal.Value, " \t\r\n")
	if len(cmd.Payload) == 0 || string(cmd.Payload) == "null" {
		cmd.Payload = strconv.AppendBool(nil, true)
	}

	r, err := s.signal(ctx, cmd)
	return Signalled{Job: r.Job, Woken: r.Count > 0, Duplicate: r.Duplicate}, named(cmd, err)
}

func (s *Stepper) signal(ctx context.Context, cmd *command.Command) (command.Result, error) {
	if err := checkResult(cmd.Payload); err != nil {
		return command.Result{}, err
	}

	// With the largest payload of its queue as the estimate, few signals would share a commit.
	if err := s.replica.weigh(cmd); err != nil {
		return command.Result{}, err
	}

	r, err := s.replica.proposer.Propose(ctx, cmd)
	return r, cmp.Or(err, ifChanged(r), s.errorOf(cmd, r, queue.ErrNoReceiver))
}
