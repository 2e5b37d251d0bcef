package keys

import (
	"pogod/internal/command"
	"pogod/internal/tagged"
)

// Claim is the job that holds a key. The zero value means none.
type Claim struct {
	Job   command.JobID
	Count uint64 // of an idempotency key: how many jobs its push had; Job is the first
	until int64  // of a unique key with unique_for, unix milliseconds
}

// Exists reports whether a job holds the key.
func (c Claim) Exists() bool { return c.Job.Seq != 0 }

func (c Claim) encode() []byte {
	b := tagged.Uint(nil, 1, uint64(c.Job.Millis))
	b = tagged.Uint(b, 2, c.Job.Seq)
	b = tagged.Uint(b, 3, c.Count)
	return tagged.Uint(b, 4, uint64(c.until))
}

func decodeClaim(b []byte) (c Claim, err error) {
	r := tagged.Read(b)
	for tag := range r.Tags() {
		switch tag {
		case 1:
			c.Job.Millis = int64(r.Uint())
		case 2:
			c.Job.Seq = r.Uint()
		case 3:
			c.Count = r.Uint()
		case 4:
			c.until = int64(r.Uint())
		default:
			r.Unknown(tag)
		}
	}
	return c, r.Err()
}
