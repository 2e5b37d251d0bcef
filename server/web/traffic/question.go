package traffic

import (
	"errors"

	"pogod/internal/tagged"
)

// Form says what a Question wants. Numbers are append-only.
type Form uint8

// The forms.
const (
	ByRoute     Form = iota // Table and Errors of the last Seconds
	SinceReload             // Table and Errors of the code that the node runs now
	InBrief                 // Table without routes, of the last Seconds, and what has failed
	ByStep                  // Steps of the last Seconds
)

// Question is what one node asks another about its pages.
type Question struct {
	Form    Form
	Seconds int64
	Pattern string // only this route; "": all
}

// The tags are append-only.
func (q *Question) fields() tagged.Fields {
	return tagged.Fields{1: (*uint8)(&q.Form), 2: &q.Seconds, 3: &q.Pattern}
}

// Encode returns the form in which a question is sent.
func (q *Question) Encode() []byte { return q.fields().Append(nil) }

// DecodeQuestion reads what Encode wrote. It fails with tagged.ErrMalformed.
func DecodeQuestion(encoded []byte) (q Question, err error) {
	err = q.fields().Decode(encoded)
	if err == nil && (q.Form > ByStep || q.Seconds < 0) {
		err = tagged.ErrMalformed
	}
	return q, err
}

// Answer is what a node says about its own pages. Encoded, it has less than 256 KiB.
type Answer struct {
	Since  int64 // where the figures begin, in unix milliseconds
	Table  Packed
	Errors Errors

	Step  int64    // seconds
	Steps []Packed // without routes; "": the node did not run

	FailedSinceReload uint64
	Failing           uint64 // of those, the pages within Seconds
	FailingRoutes     Packed // the same by route, without times
}

// The tags are append-only.
func (a *Answer) fields(packedErrors *string, steps *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &a.Since, 2: (*string)(&a.Table), 3: packedErrors, 4: &a.Step, 5: steps, 6: &a.FailedSinceReload,
		7: &a.Failing, 8: (*string)(&a.FailingRoutes),
	}
}

// Encode returns the form in which an answer is sent.
func (a *Answer) Encode() []byte {
	var steps []byte
	for _, s := range a.Steps {
		steps = tagged.Item(steps, string(s))
	}
	return a.fields(new(a.Errors.Pack()), &steps).Append(nil)
}

// DecodeAnswer reads what Encode wrote. It fails with tagged.ErrMalformed.
func DecodeAnswer(encoded []byte) (a *Answer, err error) {
	a = &Answer{}
	var packedErrors string
	var steps []byte
	if err := a.fields(&packedErrors, &steps).Decode(encoded); err != nil {
		return nil, err
	}

	a.Errors, err = UnpackErrors(packedErrors)
	return a, errors.Join(err, a.Table.Check(), a.FailingRoutes.Check(), tagged.Each(steps, func(item []byte) error {
		a.Steps = append(a.Steps, Packed(item))
		return Packed(item).Check()
	}))
}

// Brief returns the answer to InBrief. Both tables end now, so one has all pages of the other. The failures that are
// in both are therefore the lower count.
func Brief(recent, sinceReload *Table) *Answer {
	sum := Table{other: recent.Total()}
	a := &Answer{Table: sum.Pack(), FailedSinceReload: sinceReload.Total().Failed}
	a.Failing = min(sum.other.Failed, a.FailedSinceReload)

	var failing Table
	placed, _ := recent.rank()
	for _, r := range placed {
		if current := sinceReload.rows[r.Route]; current != nil && min(r.Failed, current.Failed) > 0 {
			n := min(r.Failed, current.Failed)
			*failing.of(r.Route) = Figures{Requests: n, Failed: n}
		}
	}
	a.FailingRoutes = failing.Pack()
	return a
}
