package cron

import (
	"container/heap"
	"encoding/binary"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/tagged"
	"pogod/storage"
)

var bucketName = []byte("schedules")

// Load reads what Flush wrote.
func (s *State) Load(tx *storage.Tx) error {
	s.reset()
	err := tx.Each(bucketName, func(k, v []byte) error {
		x, err := decodeSchedule(v)
		if err != nil {
			return err
		}
		x.id = string(k)
		s.byID[x.id], s.byNumber[x.number] = x, x
		heap.Push(&s.line, x)
		return nil
	})
	s.next.Store(s.line.first())
	return err
}

// Flush writes what changed into tx, which is about to be committed.
func (s *State) Flush(tx *storage.Tx) error {
	if len(s.dirty) == 0 && len(s.gone) == 0 {
		return nil
	}
	b, err := tx.Bucket(bucketName)
	if err != nil {
		return err
	}

	for _, id := range s.gone {
		if err := b.Delete([]byte(id)); err != nil {
			return err
		}
	}

	for _, x := range s.dirty {
		x.dirty = false
		if s.byID[x.id] != x {
			continue
		}
		if err := b.Put([]byte(x.id), x.encode()); err != nil {
			return err
		}
	}
	s.dirty, s.gone = s.dirty[:0], s.gone[:0]
	return nil
}

// packed has the parts of a schedule that are stored in another form than they have in memory.
type packed struct {
	definition string
	flags      uint64
	runs       []byte // rows: the last that ended, then those that are kept
	taken      []byte // rows
}

const (
	flagAhead  = 1
	flagPaused = 2
	flagInRow  = 4
)

// fields has the tags of a stored schedule. Append-only: times from 8 on, other numbers from 32 on.
func (x *schedule) fields(p *packed) tagged.Fields {
	return tagged.Fields{
		1: &p.definition, 2: &x.refused, 3: &x.lastMissed.reason, 4: &p.flags, 5: &p.runs, 6: &p.taken,

		8: &x.slot, 9: &x.retryAt, 10: &x.last.slot, 11: &x.last.at, 12: &x.last.job.Millis,
		13: &x.lastMissed.slot, 14: &x.failingSince, 15: &x.gap.from, 16: &x.gap.until,

		32: &x.number, 33: &x.fired, 34: &x.missed, 35: &x.last.job.Seq, 36: &x.skipped, 37: &x.failed,
	}
}

func (x *schedule) encode() []byte {
	p := packed{definition: x.def.Encode()}
	if x.ahead {
		p.flags |= flagAhead
	}
	if x.paused {
		p.flags |= flagPaused
	}
	if x.inRow {
		p.flags |= flagInRow
	}

	p.runs = x.lastEnded.append(make([]byte, 0, 32*keptRuns))
	for _, r := range x.runs {
		p.runs = r.append(p.runs)
	}
	for _, s := range x.taken {
		p.taken = appendRow(p.taken, s.from, s.to)
	}
	return x.fields(&p).Append(make([]byte, 0, 256+len(p.runs)+len(x.def.Payload)))
}

func decodeSchedule(stored []byte) (_ *schedule, err error) {
	x, p := &schedule{}, &packed{}
	if err := x.fields(p).Decode(stored); err != nil {
		return nil, fmt.Errorf("a stored schedule: %w", err)
	}
	if x.def, err = Decode(p.definition); err != nil {
		return nil, err
	}
	x.ahead, x.paused, x.inRow = p.flags&flagAhead != 0, p.flags&flagPaused != 0, p.flags&flagInRow != 0

	var runs []Run
	whole := eachRow(p.runs, 6, func(n []int64) { runs = append(runs, runOf(n)) }) &&
		eachRow(p.taken, 2, func(n []int64) { x.taken = append(x.taken, span{n[0], n[1]}) })
	if !whole || len(runs) == 0 {
		return nil, fmt.Errorf("the runs and slots of a stored schedule: %w", command.ErrMalformed)
	}
	x.lastEnded, x.runs = runs[0], runs[1:]
	return x, nil
}

// append writes a row, with differences where they are shorter.
func (r Run) append(b []byte) []byte {
	late, took := r.Job.Millis-r.Slot, r.EndedAt-r.StartedAt
	return appendRow(b, r.Slot, late, int64(r.Job.Seq), r.StartedAt, took, int64(r.Outcome))
}

func runOf(row []int64) Run {
	job := command.JobID{Millis: row[0] + row[1], Seq: uint64(row[2])}
	return Run{Slot: row[0], Job: job, StartedAt: row[3], EndedAt: row[3] + row[4], Outcome: Outcome(row[5])}
}

func appendRow(b []byte, row ...int64) []byte {
	for _, n := range row {
		b = binary.AppendVarint(b, n)
	}
	return b
}

// eachRow reads rows of width numbers each, and reports whether all are complete.
func eachRow(p []byte, width int, f func(row []int64)) (whole bool) {
	row := make([]int64, width)
	for len(p) > 0 {
		for i := range row {
			n, size := binary.Varint(p)
			if size <= 0 {
				return false
			}
			row[i], p = n, p[size:]
		}
		f(row)
	}
	return true
}
