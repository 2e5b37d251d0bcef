package receipts

import (
	"time"

	"pogod/internal/tagged"
)

// Outbox is what the cluster knows of one. Times are unix milliseconds, and 0 is never.
type Outbox struct {
	Name      string
	CreatedAt int64  // by its first push or sweep
	Receipts  uint64 // that are kept now
	PushedAt  int64  // of the last receipt
	Sweeper   string // who has reported last
	SweptAt   int64

	report string // Report.Encode
}

// fields has the tags of the stored record. Append-only.
func (o *Outbox) fields() tagged.Fields {
	return tagged.Fields{1: &o.CreatedAt, 2: &o.Receipts, 3: &o.PushedAt, 4: &o.Sweeper, 5: &o.SweptAt, 6: &o.report}
}

// IsLeased reports whether the last sweeper still has the outbox at a cluster time.
func (o *Outbox) IsLeased(now int64) bool {
	return o.Sweeper != "" && o.SweptAgo(now) < SweeperLease
}

// SweptAgo is how far the last report is from a cluster time.
func (o *Outbox) SweptAgo(now int64) time.Duration { return apart(o.SweptAt, now) }

// Report returns what the last sweeper has said, as far as this version can read it.
func (o *Outbox) Report() (r Report) {
	_ = r.fields().Decode([]byte(o.report)) // nothing in the state depends on a report
	return r
}

// Report is what a sweeper has found in its table.
type Report struct {
	Waiting uint64        // rows
	Refused uint64        // those of them whose last push was refused
	Oldest  time.Duration // the age of the oldest row
	Refusal string        // why one of them was refused, in up to MaxRefusal bytes
}

// MaxRefusal limits Report.Refusal, in bytes.
const MaxRefusal = 1000

// maxReport limits an encoded report.
const maxReport = 2 * MaxRefusal

// fields has the tags of an encoded report. Append-only.
func (r *Report) fields() tagged.Fields {
	return tagged.Fields{1: &r.Waiting, 2: &r.Refused, 3: &r.Oldest, 4: &r.Refusal}
}

// Encode returns the payload of a SweepOutbox.
func (r *Report) Encode() []byte { return r.fields().Append(nil) }

// Receipt says that the row with a key was pushed.
type Receipt struct {
	Key   string
	Place uint64 // rises with each receipt
	At    int64  // unix milliseconds
}

// apart is the time between two cluster times. Cluster time can be set back, so either may be the earlier one.
func apart(a, b int64) time.Duration {
	const longest = int64(100 * 365 * 24 * time.Hour / time.Millisecond)
	return time.Duration(min(max(a-b, b-a), longest)) * time.Millisecond
}
