package queue

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"

	"pogod/queue/internal/buckets"
	"pogod/storage"
)

// No index has the jobs of all states by time. But most keys hold a value of the state's counter, so the buckets can be
// read as cursors that are each in that order, and be merged.

// Recency orders jobs of all states and queues: the newer job has the greater one. It says when the job got its place in
// its state. For a delayed job, whose place is a time to come, it says when the job was pushed.
func (r Record) Recency() Position {
	switch r.State {
	case IsReserved:
		return Position{r.Lease, r.ID.Seq}
	case IsDelayed:
		return Position{r.ID.Seq, r.ID.Seq}
	}
	return Position{r.Place(), r.ID.Seq}
}

// NewestCursor moves over some stored jobs of a queue by falling Recency, in a read transaction.
type NewestCursor interface {
	// At returns the Recency that it has reached. It is zero at the end.
	At() Position
	// Record reads the job there. A cursor also halts where it has none, so that no move takes long.
	Record() (Record, error)
	// Next moves on.
	Next() error
}

// NewestQuery selects the jobs of cursors.
type NewestQuery struct {
	Tag   string   // "": any. Delayed jobs without it may be among them
	Below Position // only jobs of a lower Recency; zero: all
	Sorts int      // so many delayed jobs with the tag may be sorted in memory, in each queue
}

// NewestCursors returns cursors that together have the queue's jobs of a state. The state must not be IsReserved.
func (m *Summary) NewestCursors(tx *storage.Tx, state JobState, q NewestQuery) ([]NewestCursor, error) {
	if q.Below == (Position{}) || q.Below.Place >= grouped {
		q.Below = Position{grouped - 1, math.MaxUint64}
	}

	switch state {
	case IsReady:
		return m.readyCursors(tx, q)
	case IsDelayed:
		s, err := m.delayedCursor(tx, q)
		return []NewestCursor{s}, err
	}

	s := &placeCursor{walker: Walker{State: state, Tag: q.Tag, Backwards: true}}
	if bound := (Position{Place: m.LastFailed + 1}); state == IsFailed && m.LastFailed > 0 && bound.Compare(q.Below) < 0 {
		return []NewestCursor{&lateCursor{placeCursor: s, tx: tx, queue: m.Number, bound: bound}}, nil
	}
	return []NewestCursor{s}, s.walker.Open(tx, m.Number, q.Below)
}

// readyCursors returns a cursor for each lane that has jobs.
func (m *Summary) readyCursors(tx *storage.Tx, q NewestQuery) (all []NewestCursor, err error) {
	for above := uint64(math.MaxUint64); above > 0; {
		last := Walker{State: IsReady, Tag: q.Tag, Backwards: true}
		if err := last.Open(tx, m.Number, Position{Place: above}); err != nil || last.Key() == nil {
			return all, err
		}

		s := &placeCursor{walker: last, lane: laneOf(last.Key())}
		if s.At().Compare(q.Below) >= 0 {
			if err := s.walker.Open(tx, m.Number, Position{s.lane | q.Below.Place, q.Below.Seq}); err != nil {
				return nil, err
			}
		}
		all = append(all, s)
		above = s.lane
	}
	return all, nil
}

// laneOf returns the bits that the priority and the group of a ready job set in its Position.
func laneOf(key []byte) uint64 {
	return uint64(key[0])<<rankShift | binary.BigEndian.Uint64(key[1:])&grouped
}

// seqOf returns the number of the job that has a key.
func seqOf(key []byte) uint64 { return binary.BigEndian.Uint64(key[len(key)-8:]) }

// placeCursor has the failed jobs, the completed ones, or one lane of the ready ones.
type placeCursor struct {
	walker Walker
	lane   uint64
}

func (s *placeCursor) At() Position {
	key := s.walker.Key()
	if key == nil || (s.walker.State == IsReady && laneOf(key) != s.lane) {
		return Position{}
	}
	return Position{s.walker.Place(), seqOf(key)}
}

func (s *placeCursor) Record() (Record, error) { return s.walker.Record() }
func (s *placeCursor) Next() error             { return s.walker.Next() }

