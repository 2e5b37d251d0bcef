package command

import (
	"strconv"
	"strings"
)

// JobID is the id of a job. It is unique in the cluster, and never reused.
type JobID struct {
	Millis int64  // unix milliseconds of cluster time at its push
	Seq    uint64 // the state's counter at its push
}

// String returns "<unix milliseconds>-<counter>".
func (id JobID) String() string { return string(id.Append(nil)) }

// Append appends the id's text to b.
func (id JobID) Append(b []byte) []byte {
	b = strconv.AppendInt(b, id.Millis, 10)
	b = append(b, '-')
	return strconv.AppendUint(b, id.Seq, 10)
}

// ParseJobID reads what String returned; ok is false for anything else.
func ParseJobID(s string) (id JobID, ok bool) {
	ms, seq, _ := strings.Cut(s, "-")
	m, err1 := strconv.ParseUint(ms, 10, 63)
	n, err2 := strconv.ParseUint(seq, 10, 64)
	id = JobID{int64(m), n}
	if err1 != nil || err2 != nil || id.String() != s {
		return JobID{}, false
	}
	return id, true
}
