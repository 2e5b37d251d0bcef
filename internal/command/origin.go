package command

import (
	"fmt"

	"pogod/internal/tagged"
)

// OriginKind says what has pushed a job. Numbers are append-only.
type OriginKind uint8

// The kinds, with what Origin.Name is for each.
const (
	FromPage     OriginKind = 1 // its method and path
	FromJob      OriginKind = 2 // that job's name, if it has one
	FromSchedule OriginKind = 3 // its name
	FromCommand  OriginKind = 4 // the script
	FromAPI      OriginKind = 5 // the name of the token
)

var originKinds = [...]string{
	FromPage: "page", FromJob: "job", FromSchedule: "schedule", FromCommand: "command", FromAPI: "api",
}

// String returns the name used in JSON, or "" for a kind that this version does not know.
func (k OriginKind) String() string {
	if int(k) >= len(originKinds) {
		return ""
	}
	return originKinds[k]
}

// Origin is where a job came from. It is for people: no rule of a state machine depends on it. So commands and jobs
// carry it encoded, and it is decoded only to be shown.
type Origin struct {
	Kind  OriginKind
	Name  string // at most MaxName bytes
	Queue string // FromJob only, like Job
	Job   JobID
	Taker string // only of a lock: tells its node whether the holder still runs; see package workers/takers
}

// maxOrigin is the longest encoded origin, in bytes.
const maxOrigin = 1 << 10

// Encode returns what a command carries and a job keeps. It is empty for the zero Origin.
func (o Origin) Encode() string {
	var room [128]byte
	b := tagged.Uint(room[:0], 1, uint64(o.Kind))
	b = tagged.Bytes(b, 2, o.Name)
	b = tagged.Bytes(b, 3, o.Queue)
	b = tagged.Uint(b, 4, uint64(o.Job.Millis))
	b = tagged.Uint(b, 5, o.Job.Seq)
	return string(tagged.Bytes(b, 6, o.Taker))
}

// DecodeOrigin reads what Encode returned. It skips the fields of a later version, so those need no feature level. ok
// is false if there is no origin, or none of a known kind.
func DecodeOrigin(encoded string) (o Origin, ok bool) {
	r := tagged.Read([]byte(encoded))
	for tag := range r.Tags() {
		switch tag {
		case 1:
			o.Kind = OriginKind(r.Uint())
		case 2:
			o.Name = string(r.Bytes())
		case 3:
			o.Queue = string(r.Bytes())
		case 4:
			o.Job.Millis = int64(r.Uint())
		case 5:
			o.Job.Seq = r.Uint()
		case 6:
			o.Taker = string(r.Bytes())
		}
	}
	return o, r.Err() == nil && o.Kind.String() != ""
}

// OriginStatus is an Origin in JSON.
type OriginStatus struct {
	Kind  string `json:"kind"`  // page, job, schedule, command or api
	Name  string `json:"name"`  // method and path, or the name of the job, schedule, script or token
	Queue string `json:"queue"` // of the job, if a job is the origin; otherwise ""
	ID    string `json:"id"`    // of the job, if a job is the origin; otherwise ""
}

// StatusOfOrigin decodes an origin for JSON. It returns nil if there is none.
func StatusOfOrigin(encoded string) *OriginStatus {
	o, ok := DecodeOrigin(encoded)
	if !ok {
		return nil
	}
	s := &OriginStatus{Kind: o.Kind.String(), Name: o.Name, Queue: o.Queue}
	if o.Kind == FromJob {
		s.ID = o.Job.String()
	}
	return s
}

func checkOrigin(size int) error {
	if size > maxOrigin {
		return fmt.Errorf("%w: an origin of over %d bytes", ErrMalformed, maxOrigin)
	}
	return nil
}
