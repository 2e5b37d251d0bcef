package jobs

import (
	"context"
	"errors"
	"fmt"
	"time"

	"pogod/internal/link"
	"pogod/internal/lists"
	"pogod/queue"
	"pogod/server/api"
	"pogod/server/call"
)

// Running is what the handlers need of survey.Inquiries.
type Running interface {
	JobOutput(ctx context.Context, j *queue.Job) (string, error)
	JobStack(ctx context.Context, j *queue.Job) (link.Stack, error)
}

var (
	errNoRemoteOutput = errors.New("it runs in a remote worker, which has reported no output")
	errNoRemoteStack  = errors.New("it runs in a remote worker, into which pogod cannot look")
)

func (h *jobs) output(c *call.Call) (api.JobOutput, error) {
	var doc api.JobOutput
	err := h.look(c, &doc.CurrentAttempt, func(j *queue.Job) (err error) {
		doc.Output = j.Reported.Output
		switch {
		case doc.Output != "":
			return nil
		case j.IsRemote():
			return errNoRemoteOutput
		}
		doc.Output, err = h.Running.JobOutput(c.Ctx, j)
		return err
	})
	return doc, err
}

func (h *jobs) stack(c *call.Call) (api.JobStack, error) {
	var attempt api.CurrentAttempt
	var stack link.Stack
	err := h.look(c, &attempt, func(j *queue.Job) (err error) {
		if j.IsRemote() {
			return errNoRemoteStack
		}
		stack, err = h.Running.JobStack(c.Ctx, j)
		return err
	})
	return api.JobStack{
		CurrentAttempt: attempt, Frames: lists.OrEmpty(stack.Frames), Cut: stack.Cut, Approximate: stack.Approximate,
	}, err
}

// look fills doc, and calls take if the job runs. A job may end at any moment, so having nothing to show is no error.
func (h *jobs) look(c *call.Call, doc *api.CurrentAttempt, take func(*queue.Job) error) error {
	j, err := h.Client.Job(c.Ctx, c.Name, c.ID)
	if err != nil {
		return call.Refused(c.Subject, err)
	}
	*doc = api.CurrentAttempt{Queue: c.Name, ID: j.ID.String(), Attempt: j.Attempts, At: time.Now().UTC()}
	if j.State != queue.IsReserved {
		doc.Unavailable = fmt.Sprintf("it does not run: it is %s", j.State)
		return nil
	}
	if queue.IsOffer(j.Worker) {
		doc.Unavailable = "it does not run yet: it is offered to a remote worker"
		return nil
	}

	doc.Running, doc.Node = true, j.Node
	if err := take(j); err != nil {
		doc.Unavailable = err.Error()
	}
	return nil
}
