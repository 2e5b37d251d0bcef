package admin

import (
	"context"
	"time"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/workers"
)

// remote is the part of complete that serves remote workers.
type remote struct{ c *complete }

func (r remote) Pollable(context.Context, []string) error      { return r.c.did("poll") }
func (r remote) Offerable([]string) bool                       { return true }
func (r remote) Decline(context.Context, string, string) error { return r.c.did("decline") }

func (r remote) Poll(context.Context, workers.Poll, time.Duration) (*queue.Delivery, error) {
	return sample[*queue.Delivery](r.c), nil
}

func (r remote) PollWith(_ context.Context, _ workers.Poll, settle func() error) (*queue.Delivery, error) {
	return sample[*queue.Delivery](r.c), settle()
}

func (r remote) Accept(context.Context, string, string, client.Terms) (*queue.Delivery, error) {
	return new(sample[queue.Delivery](r.c)), r.c.did("accept")
}

func (r remote) Held(context.Context, string) (*queue.Delivery, error) {
	return &queue.Delivery{Queue: "mail"}, nil
}

func (r remote) Settle(context.Context, *queue.Delivery, client.Ending) error {
	return r.c.did("settle")
}

func (r remote) AckLate(context.Context, string, string, client.Report) error {
	return r.c.did("settle")
}

func (r remote) TouchOn(context.Context, *queue.Delivery, client.Terms) error {
	return r.c.did("touch")
}

func (r remote) Free(context.Context, string, string, string) (string, error) {
	return "pod-1", r.c.did("free")
}

func (r remote) Steps(context.Context, string, string) ([]queue.Step, error) {
	return sample[[]queue.Step](r.c), r.c.err
}

func (r remote) KeepStep(context.Context, string, string, client.Work) (*queue.Step, error) {
	return sample[*queue.Step](r.c), r.c.did("keep a step")
}

func (r remote) Sleep(context.Context, string, string, string, time.Duration) (*queue.Step, error) {
	return sample[*queue.Step](r.c), r.c.did("sleep")
}

func (r remote) WaitFor(context.Context, string, string, string, time.Duration) (*queue.Step, error) {
	return sample[*queue.Step](r.c), r.c.did("wait")
}

func (remote) Payload(_ context.Context, d *queue.Delivery) (string, error) {
	return string(d.Payload), nil
}

func (remote) BeginAccept(string) func()                          { return func() {} }
func (remote) IsStopping(string) bool                             { return false }
func (remote) Expand(queues []string) []string                    { return queues }
func (remote) Admit(workers.Poll) bool                            { return true }
func (remote) ShouldAcceptNext(*queue.Delivery, client.Next) bool { return true }

func (r remote) AckAndAccept(context.Context, *queue.Delivery, client.Report, client.Next) (*queue.Delivery, error) {
	return sample[*queue.Delivery](r.c), r.c.did("settle")
}

func (remote) AcceptAgain(context.Context, string, string) (*queue.Delivery, error) {
	return nil, queue.ErrNotHeld
}

func (r remote) Refill(context.Context, client.Refill) ([]queue.Delivery, error) {
	return sample[[]queue.Delivery](r.c), r.c.did("settle")
}

func (remote) Withdrawn(context.Context, *queue.Delivery) (string, error) { return "", nil }

func (r remote) Report(*queue.Delivery, *queuejson.Progress, string) {
	_ = r.c.did("report") // a report cannot fail
}

func (r remote) Find(context.Context, string) (*queue.Job, string, error) {
	return &queue.Job{State: queue.IsCompleted, Progress: `{"done":1}`, Result: []byte("7"), EndedAt: 1}, "mail", r.c.err
}

func (r remote) Peek(ctx context.Context, handle string) (*queue.Job, string, error) {
	return r.Find(ctx, handle)
}

type laravelJobs struct{ c *complete }

func (l laravelJobs) Find(context.Context, string, string) (*queue.Job, string, error) {
	return &queue.Job{State: queue.IsFailed, Payload: []byte(`{"job":"x"}`), EndedAt: 1}, "mail", l.c.err
}

func (l laravelJobs) Peek(ctx context.Context, name, id string) (*queue.Job, string, error) {
	return l.Find(ctx, name, id)
}

func (l laravelJobs) Count(context.Context, string) (uint64, error) { return 1, l.c.err }

func (l laravelJobs) List(context.Context, string, client.LaravelCursor) ([]queue.LaravelJob, client.LaravelCursor, error) {
	return []queue.LaravelJob{{Queue: "mail", IsHandled: true}}, client.LaravelCursor{Queue: 1, Place: 2}, l.c.err
}

func (l laravelJobs) Flush(context.Context, string) (uint64, bool, error) {
	return 5, false, l.c.did("flush")
}

func (l laravelJobs) Prune(context.Context, string, int64) (uint64, bool, error) {
	return 5, false, l.c.did("prune")
}

func (r remote) children() []queue.Child {
	all := []queue.Child{{State: queue.ChildFailed}}
	if r.c.full {
		all = append(all, queue.Child{State: queue.ChildFailed, Reason: "no"},
			queue.Child{State: queue.ChildCompleted, Result: "7"})
	}
	return all
}

func (r remote) Offspring(context.Context, string, string, string) (queue.Offspring, error) {
	return queue.Offspring{Stage: queue.StageEnded, Gone: sample[[]string](r.c), Outcomes: r.children()}, r.c.err
}

func (r remote) PushChildren(context.Context, string, string, client.FanOut) (queue.Offspring, error) {
	return queue.Offspring{Stage: queue.StageOpen}, r.c.did("push children")
}

func (r remote) AwaitChildren(context.Context, string, string, string, time.Duration) (*queue.Step, error) {
	return nil, r.c.did("join")
}

func (r remote) Children(context.Context, string, string, string) (*queue.Family, []queue.Child, error) {
	return &queue.Family{}, r.children(), r.c.err
}

func (c *complete) RetryThese(context.Context, string, []command.JobID) (n, skipped uint64, err error) {
	return 1, 0, c.did("retry these")
}

func (r remote) List() []api.Supervisor { return nil }

func (r remote) Beat(context.Context, *api.Beat) (api.BeatAnswer, error) {
	return api.BeatAnswer{Backlogs: map[string]uint64{}, Jobs: []api.SupervisedJob{}, Lost: []uint64{}}, r.c.did("beat")
}

func (remote) WereActiveSince(context.Context, time.Time) bool { return false }

func (remote) Rollout(context.Context, api.ReleaseName, []string) api.Rollout {
	return api.Rollout{Reasons: []string{}, Failing: []api.FailingCommand{}}
}

func (c *complete) IsMember(string) bool { return true }
