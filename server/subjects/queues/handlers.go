package queues

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/lists"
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
	PauseName(ctx context.Context, name, jobName string, d time.Duration) error
	ResumeName(ctx context.Context, name, jobName string) error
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

func (s *subject) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.GetQueue, s.queue),
		call.Answer(api.RemoveQueue, s.remove),
		call.WithBody(api.PauseQueue, s.pause),
		call.WithBody(api.ResumeQueue, s.resume),
		call.WithBody(api.OverrideLimits, s.setLimits),
		call.Answer(api.EndOverride, s.endLimits),
		call.Answer(api.ListGroups, s.groups),

		call.Encoded(api.ListQueues, s.queueList),
		call.Encoded(api.ListForecasts, s.forecasts),
		call.Encoded(api.GetHistory, s.historyPlot),
		call.Encoded(api.GetHistoryByName, historyTable(s.History.Names)),
		call.Encoded(api.GetHistoryByQueue, historyTable(s.History.Queues)),
	}
}

func (s *subject) queue(c *call.Call) (api.Queue, error) {
	q, err := s.Status.Queue(c.Ctx, c.Name)
	return q, call.Refused(c.Subject, err)
}

func (s *subject) remove(c *call.Call) (api.Gone, error) {
	remove := s.Client.Remove
	if queue.IsBench(c.Name) {
		remove = s.RemoveBench
	}
	return api.Gone{Queue: c.Name, Removed: true}, call.Refused(c.Subject, remove(c.Ctx, c.Name))
}

var errGroupAndName = errors.New(`give "group" or "name", but not both`)

func (s *subject) pause(c *call.Call, asked api.Pause) (doc api.Paused, err error) {
	group, name, d := string(asked.Group), string(asked.Name), call.Duration(asked.For)
	switch {
	case group != "" && name != "":
		return doc, call.BadArgument(errGroupAndName)
	case name != "":
		err = s.Client.PauseName(c.Ctx, c.Name, name, d)
	case group != "" && d == 0:
		return doc, call.BadArgument(errors.New(`a group is paused for a time: give "for", in seconds above 0`))
	case group != "":
		err = s.Client.HoldGroup(c.Ctx, c.Name, group, d)
	case d > 0:
		err = s.Client.PauseFor(c.Ctx, c.Name, d)
	default:
		err = s.Client.Pause(c.Ctx, c.Name)
	}
	doc = api.Paused{Queue: c.Name, Paused: true, Group: group, Name: name, For: d.Seconds()}
	return doc, call.Refused(c.Subject, err)
}

func (s *subject) resume(c *call.Call, asked api.Resume) (doc api.Paused, err error) {
	group, name := string(asked.Group), string(asked.Name)
	switch {
	case group != "" && name != "":
		return doc, call.BadArgument(errGroupAndName)
	case name != "":
		err = s.Client.ResumeName(c.Ctx, c.Name, name)
	case group != "":
		err = s.Client.ResumeGroup(c.Ctx, c.Name, group)
	default:
		err = s.Client.Resume(c.Ctx, c.Name)
	}
	return api.Paused{Queue: c.Name, Group: group, Name: name}, call.Refused(c.Subject, err)
}

func (s *subject) setLimits(c *call.Call, asked api.Override) (api.Queue, error) {
	o, err := overrideOf(asked)
	if err != nil {
		return api.Queue{}, call.BadArgument(err)
	}
	c.Record("limits", string(c.Body))
	return s.override(c, o, call.Duration(asked.For))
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

func (s *subject) endLimits(c *call.Call) (api.Queue, error) {
	return s.override(c, queue.Override{}, 0)
}

func (s *subject) override(c *call.Call, o queue.Override, d time.Duration) (api.Queue, error) {
	if err := s.Client.Override(c.Ctx, c.Name, o, d); err != nil {
		return api.Queue{}, call.Refusal(c.Subject, err)
	}
	q, err := s.Status.Queue(c.Ctx, c.Name)
	return q, call.Refused(c.Subject+", after its limits were changed", err)
}

func (s *subject) groups(c *call.Call) (api.GroupList, error) {
	limit := uint64(call.DefaultPage)
	if err := call.ReadLimit(c, &limit); err != nil {
		return api.GroupList{}, err
	}

	// One reading serves every limit.
	version := s.Views.Changes()
	doc, err := s.largest.Get(c.Ctx, c.Name, version, func() (api.GroupList, time.Duration, error) {
		q, err := s.Status.Queue(c.Ctx, c.Name)
		if err != nil {
			return api.GroupList{}, 0, err
		}
		largest, err := s.Client.Groups(c.Ctx, c.Name, call.MaxPage)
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
