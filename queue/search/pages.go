package search

import (
	"context"

	"pogod/internal/command"
	"pogod/queue"
)

// A count or a change of all selected jobs may take hours. So it reads them in pages: its memory does not grow with the
// backlog, and no read transaction keeps the pages that it frees from being used again.

// A page ends when so much was read, whether it matched or not. Each page may cost a commit.
const (
	pageJobs  = 10_000
	pageBytes = 64 << 20
)

// Count returns how many jobs EachPage finds. Errors as with List.
func (l *Lister) Count(ctx context.Context, name string, which Selection) (n uint64, err error) {
	err = l.EachPage(ctx, name, []Selection{which}, func(ids []command.JobID, _ queue.Mark) error {
		n += uint64(len(ids))
		return nil
	})
	return n, err
}

// EachPage calls f with the ids of the selected jobs, a page at a time, and failed jobs the oldest first. No
// transaction is open during f, so it may change them. EachPage leaves out the jobs that are pushed after it began,
// and those that get a new place in a state while it reads that state. A job that runs and backs off meanwhile may be
// found again, or not at all. The jobs were read after seen. EachPage fails with the first error of f, or as List does.
func (l *Lister) EachPage(
	ctx context.Context, name string, which []Selection, f func(ids []command.JobID, seen queue.Mark) error,
) error {
	began, err := l.mark(ctx)
	if err != nil {
		return err
	}

	for _, w := range which {
		// Each state has its own mark, so a job that came due while the delayed ones were read is found as a ready one.
		p := pager{lister: l, name: name, which: w, lastJob: began.Counter}
		if p.until, err = l.mark(ctx); err != nil {
			return err
		}
		if err := p.run(ctx, func(ids []command.JobID) error { return f(ids, p.until) }); err != nil {
			return err
		}
	}
	return nil
}

// mark returns the present moment, which includes this node's own writes.
func (l *Lister) mark(ctx context.Context) (m queue.Mark, err error) {
	if err := l.replica.AwaitOwnWrites(ctx); err != nil {
		return m, err
	}
	err = l.replica.Marked(func(_ *queue.Reader, now queue.Mark) { m = now })
	return m, err
}

// pager reads the jobs of one Selection. It ends, because passing over later jobs is faster than pushing them.
type pager struct {
	lister  *Lister
	name    string
	which   Selection
	lastJob uint64     // the highest Seq of a job that it takes
	until   queue.Mark // it takes the jobs that had their places by then

	after queue.Position // of the last job that it has read
}

func (p *pager) run(ctx context.Context, f func([]command.JobID) error) error {
	for {
		ids, more, err := p.next(ctx)
		if err != nil {
			return err
		}
		if err := f(ids); err != nil || !more {
			return err
		}
	}
}

// next reads one page. It may be empty although more follow.
func (p *pager) next(ctx context.Context) (ids []command.JobID, more bool, err error) {
	var jobs, bytes int
	selectedAt := p.which.Now.UnixMilli()

	w := queue.Walker{State: p.which.State, Tag: p.which.Tag, ReadsMany: true}
	err = p.lister.walk(ctx, p.name, w, p.after, func(r queue.Record) bool {
		if r.ID.Seq <= p.lastJob && p.until.CoversPlace(r) && p.which.Matches(r.Job, selectedAt) {
			ids = append(ids, r.ID)
		}
		p.after = r.Position()

		jobs++
		bytes += r.Size()
		more = jobs == pageJobs || bytes >= pageBytes
		return !more
	})
	return ids, more, err
}
