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

// The tags of a stored schedule. Append-only.
const (
	storedDefinition = 1
	storedRefused    = 2
	storedReason     = 3 // of the last miss
	storedFlags      = 4
	storedRuns       = 5 // the last that ended, then those that are kept
	storedTaken      = 6
	storedNumbers    = 8 // and up, see numbers
)

const (
	flagAhead  = 1
	flagPaused = 2
	flagInRow  = 4
)

// numbers lists the stored numbers in the order of their tags. Append-only.
func (x *schedule) numbers() []*int64 {
	return []*int64{
		&x.slot, &x.retryAt, &x.last.slot, &x.last.at, &x.last.job.Millis, &x.lastMissed.slot, &x.failingSince,
	}
}

// counts are those that are no times, behind them.
func (x *schedule) counts() []*uint64 {
	return []*uint64{&x.number, &x.fired, &x.missed, &x.last.job.Seq, &x.skipped, &x.failed}
}

const storedCounts = 32

func (x *schedule) encode() []byte {
	flags := uint64(0)
	if x.ahead {
		flags |= flagAhead
	}
	if x.paused {
		flags |= flagPaused
	}
	if x.inRow {
		flags |= flagInRow
	}

	runs := x.lastEnded.append(make([]byte, 0, 32*keptRuns))
	for _, r := range x.runs {
		runs = r.append(runs)
	}
	var taken []byte
	for _, s := range x.taken {
		taken = appendRow(taken, s.from, s.to)
	}

	b := tagged.Bytes(make([]byte, 0, 256+len(runs)+len(x.def.Payload)), storedDefinition, x.def.Encode())
	b = tagged.Bytes(b, storedRefused, x.refused)
	b = tagged.Bytes(b, storedReason, x.lastMissed.reason)
	b = tagged.Uint(b, storedFlags, flags)
	b = tagged.Bytes(b, storedRuns, runs)
	b = tagged.Bytes(b, storedTaken, taken)
	for i, n := range x.numbers() {
		b = tagged.Uint(b, uint64(storedNumbers+i), uint64(*n))
	}
	for i, n := range x.counts() {
		b = tagged.Uint(b, uint64(storedCounts+i), *n)
	}
	return b
}

func decodeSchedule(p []byte) (*schedule, error) {
	x := &schedule{}
	numbers, counts := x.numbers(), x.counts()
	var runs []Run
	whole := true

	r := tagged.Read(p)
	for tag := range r.Tags() {
		switch {
		case tag == storedDefinition:
			def, err := Decode(string(r.Bytes()))
			if err != nil {
				return nil, err
			}
			x.def = def
		case tag == storedRefused:
			x.refused = string(r.Bytes())
		case tag == storedReason:
			x.lastMissed.reason = string(r.Bytes())
		case tag == storedFlags:
			x.ahead, x.paused = r.Uint()&flagAhead != 0, r.Uint()&flagPaused != 0
			x.inRow = r.Uint()&flagInRow != 0
		case tag == storedRuns:
			whole = whole && eachRow(r.Bytes(), 6, func(n []int64) { runs = append(runs, runOf(n)) })
		case tag == storedTaken:
			whole = whole && eachRow(r.Bytes(), 2, func(n []int64) { x.taken = append(x.taken, span{n[0], n[1]}) })
		case tag >= storedNumbers && tag < storedNumbers+uint64(len(numbers)):
			*numbers[tag-storedNumbers] = int64(r.Uint())
		case tag >= storedCounts && tag < storedCounts+uint64(len(counts)):
			*counts[tag-storedCounts] = r.Uint()
		default:
			r.Unknown(tag)
		}
	}

	if r.Err() != nil {
		return nil, fmt.Errorf("a stored schedule: %w", r.Err())
	}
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

// eachRow reads rows of so many numbers, and reports whether all are whole.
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
