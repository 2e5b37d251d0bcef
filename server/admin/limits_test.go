package admin

import (
	"context"
	"fmt"
	"time"

	"pogod/internal/pinned"
	"pogod/queue"
)

func (q *queued) PauseFor(_ context.Context, name string, d time.Duration) error {
	return q.did("pause %s for %s", name, d)
}

func (q *queued) HoldGroup(_ context.Context, name, group string, d time.Duration) error {
	return q.did("hold %s of %s for %s", group, name, d)
}

func (q *queued) ResumeGroup(_ context.Context, name, group string) error {
	return q.did("resume %s of %s", group, name)
}

func orDash[T any](p *T) string {
	if p == nil {
		return "-"
	}
	return fmt.Sprintf("<%v>", *p)
}

func (q *queued) Override(_ context.Context, name string, o queue.Override, d time.Duration) error {
	return q.did("limit %s %s %s %s %s for %s",
		name, orDash(o.Concurrency), orDash(o.Rate), orDash(o.GroupConcurrency), orDash(o.GroupRate), d)
}

func (q *queued) Groups(context.Context, string, int) ([]queue.GroupStatus, error) {
	var full queue.GroupStatus
	pinned.Fill(&full)
	return []queue.GroupStatus{full, {Group: "small"}}, q.err
}
