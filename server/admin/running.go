package admin

import (
	"context"
	"fmt"
	"time"

	"pogod/internal/link"
	"pogod/queue"
)

// Running is the part of Service that shows what a reserved job does now, on whichever node it runs. Its errors say why
// there is nothing to show. Its methods are called from many goroutines at once.
type Running interface {
	// JobOutput returns the end of what the attempt has printed so far.
	JobOutput(ctx context.Context, j *queue.Job) (string, error)
	// JobStack returns the PHP stack of the attempt.
	JobStack(ctx context.Context, j *queue.Job) (link.Stack, error)
}

// Glimpse begins the documents about what a job does now.
type Glimpse struct {
	Queue       string    `json:"queue"`
	ID          string    `json:"id"`
	Running     bool      `json:"running"`
	Attempt     uint64    `json:"attempt"` // so far, including a running one
	Node        string    `json:"node"`    // the id of the node that runs it; otherwise ""
	At          time.Time `json:"at"`
	Unavailable string    `json:"unavailable"` // why there is nothing to show; otherwise ""
}

// JobOutput is what a running job has printed.
type JobOutput struct {
	Glimpse
	Output string `json:"output"`
}

// JobStack is where a running job is.
type JobStack struct {
	Glimpse
	Frames      []link.StackFrame `json:"frames"`      // the innermost first
	Cut         bool              `json:"cut"`         // there are more frames, further out
	Approximate bool              `json:"approximate"` // the job may be further on than the innermost frame says
}

// glimpses answers the routes of a running job.
type glimpses struct{ *Server }

func (g glimpses) output(c *call) (any, error) {
	var doc JobOutput
	err := g.look(c, &doc.Glimpse, func(j *queue.Job) (err error) {
		doc.Output, err = g.service.JobOutput(c.ctx, j)
		return err
	})
	return doc, err
}

func (g glimpses) stack(c *call) (any, error) {
	var glimpse Glimpse
	var stack link.Stack
	err := g.look(c, &glimpse, func(j *queue.Job) (err error) {
		stack, err = g.service.JobStack(c.ctx, j)
		return err
	})
	return JobStack{glimpse, list(stack.Frames), stack.Cut, stack.Approximate}, err
}

// look fills doc, and calls take if the job runs. A job may end at any moment, so having nothing to show is no error.
func (g glimpses) look(c *call, doc *Glimpse, take func(*queue.Job) error) error {
	j, err := g.service.Job(c.ctx, c.name, c.id)
	if err != nil {
		return refused(c.subject, err)
	}
	*doc = Glimpse{Queue: c.name, ID: j.ID.String(), Attempt: j.Attempts, At: time.Now().UTC()}
	if j.State != queue.IsReserved {
		doc.Unavailable = fmt.Sprintf("it does not run: it is %s", j.State)
		return nil
	}

	doc.Running, doc.Node = true, j.Node
	if err := take(j); err != nil {
		doc.Unavailable = err.Error()
	}
	return nil
}
