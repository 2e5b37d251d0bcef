package kv

import (
	"fmt"
	"math"

	"pogod/internal/command"
	"pogod/internal/tagged"
)

// record is a stored lock or value.
type record struct {
	key     string
	value   []byte // of a lock: its owner. It aliases the transaction
	expires int64  // on the store's clock; 0: never

	// Only locks have the rest.
	fence   uint64
	ticket  uint64 // chosen by the node for one call, so that it can give back what that call took
	session uint64 // or the remote lease that it is tied to; 0: none
	since   int64  // cluster time
	node    string
	origin  string        // command.Origin.Encode
	job     command.JobID // whose push has taken it
}

// fields has the tags of a stored record. Append-only.
func (r *record) fields() tagged.Fields {
	return tagged.Fields{
		1: &r.value, 2: &r.expires, 3: &r.fence, 4: &r.ticket, 5: &r.session, 6: &r.since, 7: &r.node, 8: &r.origin,
		9: &r.key, 10: &r.job.Millis, 11: &r.job.Seq,
	}
}

func decodeRecord(place, stored []byte) (*record, error) {
	r := &record{}
	if err := r.fields().Decode(stored); err != nil {
		return nil, fmt.Errorf("the lock or value at %x: %w", place, err)
	}
	return r, nil
}

// size is what r counts against Capacity. It is zero for nil.
func (r *record) size() Size {
	if r == nil {
		return Size{}
	}
	return Size{1, uint64(len(r.key) + len(r.value) + len(r.node) + len(r.origin))}
}

// second returns the first whole second at which r has expired, or endless.
func (r *record) second() uint64 {
	if r.expires == 0 {
		return endless
	}
	return uint64(r.expires+999) / 1000
}

const endless = math.MaxUint64

// tie is where the index of tied locks has r. It is 0 if it is not there, and for nil.
func (r *record) tie() uint64 {
	if r == nil {
		return 0
	}
	return r.session
}
