package queue

import (
	"fmt"
	"slices"

	"pogod/internal/command"
	"pogod/internal/cut"
	"pogod/internal/tagged"
	"pogod/storage"
)

// A retry replaces a job with a new one. The trail remembers the jobs that were replaced, so that their ids lead to the
// newest job, and their attempts can still be read.

// What a trail keeps. With texts of full length, that is under 90 KiB.
const (
	keptEarlierJobs     = 100 // the latest; the id of the first job is kept beside them
	keptEarlierAttempts = 20  // the latest, of all those jobs together; the first error is kept beside them
	keptEarlierReason   = 256 // bytes of why each of them failed
)

// Trail is the past of a job that a retry has made.
type Trail struct {
	First     command.JobID
	Newest    command.JobID
	Earlier   []EarlierJob // oldest first
	Omitted   uint64       // jobs before those, which are no longer kept
	Corrected bool         // one of its retries had a corrected payload
}

// EarlierJob is what remains of a job that was replaced.
type EarlierJob struct {
	ID        command.JobID
	EndedAt   int64   // unix milliseconds
	Outcome   Outcome // Failed, Acked or Stopped
	Reason    string  // the beginning of why it failed
	Attempts  uint64  // all that it had, also those that History lacks
	History   []Attempt
	Corrected bool // the job that replaced it got another payload
}

// asEarlier describes a failed or completed job for its trail.
func (j *Job) asEarlier() EarlierJob {
	e := EarlierJob{ID: j.ID, EndedAt: j.EndedAt, Outcome: Acked, Attempts: j.Attempts, History: j.History}
	switch {
	case j.State == IsFailed:
		e.Outcome, e.Reason = Failed, cut.First(j.Reason, keptEarlierReason)
	case j.Stopped:
		e.Outcome = Stopped
	}
	return e
}

// add appends a job, and returns those that no longer fit.
func (t *Trail) add(e EarlierJob, rules *command.Features) (dropped []EarlierJob) {
	t.Earlier = append(t.Earlier, e)
	t.Corrected = t.Corrected || e.Corrected

	tooMany := max(len(t.Earlier)-keptEarlierJobs, 0)
	dropped, t.Earlier = t.Earlier[:tooMany], t.Earlier[tooMany:]
	t.Omitted += uint64(tooMany)

	hasError := func(e EarlierJob) bool { return slices.ContainsFunc(e.History, Attempt.isError) }
	first := slices.IndexFunc(t.Earlier, hasError)
	room := keptEarlierAttempts
	for i, job := range slices.Backward(t.Earlier) {
		kept := min(len(job.History), room)
		t.Earlier[i].History = latest(job.History, kept)
		if i == first && rules.Follows(command.ErrorsKept) {
			t.Earlier[i].History = withFirstError(job.History, kept)
		}
		room -= kept
	}
	return dropped
}

// has reports whether an id is that of an earlier job.
func (t *Trail) has(id command.JobID) bool {
	return id == t.First || slices.ContainsFunc(t.Earlier, func(e EarlierJob) bool { return e.ID == id })
}

// weight is what it costs of an entry's budget to rewrite or delete the trail: its texts, and a page for each id.
func (t *Trail) weight() (bytes uint64) {
	for _, e := range t.Earlier {
		bytes += uint64(storage.PageSize + (&Job{Reason: e.Reason, History: e.History}).Size())
	}
	return bytes
}

// fields has the tags of a stored trail, given its encoded jobs. Append-only.
func (t *Trail) fields(earlier *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &t.First.Millis, 2: &t.First.Seq, 3: &t.Newest.Millis, 4: &t.Newest.Seq,
		5: earlier, 6: &t.Omitted, 7: &t.Corrected,
	}
}

// fields has the tags of an earlier job, given its encoded attempts. Append-only.
func (e *EarlierJob) fields(history *[]byte) tagged.Fields {
	return tagged.Fields{
		1: &e.ID.Millis, 2: &e.ID.Seq, 3: &e.EndedAt, 4: (*uint8)(&e.Outcome), 5: &e.Reason,
		6: &e.Attempts, 7: history, 8: &e.Corrected,
	}
}

func (t *Trail) encode() []byte {
	var earlier []byte
	for _, e := range t.Earlier {
		history := encodeHistory(e.History)
		earlier = tagged.Item(earlier, e.fields(&history).Append(nil))
	}
	return t.fields(&earlier).Append(nil)
}

func decodeTrail(p []byte) (*Trail, error) {
	t := &Trail{}
	var earlier []byte
	err := t.fields(&earlier).Decode(p)
	if err == nil {
		err = tagged.Each(earlier, t.decodeEarlier)
	}
	if err != nil {
		return nil, fmt.Errorf("a stored trail: %w", err)
	}
	return t, nil
}

// decodeEarlier adds an encoded job to the trail.
func (t *Trail) decodeEarlier(item []byte) error {
	var e EarlierJob
	var history []byte
	if err := e.fields(&history).Decode(item); err != nil {
		return err
	}

	var attempts Job
	err := tagged.Each(history, attempts.decodeAttempt)
	e.History = attempts.History
	t.Earlier = append(t.Earlier, e)
	return err
}
