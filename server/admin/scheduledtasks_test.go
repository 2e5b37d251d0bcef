package admin

import (
	"context"

	tasks "pogod/cron/scheduled"
)

// completeTasks has the scheduled tasks of a complete. The tests of server/node have real ones.
type completeTasks struct{ c *complete }

func (f completeTasks) Select(context.Context, func(*tasks.Status) bool) ([]tasks.Status, bool, error) {
	return sample[[]tasks.Status](f.c), f.c.full, f.c.err
}

func (f completeTasks) History(context.Context, string) (tasks.History, error) {
	return sample[tasks.History](f.c), f.c.err
}

func (f completeTasks) Forget(context.Context, string) error { return f.c.did("forget a task") }

func (f completeTasks) Report(context.Context, tasks.Report) (int, error) {
	return sample[int](f.c), f.c.did("report tasks")
}
