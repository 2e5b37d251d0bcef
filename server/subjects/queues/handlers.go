package queues

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/lists"
	"pogod/internal/recent"
	"pogod/queue"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

// Client is what the handlers need of client.Client.
type Client interface {
	Remove(ctx context.Context, name string) error
	Pause(ctx context.Context, name string) error
	PauseFor(ctx context.Context, name string, d time.Duration) error
	Resume(ctx context.Context, name string) error
	HoldGroup(ctx context.Context, name, group string, d time.Duration) error
	ResumeGroup(ctx context.Context, name, group string) error
	Override(ctx context.Context, name string, o queue.Override, d time.Duration) error
	Groups(ctx context.Context, name string, limit int) ([]queuejson.GroupStatus, error)
}

// QueueStatus is what the subject needs of Stats.
type QueueStatus interface {
	Queue(ctx context.Context, name string) (api.Queue, error)
	Queues(ctx context.Context) ([]api.Queue, error)
	QueuesAsConfigured(ctx context.Context, name string) ([]api.Queue, error)
	QueuesSeen(ctx context.Context) ([]api.Queue, error)
	QueuesNow() ([]api.Queue, error)
}

// queues shows, limits and removes one queue.
type queues struct {
	client      Client
	status      QueueStatus
	removeBench func(ctx context.Context, name string) error
	views       *call.Views
	largest     *recent.Cache[string, api.GroupList] // by queue
}

func (h queues) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.GetQueue, h.queue),
		call.Answer(api.RemoveQueue, h.remove),
		call.WithBody(api.PauseQueue, h.pause),
		call.WithBody(api.ResumeQueue, h.resume),
		call.WithBody(api.OverrideLimits, h.setLimits),
		call.Answer(api.EndOverride, h.endLimits),
		call.Answer(api.ListGroups, h.groups),
	}
}

func (h queues) queue(c *call.Call) (api.Queue, error) {
	q, err := h.status.Queue(c.Ctx, c.Name)
	return q, call.Refused(c.Subject, err)
}

func (h queues) remove(c *call.Call) (api.Gone, error) {
	remove := h.client.Remove
	if queue.IsBench(c.Name) {
		remove = h.removeBench
	}
	return api.Gone{Queue: c.Name, Removed: true}, call.Refused(c.Subject, remove(c.Ctx, c.Name))
}

func (h queues) pause(c *call.Call, asked api.Pause) (doc api.Paused, err error) {
	group, d := string(asked.Group), call.Duration(asked.For)
	switch {
	case group != "" && d == 0:
		return doc, call.BadArgument(errors.New(`a group is paused for a time: give "for", in seconds above 0`))
	case group != "":
		err = h.client.HoldGroup(c.Ctx, c.Name, group, d)
	case d > 0:
		err = h.client.PauseFor(c.Ctx, c.Name, d)
	default:
		err = h.client.Pause(c.Ctx, c.Name)
	}
	return api.Paused{Queue: c.Name, Paused: true, Group: group, For: d.Seconds()}, call.Refused(c.Subject, err)
}

func (h queues) resume(c *call.Call, asked api.Resume) (_ api.Paused, err error) {
	group := string(asked.Group)
	if group != "" {
		err = h.client.ResumeGroup(c.Ctx, c.Name, group)
	} else {
		err = h.client.Resume(c.Ctx, c.Name)
	}
	return api.Paused{Queue: c.Name, Group: group}, call.Refused(c.Subject, err)
}

func (h queues) setLimits(c *call.Call, asked api.Override) (api.Queue, error) {
	o, err := overrideOf(asked)
	if err != nil {
		return api.Queue{}, call.BadArgument(err)
	}
	c.Record("limits", string(c.Body))
	return h.override(c, o, call.Duration(asked.For))
}

func overrideOf(asked api.Override) (queue.Override, error) {
	o := queue.Override{Concurrency: (*uint64)(asked.Concurrency), GroupConcurrency: (*uint64)(asked.GroupConcurrency)}
	err := cmp.Or(parseRate("rate", asked.Rate, &o.Rate), parseRate("group_rate", asked.GroupRate, &o.GroupRate))
	switch {
	case err != nil:
	case asked.For == 0:
		err = errors.New("for must be above 0: to end an override, use DELETE")
	case o == queue.Override{}:
		err = errors.New("give at least one of concurrency, rate, group_concurrency and group_rate")
	}
	return o, err
}

// parseRate leaves its target nil for nil.
func parseRate(name string, text *api.Rate, to **queue.Rate) error {
	if text == nil {
		return nil
	}
	r, err := queue.ParseRate(string(*text))
	if err != nil {
		return fmt.Errorf("%s %w", name, err)
	}
	*to = &r
	return nil
}

func (h queues) endLimits(c *call.Call) (api.Queue, error) { return h.override(c, queue.Override{}, 0) }

func (h queues) override(c *call.Call, o queue.Override, d time.Duration) (api.Queue, error) {
	if err := h.client.Override(c.Ctx, c.Name, o, d); err != nil {
		return api.Queue{}, call.Refusal(c.Subject, err)
	}
	q, err := h.status.Queue(c.Ctx, c.Name)
	return q, call.Refused(c.Subject+", after its limits were changed", err)
}

func (h queues) groups(c *call.Call) (api.GroupList, error) {
	limit := uint64(call.DefaultPage)
	if err := call.ReadLimit(c, &limit); err != nil {
		return api.GroupList{}, err
	}

	// One reading serves every limit.
	version := h.views.Changes()
	doc, err := h.largest.Get(c.Ctx, c.Name, version, func() (api.GroupList, time.Duration, error) {
		q, err := h.status.Queue(c.Ctx, c.Name)
		if err != nil {
			return api.GroupList{}, 0, err
		}
		largest, err := h.client.Groups(c.Ctx, c.Name, call.MaxPage)
		total := max(q.Groups, uint64(len(largest))) // some may have come in between
		read := api.GroupList{Queue: c.Name, At: time.Now().UTC(), Total: total, Groups: lists.OrEmpty(largest)}
		return read, groupsFreshFor(total), err
	})
	doc.Groups = doc.Groups[:min(len(doc.Groups), int(limit))]
	return doc, call.Refused(c.Subject, err)
}

// groupsFreshFor is how long a reading serves. It costs time for every group, so it serves longer the more there are.
func groupsFreshFor(groups uint64) time.Duration {
	const groupsASecond, mostSeconds = 10_000, 10
	return max(call.FreshFor, time.Duration(min(groups/groupsASecond, mostSeconds))*time.Second)
}
