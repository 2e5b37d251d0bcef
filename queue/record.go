package queue

import (
	"encoding/binary"

	"pogod/internal/command"
	"pogod/queue/internal/keys"
)

// Record is a job with its key. A reserved job has no key.
type Record struct {
	*Job
	key []byte
}

// recordStates are the states that have a bucket.
var recordStates = []JobState{IsReady, IsDelayed, IsFailed, IsCompleted}

// ranks is how many priorities there are. The highest has rank 0, so that it sorts first.
const ranks = command.MaxPriority + 1

// recordKey is the key of a job at a place. The place is the due time of a delayed job, and
// otherwise a value of the counter. The key of a ready job begins with its rank.
func recordKey(state JobState, rank byte, place, seq uint64) []byte {
	k := make([]byte, 0, 17)
	if state == IsReady {
		k = append(k, rank)
	}
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(k, place), seq)
}

// grouped is set in the key of a ready job that has a group, above every value of the counter. So each priority has two
// lanes, and the first job without a group is found however many others wait.
const grouped = 1 << 58

// lanePrefixes are the first bytes of the keys in each lane of ready jobs, in their order.
var lanePrefixes = func() (all [][]byte) {
	for rank := range byte(ranks) {
		all = append(all, []byte{rank, 0}, []byte{rank, grouped >> 56})
	}
	return all
}()

// Place is the job's due time if it is delayed, and otherwise a value of the counter. A reserved job has none.
func (r Record) Place() uint64 {
	if len(r.key) > 16 {
		return binary.BigEndian.Uint64(r.key[1:]) &^ grouped
	}
	return binary.BigEndian.Uint64(r.key)
}

// placeKept reports whether the job's place is stored separately. Most jobs keep the place that
// their push gave them. It equals their own number, so they need no second record.
func (r Record) placeKept() bool { return r.State != IsReady || r.Place() != r.ID.Seq }

// readRecord reads what a bucket holds. The payload is valid until the transaction ends.
func readRecord(state JobState, key, value []byte) (Record, error) {
	j, _, err := decodeJob(value)
	if err != nil {
		return Record{}, err
	}
	r := Record{j, key}
	j.State = state
	if r.isAside() {
		j.WaitsFor = r.asideFor()
	} else if state == IsDelayed {
		j.DueAt = int64(r.Place())
	}
	if n := len(j.History); state == IsCompleted && n > 0 {
		j.Stopped = j.History[n-1].Outcome == Stopped
	}
	return r, nil
}

// indexed is how many index entries a job's options need.
func (j *Job) indexed() int {
	o := j.Options()
	n := len(o.Tags) + keys.Entries(o)
	if o.Expires > 0 {
		n++
	}
	if o.Group != "" {
		n++
	}
	return n
}