// lateCursor opens its bucket only when the walk has come down to its bound. Failed jobs lie unread for days, so each
// queue may cost reads from the disk.
type lateCursor struct {
	*placeCursor
	tx    *storage.Tx // nil: it is open
	queue uint32
	bound Position // above all of its jobs
}

func (s *lateCursor) At() Position {
	if s.tx != nil {
		return s.bound
	}
	return s.placeCursor.At()
}

func (s *lateCursor) Record() (Record, error) {
	if s.tx != nil {
		return Record{}, nil
	}
	return s.placeCursor.Record()
}

func (s *lateCursor) Next() error {
	if tx := s.tx; tx != nil {
		s.tx = nil
		return s.walker.Open(tx, s.queue, s.bound)
	}
	return s.placeCursor.Next()
}

// delayedCursor sorts the delayed jobs with a tag, if they are few. Otherwise it walks the index by id.
func (m *Summary) delayedCursor(tx *storage.Tx, q NewestQuery) (NewestCursor, error) {
	jobs, err := delayedJobs.Open(tx, m.Number)
	if err != nil {
		return nil, err
	}
	if q.Tag != "" {
		keys, areAll, err := m.delayedWithTag(tx, q)
		if err != nil || areAll {
			return &sortedCursor{jobs, keys}, err
		}
	}

	places, err := waitingPlaces.Open(tx, m.Number)
	if err != nil {
		return nil, err
	}
	s := &idCursor{jobs: jobs, places: places.Cursor()}
	s.seq, s.place, err = seekBelow(s.places, buckets.Number(q.Below.Place+1))
	if err == nil && s.At().Compare(q.Below) >= 0 {
		err = s.Next()
	}
	return s, err
}

// delayedWithTag returns the keys of the selected delayed jobs, the newest first. It gives up if the tag has too many.
func (m *Summary) delayedWithTag(tx *storage.Tx, q NewestQuery) (keys [][]byte, areAll bool, err error) {
	w := Walker{State: IsDelayed, Tag: q.Tag}
	err = w.Open(tx, m.Number, Position{})
	for read := 0; err == nil && w.Key() != nil; read++ {
		if read == q.Sorts {
			return nil, false, nil
		}
		if seq := seqOf(w.Key()); (Position{seq, seq}).Compare(q.Below) < 0 {
			keys = append(keys, slices.Clone(w.Key()))
		}
		err = w.Next()
	}

	slices.SortFunc(keys, func(a, b []byte) int { return cmp.Compare(seqOf(b), seqOf(a)) })
	return keys, true, err
}

// sortedCursor has the delayed jobs with these keys.
type sortedCursor struct {
	jobs *storage.Bucket
	keys [][]byte
}

func (s *sortedCursor) At() Position {
	if len(s.keys) == 0 {
		return Position{}
	}
	return Position{seqOf(s.keys[0]), seqOf(s.keys[0])}
}

func (s *sortedCursor) Record() (Record, error) { return readDelayed(s.jobs, s.keys[0]) }

func (s *sortedCursor) Next() error {
	s.keys = s.keys[1:]
	return nil
}

// idCursor has all delayed jobs. Their index by id also names some ready jobs, where it halts without a job.
type idCursor struct {
	jobs       *storage.Bucket
	places     *storage.Cursor
	seq, place []byte // the entry that it is at; nil at the end
}

func (s *idCursor) At() Position {
	if s.seq == nil {
		return Position{}
	}
	return Position{seqOf(s.seq), seqOf(s.seq)}
}

func (s *idCursor) Record() (Record, error) {
	return readDelayed(s.jobs, slices.Concat(s.place, s.seq))
}

func (s *idCursor) Next() (err error) {
	s.seq, s.place, err = s.places.Prev()
	return err
}

// readDelayed returns a record without a Job if no delayed job has the key.
func readDelayed(jobs *storage.Bucket, key []byte) (Record, error) {
	value, err := jobs.Get(key)
	if value == nil {
		return Record{}, err
	}
	return readRecord(IsDelayed, key, value)
}
