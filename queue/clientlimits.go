package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"pogod/internal/command"
	"pogod/storage"
)

// The methods of this file that propose fail with command.ErrHeldBack until the feature level has them.

// ErrGroupName is returned for the name of a group that no job can have.
var ErrGroupName = fmt.Errorf("a group's name has 1 to %d bytes", command.MaxGroup)

// ErrNoTime is returned for a pause or a hold that would last no time.
var ErrNoTime = errors.New("the time must be above 0")

// millis rounds up, so that no short time becomes none.
func millis(d time.Duration) uint64 {
	return uint64((min(max(d, 0), command.MaxTime) + time.Millisecond - 1).Milliseconds())
}

// Postpone puts the job back in its place and spends no attempt. The job waits for delay, and so does what it holds
// back. Errors as with Ack.
func (c *Client) Postpone(ctx context.Context, queue, delivery string, delay time.Duration, holds command.Holds) error {
	if !c.Features().HasGroups() { // before the node could come to owe it
		return command.ErrHeldBack
	}
	return c.settle(ctx, delivery, &command.Command{
		Op: command.Postpone, Queue: queue, Delay: millis(delay), Holds: holds,
	})
}

// PauseFor is a Pause that ends by itself. It fails with ErrNoTime, or as Pause does.
func (c *Client) PauseFor(ctx context.Context, queue string, d time.Duration) error {
	if d <= 0 {
		return ErrNoTime
	}
	_, err := c.operate(ctx, &command.Command{Op: command.Pause, Queue: queue, Delay: millis(d)})
	return err
}

// HoldGroup is PauseFor for one group, which need not have jobs yet. It also fails with ErrGroupName.
func (c *Client) HoldGroup(ctx context.Context, queue, group string, d time.Duration) error {
	if d <= 0 {
		return ErrNoTime
	}
	return c.onGroup(ctx, &command.Command{Op: command.Pause, Queue: queue, Key: group, Delay: millis(d)})
}

// ResumeGroup ends the hold of a group, whoever has set it. Errors as with HoldGroup.
func (c *Client) ResumeGroup(ctx context.Context, queue, group string) error {
	return c.onGroup(ctx, &command.Command{Op: command.Resume, Queue: queue, Key: group})
}

func (c *Client) onGroup(ctx context.Context, cmd *command.Command) error {
	if cmd.Key == "" || len(cmd.Key) > command.MaxGroup {
		return ErrGroupName
	}
	_, err := c.operate(ctx, cmd)
	return err
}

// Override replaces limits of a queue for a time, in place of any earlier override. With a time of 0 it only ends that
// one. It fails with ErrLimits, or as Pause does.
func (c *Client) Override(ctx context.Context, queue string, o Override, d time.Duration) error {
	r, err := c.operate(ctx, &command.Command{
		Op: command.SetLimits, Queue: queue, Payload: o.Encode(), Delay: millis(d),
	})
	if err == nil && r.Code != command.Accepted {
		return ErrLimits
	}
	return err
}

// GroupStatus is one group in JSON.
type GroupStatus struct {
	Group     string     `json:"group"`
	Pending   uint64     `json:"pending"` // ready jobs; a delayed one joins when it is due
	Reserved  uint64     `json:"reserved"`
	HeldUntil *time.Time `json:"held_until"`
	WaitsFor  Wait       `json:"waits_for"` // only a reason of the group's own
}

func largerGroup(a, b GroupStatus) int {
	return cmp.Or(cmp.Compare(b.Pending+b.Reserved, a.Pending+a.Reserved), cmp.Compare(a.Group, b.Group))
}

// Groups returns the largest groups of a queue that have jobs or a hold, up to limit. It reads all groups, and blocks
// no push. Errors as with List.
func (c *Client) Groups(ctx context.Context, queue string, limit int) (largest []GroupStatus, err error) {
	if err := c.ownWrites(ctx); err != nil {
		return nil, err
	}
	var seen queueState // the state's own may be used only under its lock
	var moved int64
	err = c.reader.Inspect(func(s *State, _ *storage.Tx) error {
		q := s.queues.byName[queue]
		if q == nil {
			return Unknown(queue)
		}
		seen.id = q.id
		seen.limits = q.limits
		seen.groups.count = q.groups.count
		moved = s.moved
		return nil
	})
	largest = []GroupStatus{}
	if err != nil || seen.groups.count == 0 {
		return largest, err
	}

	now := c.Now() - moved
	err = c.reader.View(func(tx *storage.Tx) error {
		return seen.walk(tx, groupRecords, nil, func(k, v []byte) (bool, error) {
			g, err := decodeGroup(k, v)
			if err != nil || (g.empty() && g.heldUntil <= now) {
				return true, err
			}

			st := GroupStatus{g.name, g.ready, g.reserved, nil, g.waitsFor(&seen.limits, now)}
			if g.heldUntil > now {
				st.HeldUntil = moment(g.heldUntil + moved)
			}
			if i, _ := slices.BinarySearchFunc(largest, st, largerGroup); i < limit {
				largest = slices.Insert(largest[:min(len(largest), limit-1)], i, st)
			}
			return true, ctx.Err()
		})
	})
	return largest, err
}
