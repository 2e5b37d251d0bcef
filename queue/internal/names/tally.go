package names

import (
	"encoding/binary"
	"slices"

	"pogod/queue/internal/buckets"
)

// Tally counts the jobs of one name.
type Tally struct {
	Jobs   uint64
	Bytes  uint64
	oldest []byte // that job's key
}

// with adds a job that is newer than the others.
func (t Tally) with(j Job) Tally {
	if t.Jobs == 0 {
		t.oldest = j.Key
	}
	return Tally{t.Jobs + 1, t.Bytes + j.Bytes, t.oldest}
}

func (t Tally) encode() []byte { return append(buckets.Pair(t.Jobs, t.Bytes), t.oldest...) }

func decodeTally(b []byte) Tally {
	if b == nil {
		return Tally{}
	}
	return Tally{binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:]), b[16:]}
}

// Measure is what names are ranked by. Numbers are stored.
type Measure byte

// The measures.
const (
	ByJobs Measure = iota
	ByBytes
)

// ranks returns a key for each measure. They sort the name with the most first, and among equals the oldest job.
func (t Tally) ranks() [][]byte {
	if t.Jobs == 0 {
		return nil
	}
	return [][]byte{
		slices.Concat([]byte{byte(ByJobs)}, buckets.Number(^t.Jobs), t.oldest),
		slices.Concat([]byte{byte(ByBytes)}, buckets.Number(^t.Bytes), t.oldest),
	}
}
