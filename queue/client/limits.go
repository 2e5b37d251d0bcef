package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/command"
	"pogod/queue"
)

// ErrGroupName is returned for the name of a group that no job can have.
var ErrGroupName = fmt.Errorf("a group's name has 1 to %d bytes", command.MaxGroup)

// ErrJobName is returned for a name that no job can have.
var ErrJobName = fmt.Errorf("a job's name has 1 to %d bytes", command.MaxName)

// ErrNoTime is returned for a pause or a hold that would last no time.
var ErrNoTime = errors.New("the time must be above 0")

// PauseFor is a Pause that ends by itself. It fails with ErrNoTime, or as Pause does.
func (o *Operator) PauseFor(ctx context.Context, name string, d time.Duration) error {
	if d <= 0 {
		return ErrNoTime
	}
	_, err := o.replica.operate(ctx, &command.Command{Op: command.Pause, Queue: name, Delay: millis(d)})
	return err
}

// HoldGroup is PauseFor for one group, which need not have jobs yet. It also fails with ErrGroupName.
func (o *Operator) HoldGroup(ctx context.Context, name, group string, d time.Duration) error {
	if d <= 0 {
		return ErrNoTime
	}
	return o.onGroup(ctx, &command.Command{Op: command.Pause, Queue: name, Key: group, Delay: millis(d)})
}

// ResumeGroup ends the hold of a group, whoever has set it. Errors as with HoldGroup.
func (o *Operator) ResumeGroup(ctx context.Context, name, group string) error {
	return o.onGroup(ctx, &command.Command{Op: command.Resume, Queue: name, Key: group})
}

func (o *Operator) onGroup(ctx context.Context, cmd *command.Command) error {
	if cmd.Key == "" || len(cmd.Key) > command.MaxGroup {
		return ErrGroupName
	}
	_, err := o.replica.operate(ctx, cmd)
	return err
}

// PauseName is Pause for the jobs of a queue that have a name. With a time above 0, it ends by itself. It also fails
// with ErrJobName or ErrTooManyPauses.
func (o *Operator) PauseName(ctx context.Context, name, jobName string, d time.Duration) error {
	return o.onName(ctx, &command.Command{Op: command.Pause, Queue: name, Text: jobName, Delay: millis(d)})
}

// ResumeName ends such a pause. Errors as with PauseName.
func (o *Operator) ResumeName(ctx context.Context, name, jobName string) error {
	return o.onName(ctx, &command.Command{Op: command.Resume, Queue: name, Text: jobName})
}

func (o *Operator) onName(ctx context.Context, cmd *command.Command) error {
	if cmd.Text == "" || len(cmd.Text) > command.MaxName {
		return ErrJobName
	}
	r, err := o.replica.operate(ctx, cmd)
	if err == nil && r.Code == command.Full {
		return queue.ErrTooManyPauses
	}
	return err
}

// Override replaces limits of a queue for a time, in place of any earlier override. With a time of 0 it only ends that
// one. It fails with ErrLimits, or as Pause does.
func (o *Operator) Override(ctx context.Context, name string, limits queue.Override, d time.Duration) error {
	r, err := o.replica.operate(ctx, &command.Command{
		Op: command.SetLimits, Queue: name, Payload: limits.Encode(), Delay: millis(d),
	})
	if err == nil && r.Code != command.Accepted {
		return queue.ErrLimits
	}
	return err
}
