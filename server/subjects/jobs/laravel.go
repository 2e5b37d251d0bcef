package jobs

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/queue/queuejson"
	"pogod/server/api"
	"pogod/server/call"
)

// Laravel is what the handlers need of client.Laravel.
type Laravel interface {
	Find(ctx context.Context, name, idOrUUID string) (j *queue.Job, in string, err error)
	Peek(ctx context.Context, name, idOrUUID string) (j *queue.Job, in string, err error)
	Count(ctx context.Context, name string) (uint64, error)
	List(ctx context.Context, name string, after client.LaravelCursor) ([]queue.LaravelJob, client.LaravelCursor, error)
	Flush(ctx context.Context, name string) (n uint64, more bool, err error)
	Prune(ctx context.Context, name string, before int64) (n uint64, more bool, err error)
}

// laravelFailed serves Laravel's commands for failed jobs.
type laravelFailed struct{ jobs Laravel }

const (
	laravelSubject = "the failed jobs of Laravel"
	enoughFound    = 256 << 10 // bytes
)

func (h laravelFailed) handlers() []call.Handler {
	return []call.Handler{
		call.Answer(api.ListLaravelFailed, h.list),
		call.Answer(api.CountLaravelFailed, h.count),
		call.WithPayloads(api.FindLaravelFailed, h.find, func(found *api.LaravelFound) []*string {
			return queuejson.Payloads(found.Jobs, func(j *api.ListedJob) *string { return &j.Payload })
		}),
		call.Answer(api.DeleteLaravelFailed, h.delete),
	}
}

func (h laravelFailed) list(c *call.Call) (api.LaravelFailedPage, error) {
	var after queue.Position // a cursor has its form
	err := cmp.Or(call.CheckParameters(c.Parameters(), []string{"queue", "cursor"}),
		call.ReadOnce(c, "cursor", call.ACursor, &after, queue.ParsePosition))
	if err != nil {
		return api.LaravelFailedPage{}, err
	}

	jobs, next, err := h.jobs.List(c.Ctx, c.Query("queue"), client.LaravelCursor{Queue: after.Place, Place: after.Seq})
	page := api.LaravelFailedPage{Jobs: make([]api.LaravelFailedJob, len(jobs))}
	for i, j := range jobs {
		page.Jobs[i] = api.LaravelFailedJob{ID: j.ID.String(), Queue: j.Queue, Order: j.Place, Handled: j.IsHandled}
	}
	if next != (client.LaravelCursor{}) {
		page.NextCursor = new(queue.Position{Place: next.Queue, Seq: next.Place}.String())
	}
	return page, call.Refused(laravelSubject, err)
}

func (h laravelFailed) count(c *call.Call) (api.LaravelCount, error) {
	if err := call.CheckParameters(c.Parameters(), []string{"queue"}); err != nil {
		return api.LaravelCount{}, err
	}
	n, err := h.jobs.Count(c.Ctx, c.Query("queue"))
	return api.LaravelCount{Count: n}, call.Refused(laravelSubject, err)
}

func (h laravelFailed) find(c *call.Call) (api.LaravelFound, error) {
	found := api.LaravelFound{Jobs: []api.ListedJob{}}
	wanted, err := readWanted(c)
	if err != nil {
		return found, err
	}

	size, find := 0, h.jobs.Find
	for _, w := range wanted {
		j, in, err := find(c.Ctx, w.queue, w.id)
		find = h.jobs.Peek // the others are only read ahead
		if err != nil {
			return found, call.Refused(laravelSubject, err)
		}
		if j != nil {
			found.Jobs = append(found.Jobs, queuejson.OfJob(j, in))
			size += j.Size()
		}
		if size >= enoughFound {
			break
		}
	}
	return found, nil
}

type wantedJob struct{ queue, id string }

func readWanted(c *call.Call) ([]wantedJob, error) {
	if err := call.CheckParameters(c.Parameters(), []string{"id", "queue", "also"}); err != nil {
		return nil, err
	}
	if c.Query("id") == "" {
		return nil, call.BadRequest("id must be the id or the UUID of a job")
	}

	all := []wantedJob{{c.Query("queue"), c.Query("id")}}
	for text := range strings.FieldsFuncSeq(c.Query("also"), func(r rune) bool { return r == ' ' }) {
		name, id, _ := strings.Cut(text, "/")
		if _, isID := command.ParseJobID(id); !isID || name == "" || len(all) > call.DefaultPage {
			return nil, call.BadRequest("also must be up to %d jobs, each as QUEUE/ID", call.DefaultPage)
		}
		all = append(all, wantedJob{name, id})
	}
	return all, nil
}

func (h laravelFailed) delete(c *call.Call) (done api.LaravelDeleted, err error) {
	var before *int64
	parse := func(text string) (*int64, bool) {
		millis, err := strconv.ParseInt(text, 10, 64)
		return &millis, err == nil
	}
	err = cmp.Or(call.CheckParameters(c.Parameters(), []string{"queue", "before_ms"}),
		call.ReadOnce(c, "before_ms", "a unix time in milliseconds", &before, parse))
	if err != nil {
		return done, err
	}

	c.Subject = laravelSubject
	c.Record("filter", c.HTTP.QueryArgs().String())
	if before == nil {
		done.Count, done.More, err = h.jobs.Flush(c.Ctx, c.Query("queue"))
	} else {
		done.Count, done.More, err = h.jobs.Prune(c.Ctx, c.Query("queue"), *before)
	}
	_, err = removed(c, done.Count, "were deleted", err)
	return done, err
}
