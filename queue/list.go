package queue

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	"pogod/internal/command"
	"pogod/storage"
)

// Filter selects the jobs that match all of its fields. The zero Filter matches every job.
type Filter struct {
	Name    string        // is the job's name
	InGroup string        // is the job's group
	Tag     string        // is one of the job's tags
	Text    string        // is a part of its payload, as it is written
	Reason  string        // is a part of its reason, as it is written
	Age     time.Duration // the minimum time since it failed or completed; in other states, since its push
}

func (f *Filter) matches(j *Job, now int64) bool {
	return (f.Name == "" || j.Name() == f.Name) && (f.Tag == "" || slices.Contains(j.Options().Tags, f.Tag)) &&
		(f.InGroup == "" || j.Group() == f.InGroup) &&
		(f.Age == 0 || cmp.Or(j.EndedAt, j.ID.Millis) <= now-f.Age.Milliseconds()) &&
		strings.Contains(j.Reason, f.Reason) && bytes.Contains(j.Payload, []byte(f.Text))
}

// Selection is the jobs of a state that match a Filter at a time.
type Selection struct {
	State JobState
	Filter
	Now time.Time // from which Age counts back
}

// Position is where a page of List ended. Zero is both the beginning and the end.
type Position struct{ Place, Seq uint64 }

// rankShift is the bit position of a ready job's rank in a Position. It is above the rest of its key's place.
const rankShift = 59

// String returns the cursor that clients are given.
func (p Position) String() string { return fmt.Sprintf("%d-%d", p.Place, p.Seq) }

// ParsePosition reads what String returned; ok is false for anything else.
func ParsePosition(cursor string) (p Position, ok bool) {
	id, ok := command.ParseJobID(cursor) // it has the same form
	return Position{uint64(id.Millis), id.Seq}, ok
}

func (r record) position() Position {
	switch r.State {
	case IsReserved:
		return Position{Place: r.Lease}
	case IsReady:
		return Position{uint64(r.key[0])<<rankShift | binary.BigEndian.Uint64(r.key[1:]), r.ID.Seq}
	}
	return Position{r.place(), r.ID.Seq}
}

func (p Position) key(state JobState) []byte {
	if state == IsReady {
		return recordKey(state, byte(p.Place>>rankShift), p.Place&(1<<rankShift-1), p.Seq)
	}
	return recordKey(state, 0, p.Place, p.Seq)
}

// maxListed bounds the bytes of one page.
const maxListed = 8 << 20

// List returns the selected jobs of a queue that follow the position after. It returns at most limit, and fewer if they
// exceed 8 MiB. next is zero when there are no more. Jobs that are added or removed between two pages do not shift the
// list. List waits for this node's own writes. It fails with ErrUnknownQueue, or when the node does not catch up.
func (c *Client) List(
	ctx context.Context, queue string, which Selection, after Position, limit int,
) (jobs []*Job, next Position, err error) {
	size := 0
	quoted := 0
	last := Position{}
	err = c.each(ctx, queue, which, after, func(r record) bool {
		quoted += r.quotedSize()
		if len(jobs) == limit || size >= maxListed || (len(jobs) > 0 && quoted > maxQuoted) {
			next = last
			return false
		}
		jobs, last = append(jobs, r.detached()), r.position()
		size += r.bytes()
		return true
	})
	return jobs, next, cmp.Or(err, c.explain(queue, jobs...))
}

// Failed is the first page of List of all failed jobs.
func (c *Client) Failed(ctx context.Context, queue string, limit int) ([]*Job, error) {
	jobs, _, err := c.List(ctx, queue, Selection{State: IsFailed}, Position{}, limit)
	return jobs, err
}

// Count returns how many jobs are selected. Errors as with List.
func (c *Client) Count(ctx context.Context, queue string, which Selection) (n uint64, err error) {
	err = c.each(ctx, queue, which, Position{}, func(record) bool { n++; return true })
	return n, err
}

// Job returns one job, in whichever state. It fails with ErrNoJob, or as List does.
func (c *Client) Job(ctx context.Context, queue, id string) (j *Job, err error) {
	if err := c.ownWrites(ctx); err != nil {
		return nil, err
	}
	wanted, _ := command.ParseJobID(id) // an invalid id matches no job

	err = c.reader.Inspect(func(s *State, tx *storage.Tx) error {
		q := s.queues.byName[queue]
		if q == nil {
			return Unknown(queue)
		}
		r, err := s.lookUp(tx, q, wanted)
		if r.Job == nil {
			return cmp.Or(err, ErrNoJob)
		}
		j = r.detached()
		j.WaitsFor, err = q.jobWaitsFor(tx, j, c.Now())
		return err
	})
	return j, err
}

// detached returns a copy that outlives the transaction and the state's lock.
func (j *Job) detached() *Job {
	own := *j
	if j.State != IsReserved { // a reserved job owns its payload, and never changes it
		own.Payload = bytes.Clone(j.Payload)
	}
	return &own
}

// each calls f for the selected jobs that follow the position after, until f returns false. It sees
// the jobs as they are at one moment, and blocks no push.
func (c *Client) each(ctx context.Context, queue string, which Selection, after Position, f func(record) bool) error {
	if err := c.ownWrites(ctx); err != nil {
		return err
	}
	id, known := c.reader.Queues().Number(queue)
	if !known {
		return Unknown(queue)
	}

	var late error
	now := which.Now.UnixMilli()
	visit := func(r record) bool {
		late = ctx.Err()
		return late == nil && (!which.matches(r.Job, now) || f(r))
	}

	var err error
	if which.State == IsReserved {
		err = c.eachReserved(id, after, visit)
	} else {
		err = c.reader.View(func(tx *storage.Tx) error { return eachRecord(tx, id, which, after, visit) })
	}
	return cmp.Or(err, late)
}

func (c *Client) eachReserved(queue uint32, after Position, f func(record) bool) error {
	var jobs []*Job
	err := c.reader.Inspect(func(s *State, _ *storage.Tx) error {
		for _, j := range s.reserved {
			if j.queue.id == queue && j.Lease > after.Place {
				jobs = append(jobs, j.detached())
			}
		}
		return nil
	})

	slices.SortFunc(jobs, byLease)
	for _, j := range jobs {
		if !f(record{Job: j}) {
			break
		}
	}
	return err
}

// eachRecord walks the jobs of a state in a view.
func eachRecord(tx *storage.Tx, queue uint32, which Selection, after Position, f func(record) bool) error {
	w := walker{state: which.State, tag: which.Tag, backwards: which.State.ended()}
	err := w.open(tx, queue, after)
	for ; err == nil && w.key != nil; err = w.next() {
		if r, err := w.record(); err != nil || !f(r) {
			return err
		}
	}
	return err
}
