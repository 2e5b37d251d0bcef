package queue_test

import (
	"context"
	"slices"
	"strings"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/client"
)

// The model of Laravel's failed jobs. All that have a UUID share it.

const (
	modelUUID   = "u"
	jobWithUUID = `{"job":1,"uuid":"u"}`
)

// unindexed returns the failed jobs that are left to Ticks, the oldest first.
func (m *model) unindexed(q *modelQueue) []*modelJob {
	if m.level < 7 {
		return nil
	}
	all := slices.DeleteFunc(m.in(q, isFailed), func(j *modelJob) bool { return j.isIndexed })
	slices.Reverse(all)
	return all
}

func (m *model) indexFailed(q *modelQueue, r *ration) {
	for _, j := range m.unindexed(q) {
		if r.take(j) {
			r.room -= 4096
			j.isIndexed = true
		}
	}
}

func (p *pair) compareLaravel() {
	var want []command.JobID
	var newest command.JobID
	for _, j := range slices.Backward(p.model.in(nil, isFailed)) {
		if j.payload == jobWithUUID {
			newest = j.id
		}
		if j.payload == jobWithUUID || strings.HasPrefix(j.payload, `{"id":`) {
			want = append(want, j.id)
		}
	}

	ctx, l := context.Background(), p.m.Client().Laravel
	listed, _, err := l.List(ctx, "", client.LaravelCursor{})
	p.m.OK(err)
	slices.SortFunc(listed, func(a, b queue.LaravelJob) int { return int(a.Place) - int(b.Place) })
	count, err := l.Count(ctx, "")
	p.m.OK(err)
	found, _, err := l.Find(ctx, "", modelUUID)
	p.m.OK(err)
	if found == nil {
		found = &queue.Job{}
	}

	isSame := slices.EqualFunc(listed, want, func(j queue.LaravelJob, id command.JobID) bool { return j.ID == id })
	if !isSame || count != uint64(len(want)) || found.ID != newest {
		p.Fatalf("Laravel has the %d failed jobs %v, and finds %v; want %v and %v", count, listed, found.ID, want, newest)
	}
}
