package admin

import (
	"context"

	"pogod/internal/link"
	"pogod/queue"
)

func (c *complete) JobOutput(context.Context, *queue.Job) (string, error) {
	return sample[string](c), nil
}

func (c *complete) JobStack(context.Context, *queue.Job) (link.Stack, error) {
	return sample[link.Stack](c), nil
}
